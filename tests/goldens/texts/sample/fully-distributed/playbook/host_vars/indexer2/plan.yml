---
# Created by DAS Setup from the plan. Each export replaces this file.
das_id: "indexer2"
das_roles:
  - "indexer"
das_home: "/home/indexer2/wso2das-3.0.0"
das_address: "192.0.2.25:4000"
das_unit: "das-indexer2"
das_ports:
  - "4000/tcp from cluster: Cluster membership (Hazelcast)"
  - "9443/tcp from people: Web console and services (HTTPS)"
  - "9763/tcp from people: Web console and services (HTTP)"
