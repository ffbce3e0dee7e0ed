---
# DAS Setup runs this playbook for each step of a deployment. Its inventory names a JSON file with the step of each host.
- name: Run one step
  hosts: all
  gather_facts: false
  tasks:
    - name: Run node.sh
      das_node:
        step_file: "{{ das_step_file }}"
