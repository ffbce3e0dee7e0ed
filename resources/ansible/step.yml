---
# DAS Setup runs this playbook for each batch of a deployment, several times in one process (see das_progress.py).
# Its inventory names a JSON file with the step of each host.
- name: Read the hosts of this batch
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Read the inventory
      ansible.builtin.meta: refresh_inventory

- name: Run one step
  hosts: all
  gather_facts: false
  serial: 20 # The number of forks. With more hosts at once, Ansible waits for a free fork in a busy loop.
  ignore_errors: true # DAS Setup decides what follows from a failure.
  ignore_unreachable: true
  tasks:
    - name: Run node.sh
      das_node:
        step_file: "{{ das_step_file }}"
