---
# Ansible finishes each task on all hosts before it begins the next, so these tasks are the start order. For a server that is
# already running, "node.sh start" only waits until it has started.

- name: Start the receivers
  ansible.builtin.command:
    argv: "{{ das_script + ['start'] + das_options }}"
    chdir: /
  changed_when: true
  when: "'das_receiver' in group_names"

- name: Start the analyzers
  ansible.builtin.command:
    argv: "{{ das_script + ['start'] + das_options }}"
    chdir: /
  changed_when: true
  when: "'das_analyzer' in group_names"

- name: Start the indexers
  ansible.builtin.command:
    argv: "{{ das_script + ['start'] + das_options }}"
    chdir: /
  changed_when: true
  when: "'das_indexer' in group_names"

- name: Start the dashboards
  ansible.builtin.command:
    argv: "{{ das_script + ['start'] + das_options }}"
    chdir: /
  changed_when: true
  when: "'das_dashboard' in group_names"
