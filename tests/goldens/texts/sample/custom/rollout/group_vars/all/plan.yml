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
    address: "192.168.48.21"
    home: "/home/intake1/wso2das-3.0.0"
  - id: "intake2"
    address: "192.168.48.22"
    home: "/home/intake2/wso2das-3.0.0"
  - id: "evaluation1"
    address: "192.168.48.23"
    home: "/home/evaluation1/wso2das-3.0.0"
  - id: "evaluation2"
    address: "192.168.48.24"
    home: "/home/evaluation2/wso2das-3.0.0"
das_witness: "{{ groups['das_first'][0] }}"
das_hosts_lines:
  - "192.168.48.167 das300-hdfs-master"
  - "192.168.48.168 das300-hdfs-slave1"
  - "192.168.48.172 das300-hdfs-slave2"
  - "192.168.48.21 das.qa.wso2.intake1 mgt.das.qa.wso2.intake1"
  - "192.168.48.22 das.qa.wso2.intake2 mgt.das.qa.wso2.intake2"
  - "192.168.48.23 das.qa.wso2.evaluation1 mgt.das.qa.wso2.evaluation1"
  - "192.168.48.24 das.qa.wso2.evaluation2 mgt.das.qa.wso2.evaluation2"
das_mysql_password: "{{ vault_mysql_password }}"
das_needs_svn_password: true
das_svn_password: "{{ vault_svn_password }}"
