---
# Checks all hosts, installs the files, starts the stopped nodes, and restarts the running nodes whose files differ.
# A second run changes nothing. After a failure, a second run resumes the first.

- name: Check all hosts, then install the files
  hosts: das
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Inspect the node
      ansible.builtin.import_tasks: tasks/inspect.yml

    - name: Refuse a missing installation folder without a product pack
      ansible.builtin.fail:
        msg: "Unpack the product pack in {{ das_home }}, or set das_pack_zip in group_vars/all/settings.yml."
      when: das_is_missing and not das_pack_zip

    - name: Check whether the host is ready
      das_node:
        bundle: "{{ das_bundle }}"
        arguments: >-
          {{ ['check', '--free-megabytes', das_free_megabytes, '--time', now().timestamp() | int] + das_options
             + ([] if das_check_hosts | default(true) | bool else ['--no-host-check']) }}
      check_mode: false
      register: das_host_check

    - name: Show the warnings of the host check
      ansible.builtin.debug:
        msg: "{{ das_host_warnings }}"
      vars:
        das_host_warnings: "{{ das_host_check.output | regex_findall('^warning=(.*)', multiline=true) }}"
      when: das_host_warnings | length > 0

    - name: Compare the files with the bundle
      das_node:
        bundle: "{{ das_bundle }}"
        arguments: "{{ ['install', '--check'] + das_options }}"
        passwords: "{{ das_passwords }}"
        diff_file: "{{ playbook_dir }}/bundles/{{ inventory_hostname }}.diff"
      check_mode: false
      register: das_preview
      changed_when: das_preview.rc | default(2) == 1
      failed_when: das_preview.rc | default(2) not in [0, 1]

    - name: Summarize the cluster # noqa: run-once[task]
      ansible.builtin.set_fact:
        das_has_work: "{{ not ansible_check_mode and ansible_play_hosts_all | map('extract', hostvars, 'das_is_current') is not all }}"
        das_start_witness: "{{ ansible_play_hosts_all[das_running.index(true)] if das_running is any else groups.das_first[0] }}"
      vars:
        das_running: "{{ ansible_play_hosts_all | map('extract', hostvars, 'das_is_running') | list }}"
      run_once: true

    - name: Install the files
      ansible.builtin.import_tasks: tasks/install.yml
      when: das_has_work

# With Subversion, the first start of this node also waits until it has committed the artifacts that the others check out.
- name: Start the first node
  hosts: das_first
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Start the server, and wait for its cluster port
      das_node:
        bundle: "{{ das_bundle }}"
        arguments: "{{ ['start', '--until', 'cluster', '--job', das_attempt ~ '-first'] + das_service_option + das_run_options }}"
      when: das_needs_start

# The first two nodes of a role start together, because some versions finish a start only when a second node is there.
- name: Start the receivers
  hosts: das_receiver
  serial: [2, "25%"]
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Start the node
      ansible.builtin.import_tasks: tasks/start.yml

- name: Start the analyzers
  hosts: das_analyzer:!das_receiver
  serial: [2, "25%"]
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Start the node
      ansible.builtin.import_tasks: tasks/start.yml

- name: Start the indexers
  hosts: das_indexer:!das_receiver:!das_analyzer
  serial: [2, "25%"]
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Start the node
      ansible.builtin.import_tasks: tasks/start.yml

- name: Start the dashboards
  hosts: das_dashboard:!das_receiver:!das_analyzer:!das_indexer
  serial: [2, "25%"]
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Start the node
      ansible.builtin.import_tasks: tasks/start.yml

- name: Restart the running nodes whose files differ, one at a time
  hosts: das
  serial: 1
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Stop the server, install the files, and start it again
      das_node:
        bundle: "{{ das_bundle }}"
        arguments: "{{ ['restart', '--install', '--job', das_attempt ~ '-restart'] + das_service_option + das_run_options }}"
        passwords: "{{ das_passwords }}"
        pack: "{{ [playbook_dir, das_pack_zip | expanduser] | path_join if das_is_missing else '' }}"
      when: das_needs_restart

    - name: Wait for the node
      ansible.builtin.import_tasks: tasks/join.yml
      vars:
        das_witness: "{{ (ansible_play_hosts_all + groups.das) | reject('eq', inventory_hostname) | first | default(inventory_hostname) }}"
      when: das_needs_restart and inventory_hostname != das_witness

- name: Finish the deployment
  hosts: das
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Finish on each node
      when: das_has_work
      block:
        - name: Read the index node ID
          das_node:
            bundle: "{{ das_bundle }}"
            arguments: "{{ ['status'] + das_options }}"
          register: das_final_status

        - name: Record the deployment, and unlock the node
          das_node:
            bundle: "{{ das_bundle }}"
            arguments: >-
              {{ ['unlock', '--finished'] + das_run_options + ansible_play_hosts_all | map('extract', hostvars, 'das_records') | flatten }}

        - name: Forget the run
          ansible.builtin.import_tasks: tasks/forget_run.yml
