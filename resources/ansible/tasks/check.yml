---
# These tasks change nothing outside the private folder, so they also run in check mode.
- name: Check the host and its files
  check_mode: false
  block:
    - name: Copy the bundle
      ansible.builtin.unarchive:
        src: bundles/{{ inventory_hostname }}.zip
        dest: "{{ das_folder.path }}"
      diff: false
      changed_when: false

    - name: Read the state of the node
      ansible.builtin.command:
        argv: "{{ das_script + ['status'] + das_options }}"
        chdir: /
      register: das_status
      changed_when: false

    - name: Refuse a node that another deployment has locked
      ansible.builtin.fail:
        msg: >-
          A deployment has not finished ({{ das_status.stdout | regex_findall('^lock=[^ ]* ?(.*)', multiline=true) | join }}).
          Nothing was changed. Wait until it ends, or finish it with "das-setup deploy".
      when: das_status.stdout is search('^lock=', multiline=true)

    - name: Refuse a missing installation folder without a product pack
      ansible.builtin.fail:
        msg: Unpack the product pack in {{ das_home }}, or set das_pack_zip in group_vars/all/settings.yml.
      when: das_needs_pack and not das_is_running and das_pack_zip | length == 0

    - name: Check whether the host is ready
      ansible.builtin.command:
        argv: "{{ das_script + ['check'] + das_options + ([] if das_check_hosts | bool else ['--no-host-check']) }}"
        chdir: /
      register: das_host_check
      changed_when: false
      when: not das_is_running

    - name: Show the warnings of the host check
      ansible.builtin.debug:
        msg: "{{ das_host_check.stdout | regex_findall('^warning=(.*)', multiline=true) }}"
      when: das_host_check.stdout | default('') is search('^warning=', multiline=true)

    # The exit code is 0 if the files are up to date, and 1 if they would change.
    - name: Compare the files with the bundle
      ansible.builtin.command:
        argv: "{{ das_script + ['install', '--check', '--passwords'] + das_options }}"
        stdin: "{{ das_password_lines }}"
        chdir: /
      no_log: true
      register: das_comparison
      changed_when: das_comparison.rc == 1
      failed_when: false

    - name: Show why the files cannot be installed
      ansible.builtin.fail:
        msg: "{{ das_comparison.stdout }} {{ das_comparison.stderr }}"
      when: das_comparison.rc not in [0, 1]

    - name: Refuse to change a running server
      ansible.builtin.fail:
        msg: >-
          The server is running, and its files would change. Nothing was changed. Use "das-setup deploy", which restarts the
          servers in a safe order.
      when: das_is_running and das_comparison.rc == 1
