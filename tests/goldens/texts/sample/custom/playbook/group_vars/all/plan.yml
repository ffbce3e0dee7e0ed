---
# Created by DAS Setup from the plan. Each export replaces this file.
das_product: "WSO2 DAS 3.0.0"
das_cluster: "wso2.qa.das.domain"
das_owner: ""
das_service: true
das_manage_hosts: true
das_mysql_password: "{{ vault_mysql_password }}"
das_svn_password: "{{ vault_svn_password }}"
