---
# Created by DAS Setup from the plan. Each export replaces this file.
das_id: "dashboard"
das_roles:
  - "dashboard"
das_home: "/home/dashboard/wso2das-3.0.0"
das_address: "192.0.2.26:4000"
das_unit: "das-dashboard"
das_ports:
  - "4000/tcp from cluster: Cluster membership (Hazelcast)"
  - "9443/tcp from people: Web console and services (HTTPS)"
  - "9763/tcp from people: Web console and services (HTTP)"
