---
# Created by DAS Setup from the plan. Each export replaces this file.
all:
  children:
    das:
      hosts:
        receiver1:
          ansible_host: "192.0.2.205"
        receiver2:
          ansible_host: "192.0.2.21"
        analyzer1:
          ansible_host: "192.0.2.22"
        analyzer2:
          ansible_host: "192.0.2.23"
        indexer1:
          ansible_host: "192.0.2.24"
        indexer2:
          ansible_host: "192.0.2.25"
        dashboard:
          ansible_host: "192.0.2.26"
      vars:
        ansible_become: "{{ das_user | length > 0 }}"
    das_first:
      hosts:
        receiver1: {}
    das_receiver:
      hosts:
        receiver1: {}
        receiver2: {}
    das_indexer:
      hosts:
        indexer1: {}
        indexer2: {}
    das_analyzer:
      hosts:
        analyzer1: {}
        analyzer2: {}
    das_dashboard:
      hosts:
        dashboard: {}
