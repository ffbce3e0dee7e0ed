---
- name: Save the run on this computer, so that it can be resumed
  ansible.builtin.copy:
    content: "{{ das_run | to_json }}"
    dest: "{{ das_run_file }}"
    mode: "0644"
  delegate_to: localhost
  run_once: true
  changed_when: false
