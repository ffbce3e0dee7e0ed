---
# Created by DAS Setup from the plan. Each export replaces this file.
all:
  children:
    das:
      hosts:
        node1:
          ansible_host: "192.0.2.217"
        node2:
          ansible_host: "192.0.2.218"
      vars:
        ansible_become: "{{ das_user | length > 0 }}"
    das_first:
      hosts:
        node1: {}
    das_receiver:
      hosts:
        node1: {}
        node2: {}
    das_indexer:
      hosts:
        node1: {}
        node2: {}
    das_analyzer:
      hosts:
        node1: {}
        node2: {}
    das_dashboard:
      hosts:
        node1: {}
        node2: {}
