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
    address: "192.0.2.205"
    home: "/home/receiver1/wso2das-3.0.0"
  - id: "receiver2"
    address: "192.0.2.21"
    home: "/home/receiver2/wso2das-3.0.0"
  - id: "analyzer1"
    address: "192.0.2.22"
    home: "/home/das/wso2das-3.0.0"
  - id: "analyzer2"
    address: "192.0.2.23"
    home: "/home/das/wso2das-3.0.0"
  - id: "indexer1"
    address: "192.0.2.24"
    home: "/home/indexer1/wso2das-3.0.0"
  - id: "indexer2"
    address: "192.0.2.25"
    home: "/home/indexer2/wso2das-3.0.0"
  - id: "dashboard"
    address: "192.0.2.26"
    home: "/home/dashboard/wso2das-3.0.0"
das_witness: "{{ groups['das_first'][0] }}"
das_hosts_lines:
  - "192.0.2.167 hbase1.example.com"
  - "192.0.2.168 hbase2.example.com"
  - "192.0.2.172 hbase3.example.com"
  - "192.0.2.205 receiver1.example.com mgt.receiver1.example.com"
  - "192.0.2.21 receiver2.example.com mgt.receiver2.example.com"
  - "192.0.2.22 analyzer1.example.com mgt.analyzer1.example.com"
  - "192.0.2.23 analyzer2.example.com mgt.analyzer2.example.com"
  - "192.0.2.24 indexer1.example.com mgt.indexer1.example.com"
  - "192.0.2.25 indexer2.example.com mgt.indexer2.example.com"
  - "192.0.2.26 dashboard.example.com mgt.dashboard.example.com"
das_mysql_password: "{{ vault_mysql_password }}"
das_needs_svn_password: true
das_svn_password: "{{ vault_svn_password }}"
