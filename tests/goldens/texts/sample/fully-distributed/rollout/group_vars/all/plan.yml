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
  - id: "receiver1"
    address: "192.168.48.205"
    home: "/home/receiver1/wso2das-3.0.0"
  - id: "receiver2"
    address: "192.168.48.21"
    home: "/home/receiver2/wso2das-3.0.0"
  - id: "analyzer1"
    address: "192.168.48.22"
    home: "/home/analyzer1/wso2das-3.0.0"
  - id: "analyzer2"
    address: "192.168.48.23"
    home: "/home/analyzer2/wso2das-3.0.0"
  - id: "indexer1"
    address: "192.168.48.24"
    home: "/home/indexer1/wso2das-3.0.0"
  - id: "indexer2"
    address: "192.168.48.25"
    home: "/home/indexer2/wso2das-3.0.0"
  - id: "dashboard"
    address: "192.168.48.26"
    home: "/home/dashboard/wso2das-3.0.0"
das_witness: "{{ groups['das_first'][0] }}"
das_hosts_lines:
  - "192.168.48.167 das300-hdfs-master"
  - "192.168.48.168 das300-hdfs-slave1"
  - "192.168.48.172 das300-hdfs-slave2"
  - "192.168.48.205 das.qa.wso2.receiver1 mgt.das.qa.wso2.receiver1"
  - "192.168.48.21 das.qa.wso2.receiver2 mgt.das.qa.wso2.receiver2"
  - "192.168.48.22 das.qa.wso2.analyzer1 mgt.das.qa.wso2.analyzer1"
  - "192.168.48.23 das.qa.wso2.analyzer2 mgt.das.qa.wso2.analyzer2"
  - "192.168.48.24 das.qa.wso2.indexer1 mgt.das.qa.wso2.indexer1"
  - "192.168.48.25 das.qa.wso2.indexer2 mgt.das.qa.wso2.indexer2"
  - "192.168.48.26 das.qa.wso2.dashboard mgt.das.qa.wso2.dashboard"
das_mysql_password: "{{ vault_mysql_password }}"
das_needs_svn_password: true
das_svn_password: "{{ vault_svn_password }}"
