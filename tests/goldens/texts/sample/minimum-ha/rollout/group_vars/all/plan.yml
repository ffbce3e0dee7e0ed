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
    address: "172.18.1.217"
    home: "/home/node1/wso2das-3.0.0"
  - id: "node2"
    address: "172.18.1.218"
    home: "/home/node2/wso2das-3.0.0"
das_witness: "{{ groups['das_first'][0] }}"
das_hosts_lines:
  - "172.18.1.217 das.qa.wso2.node1 mgt.das.qa.wso2.node1"
  - "172.18.1.218 das.qa.wso2.node2 mgt.das.qa.wso2.node2"
das_mysql_password: "{{ vault_mysql_password }}"
das_needs_svn_password: true
das_svn_password: "{{ vault_svn_password }}"
