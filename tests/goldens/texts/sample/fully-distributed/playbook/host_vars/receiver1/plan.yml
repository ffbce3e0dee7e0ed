---
# Created by DAS Setup from the plan. Each export replaces this file.
das_id: "receiver1"
das_roles:
  - "receiver"
das_home: "/home/receiver1/wso2das-3.0.0"
das_address: "192.0.2.205:4000"
das_unit: "das-receiver1"
das_ports:
  - "4000/tcp from cluster: Cluster membership (Hazelcast)"
  - "9443/tcp from people: Web console and services (HTTPS)"
  - "9763/tcp from people: Web console and services (HTTP)"
  - "7611/tcp from clients: Thrift events"
  - "7711/tcp from clients: Thrift events (TLS)"
  - "9611/tcp from clients: Binary events"
  - "9711/tcp from clients: Binary events (TLS)"
  - "11224/tcp from cluster: HA event synchronisation"
  - "10005/tcp from cluster: HA management"
