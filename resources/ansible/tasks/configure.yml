---
- name: Check the settings
  ansible.builtin.assert:
    that:
      - das_home | length > 0
      - das_mysql_password | default('', true) | string | length > 0
      - not das_needs_svn_password or das_svn_password | default('', true) | string | length > 0
    fail_msg: >-
      Fill in das_home in host_vars/{{ inventory_hostname }}/settings.yml, or the passwords in group_vars/all/vault.yml:
      the assertion says which
    quiet: true

- name: Name the deployment
  ansible.builtin.import_tasks: nameit.yml

- name: Check all hosts first
  ansible.builtin.import_tasks: node.yml
  vars:
    das_task: Check whether the host is ready
    das_do: look
    das_milestone: reached

- name: Copy the files
  ansible.builtin.import_tasks: node.yml
  vars:
    das_task: Copy the files
    das_do: place
    das_pack: "{{ das_pack_zip if das_done.missing else '' }}"
    das_milestone: written
  ignore_errors: true # noqa ignore-errors # the others hear of it first
  ignore_unreachable: true

- name: Find the hosts that failed
  ansible.builtin.set_fact:
    das_refusing: "{{ das_all | select('failed') | list + das_all | select('unreachable') | list }}"
  vars:
    das_all: "{{ ansible_play_hosts_all | map('extract', hostvars, 'das_done') }}"
  run_once: true

- name: Restore the other hosts
  das_setup:
    do: undo
    home: "{{ das_home }}"
    pid_file: "{{ das_pid_file }}"
    bundle: "{{ lookup('ansible.builtin.file', playbook_dir ~ '/bundles/' ~ inventory_hostname ~ '.zip') | b64encode }}"
    is_back: true
    undo: "{{ das_done.undo }}"
    cluster: "{{ das_cluster }}"
    hosts_file: "{{ das_hosts_file if das_manage_hosts else '' }}"
  when: das_refusing | length > 0 and das_done.undo is defined and not ansible_check_mode

- name: Fail unless all hosts passed
  ansible.builtin.fail:
    msg: >-
      {{ inventory_hostname ~ ' cannot be reached: its files are all old or all new. Run site.yml again when it responds.'
         if das_done.unreachable | default(false) or das_done.msg is search('Failed to connect to the host')
         else das_done.msg | regex_replace('[.]?$', '.') }} Nothing was changed on the others
  when: das_done is failed or das_done is unreachable

- name: List the ports to open
  ansible.builtin.debug:
    var: das_ports
  vars:
    das_milestone: configured
