---
# Created by DAS Setup from the plan. Each export replaces this file.
all:
  children:
    das:
      hosts:
        intake1:
          ansible_host: "192.0.2.21"
        intake2:
          ansible_host: "192.0.2.22"
        evaluation1:
          ansible_host: "192.0.2.23"
        evaluation2:
          ansible_host: "192.0.2.24"
      vars:
        ansible_become: "{{ das_user | length > 0 }}"
    das_first:
      hosts:
        intake1: {}
    das_receiver:
      hosts:
        intake1: {}
        intake2: {}
    das_indexer:
      hosts:
        intake1: {}
        intake2: {}
    das_analyzer:
      hosts:
        evaluation1: {}
        evaluation2: {}
    das_dashboard:
      hosts:
        evaluation1: {}
        evaluation2: {}
