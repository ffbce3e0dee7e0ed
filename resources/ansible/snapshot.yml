---
# Copies the configuration of each node into das_snapshots/HOST.snapshot on this computer, without its passwords unless
# das_with_secrets says so. Changes nothing.

- name: Take snapshots
  hosts: das
  gather_facts: false
  become: "{{ das_user | length > 0 }}"
  tasks:
    - name: Take a snapshot
      das_setup:
        do: snapshot
        home: "{{ das_home }}"
        pid_file: "{{ das_pid_file }}"
        script: "{{ lookup('ansible.builtin.file', playbook_dir ~ '/bundles/snapshot.sh') }}"
        with_secrets: "{{ das_with_secrets | default(false) }}"
        save_as: "{{ das_snapshots }}/{{ inventory_hostname }}.snapshot"
      vars:
        das_do: snapshot
