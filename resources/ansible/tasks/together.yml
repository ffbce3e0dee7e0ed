---
# Stops all hosts unless each has finished the step das_step. In a block with an "always" section, ansible-core 2.14 lets the
# other hosts go on after a failure, in spite of any_errors_fatal.
- name: Record that this host has finished the step
  ansible.builtin.set_fact:
    das_finished_step: "{{ das_step }}"

- name: Stop if another host has failed
  ansible.builtin.fail:
    msg: The step "{{ das_step }}" has failed on another host, so this one does not go on.
  when: ansible_play_hosts_all | map('extract', hostvars) | map(attribute='das_finished_step', default='') | unique | list != [das_step]
