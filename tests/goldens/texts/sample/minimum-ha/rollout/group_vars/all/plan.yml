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
  - id: "node1"
    address: "192.0.2.217"
    home: "/home/das/wso2das-3.0.0"
  - id: "node2"
    address: "192.0.2.218"
    home: "/home/das/wso2das-3.0.0"
das_witness: "{{ groups['das_first'][0] }}"
das_hosts_lines:
  - "192.0.2.217 node1.example.com mgt.node1.example.com"
  - "192.0.2.218 node2.example.com mgt.node2.example.com"
das_mysql_password: "{{ vault_mysql_password }}"
das_needs_svn_password: true
das_svn_password: "{{ vault_svn_password }}"
