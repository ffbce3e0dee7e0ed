---
# Checks all hosts, installs the files of the stopped nodes, and starts those nodes in the start order. A second run changes
# nothing. A running server is never changed or restarted: use "das-setup deploy" for that.

- name: Install and start the nodes
  hosts: das
  gather_facts: false
  any_errors_fatal: true
  vars:
    # Each task calls node.sh, the script in the node's bundle, which does the work on the host.
    das_script: [sh, "{{ das_folder.path }}/das-setup/node.sh"]
    das_options: >-
      {{ ['--porcelain', '--for-deployment', '--owner', das_user, '--java-home', das_java_home, '--accept', das_accept | default('')]
         + (['--hosts-file', '/etc/hosts'] if das_manage_hosts | bool else []) + (['--service'] if das_service | bool else []) }}
    # One line NAME=PASSWORD for each password. A line break in a password becomes a character that node.sh refuses.
    das_password_lines: >-
      {{ das_further_passwords | default({})
         | combine({'mysql.password': das_mysql_password | default('', true), 'svn.password': das_svn_password | default('', true)})
         | dictsort | map('join', '=') | map('replace', das_line_feed, das_carriage_return) | join(das_line_feed) }}
    das_line_feed: "\n"
    das_carriage_return: "\r"
    das_is_running: "{{ das_status.stdout is search('^server=.', multiline=true) }}"
    das_needs_pack: "{{ das_status.stdout is search('^(planned_)?installed=no', multiline=true) }}"
  tasks:
    - name: Create a private folder for the bundle
      ansible.builtin.tempfile:
        state: directory
        path: /var/tmp
        prefix: das-setup.
      register: das_folder
      check_mode: false
      changed_when: false

    - name: Work with the bundle
      block:
        - name: Check the host
          ansible.builtin.import_tasks: tasks/check.yml

        - name: Wait for the checks of all hosts
          ansible.builtin.import_tasks: tasks/together.yml
          vars:
            das_step: check

        - name: Install the files
          ansible.builtin.import_tasks: tasks/install.yml
          when: not ansible_check_mode and not das_is_running

        - name: Wait for the files of all hosts
          ansible.builtin.import_tasks: tasks/together.yml
          vars:
            das_step: install

        # Some versions finish a start only when a second node is there. With Subversion, the first start of this node also waits until
        # it has committed the artifacts that the others check out.
        - name: Start the first node, and wait for its cluster port
          ansible.builtin.command:
            argv: "{{ das_script + ['start', '--until', 'cluster'] + das_options }}"
            chdir: /
          changed_when: true
          when: not ansible_check_mode and not das_is_running and 'das_first' in group_names

        - name: Wait for the first node
          ansible.builtin.import_tasks: tasks/together.yml
          vars:
            das_step: first start

        - name: Start the other servers
          ansible.builtin.import_tasks: tasks/start.yml
          when: not ansible_check_mode and not das_is_running
      always:
        - name: Delete the bundle
          ansible.builtin.file:
            path: "{{ das_folder.path }}"
            state: absent
          check_mode: false
          changed_when: false
