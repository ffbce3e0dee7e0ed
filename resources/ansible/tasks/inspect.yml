---
- name: Name the run, or resume the unfinished one
  ansible.builtin.set_fact:
    das_is_resumed: "{{ das_run_file is exists }}"
    das_run: "{{ lookup('ansible.builtin.file', das_run_file) | from_json if das_run_file is exists else das_new_run }}"
    das_attempt: "{{ das_random_id }}"
  vars:
    das_random_id: "{{ 999999999999999 | random | to_uuid }}"
    das_new_run:
      id: "{{ das_random_id }}"
      deployment: "{{ now(utc=true, fmt='%Y%m%dT%H%M%S000Z') }}"
      by: "{{ lookup('ansible.builtin.pipe', 'echo $(id -un)@$(uname -n)') }}"
  run_once: true

- name: Read the status of the node
  das_node:
    bundle: "{{ das_bundle }}"
    arguments: "{{ ['status', '--members'] + das_service_option + das_options }}"
  check_mode: false
  register: das_status

- name: Refuse a node that another deployment has locked
  ansible.builtin.fail:
    msg: "The deployment by {{ das_other_locks | join }} has not finished. Wait until it ends, or take it over with -e das_take_over=true."
  when: das_other_locks | length > 0 and not das_take_over | default(false) | bool
