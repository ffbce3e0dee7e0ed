---
# Stops all servers, and restores the files that the last deployment has replaced. If a file was edited since, no node is changed.
# With -e das_force=true, edited files are restored too, and the backup keeps a copy of them.

- name: Undo the last deployment
  hosts: das
  order: reverse_inventory
  gather_facts: false
  any_errors_fatal: true
  vars:
    das_undo_options: "{{ ['--force'] if das_force | default(false) | bool else [] }}"
    das_is_affected: "{{ das_last_deployment == das_newest_deployment }}"
  tasks:
    - name: Inspect the node
      ansible.builtin.import_tasks: tasks/inspect.yml

    - name: Find the last deployment, which may not have changed every node # noqa: run-once[task]
      ansible.builtin.set_fact:
        das_newest_deployment: "{{ ansible_play_hosts_all | map('extract', hostvars, 'das_last_deployment') | max }}"
      run_once: true

    - name: Check for edited files
      das_node:
        bundle: "{{ das_bundle }}"
        arguments: "{{ ['undo', '--check'] + das_undo_options + das_options }}"
      check_mode: false
      register: das_preview
      changed_when: das_preview.rc | default(2) == 1
      failed_when: das_preview.rc | default(2) not in [0, 1]
      when: das_is_affected

    - name: Save the run
      ansible.builtin.import_tasks: tasks/save_run.yml

    - name: Lock the node
      das_node:
        bundle: "{{ das_bundle }}"
        arguments: "{{ ['lock'] + das_acquire_options + das_run_options }}"

    - name: Stop the server, and restore its files
      das_node:
        bundle: "{{ das_bundle }}"
        arguments: >-
          {{ ['stop', '--job', das_attempt ~ '-undo'] + das_run_options
             + (['--undo'] + das_undo_options + das_service_option if das_is_affected else []) }}

    - name: Unlock the node
      das_node:
        bundle: "{{ das_bundle }}"
        arguments: "{{ ['unlock'] + das_run_options }}"

    - name: Forget the run
      ansible.builtin.import_tasks: tasks/forget_run.yml
