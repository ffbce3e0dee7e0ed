---
# If --limit has left hosts out of a resumed run, they may still have its lock.
- name: Delete the saved run
  ansible.builtin.file:
    path: "{{ das_run_file }}"
    state: absent
  delegate_to: localhost
  run_once: true
  changed_when: false
  when: not das_is_resumed or ansible_play_hosts_all | length == groups['das'] | length
