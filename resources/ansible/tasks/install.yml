---
# Locks all nodes, and installs the files on all stopped nodes or on none. A running node gets its files later, when it restarts.
- name: Save the run
  ansible.builtin.import_tasks: save_run.yml

- name: Lock the node, and install its files unless it must restart
  das_node:
    bundle: "{{ das_bundle }}"
    arguments: "{{ ['lock' if das_needs_restart else 'install'] + das_acquire_options + das_service_option + das_run_options }}"
    passwords: "{{ das_passwords }}"
    pack: "{{ [playbook_dir, das_pack_zip | expanduser] | path_join if das_is_missing and not das_needs_restart else '' }}"
  register: das_install
  ignore_errors: true
  ignore_unreachable: true

- name: Find the hosts that have failed
  ansible.builtin.set_fact:
    das_failure_count: "{{ das_results | select('failed') | list | length + das_results | select('unreachable') | list | length }}"
    das_all_reported: "{{ das_results | rejectattr('rc', 'defined') | list | length == 0 }}"
  vars:
    das_results: "{{ ansible_play_hosts_all | map('extract', hostvars, 'das_install') | list }}"
  run_once: true

- name: Undo the installation
  when: das_failure_count | int > 0
  block:
    - name: Restore the files
      das_node:
        bundle: "{{ das_bundle }}"
        arguments: "{{ ['stop', '--undo', '--to', das_last_backup, '--job', das_attempt ~ '-undo'] + das_run_options }}"
      when: das_install.changed | default(false) and not das_is_running

    - name: Unlock the node
      das_node:
        bundle: "{{ das_bundle }}"
        arguments: "{{ ['unlock'] + das_run_options }}"
      when: das_install.rc is defined and not das_is_resumed

    - name: Forget the run if it has left nothing behind
      ansible.builtin.import_tasks: forget_run.yml
      when: das_all_reported and not das_is_resumed

    - name: Report the failure
      ansible.builtin.fail:
        msg: >-
          {{ inventory_hostname ~ ' cannot be reached: its files are all old or all new. Run site.yml again when it responds.'
             if das_install.unreachable | default(false) else das_install.msg ~ '.' }}
          Nothing was changed on the others.
      when: das_install is failed or das_install is unreachable
