---
# Created by DAS Setup from the plan. Each export replaces this file.
das_product: "WSO2 DAS 3.0.0"
das_cluster: "wso2.qa.das.domain"
das_launcher: "bin/wso2server.sh"
das_log: "repository/logs/wso2carbon.log"
das_pid_file: "wso2carbon.pid"
das_old_java:
  []
das_id_files:
  []
das_nodes:
  - id: "intake1"
    address: "192.0.2.21"
    home: "/home/intake1/wso2das-3.0.0"
  - id: "intake2"
    address: "192.0.2.22"
    home: "/home/intake2/wso2das-3.0.0"
  - id: "evaluation1"
    address: "192.0.2.23"
    home: "/home/das/wso2das-3.0.0"
  - id: "evaluation2"
    address: "192.0.2.24"
    home: "/home/das/wso2das-3.0.0"
das_witness: "{{ groups['das_first'][0] }}"
das_hosts_lines:
  - "192.0.2.167 hbase1.example.com"
  - "192.0.2.168 hbase2.example.com"
  - "192.0.2.172 hbase3.example.com"
  - "192.0.2.21 intake1.example.com mgt.intake1.example.com"
  - "192.0.2.22 intake2.example.com mgt.intake2.example.com"
  - "192.0.2.23 evaluation1.example.com mgt.evaluation1.example.com"
  - "192.0.2.24 evaluation2.example.com mgt.evaluation2.example.com"
das_mysql_password: "{{ vault_mysql_password }}"
das_needs_svn_password: true
das_svn_password: "{{ vault_svn_password }}"
