---
- name: Start the server
  das_node:
    bundle: "{{ das_bundle }}"
    arguments: "{{ ['start', '--job', das_attempt ~ '-start'] + das_service_option + das_run_options }}"
  when: das_needs_start

# A server logs only the members that join after it. In a resumed run, this node may therefore have logged the witness instead.
- name: Wait for the node
  ansible.builtin.import_tasks: join.yml
  vars:
    das_witness: "{{ das_start_witness }}"
  when:
    - das_needs_start and inventory_hostname != das_witness
    - not (das_is_running and 'member=' ~ hostvars[das_witness].das_address in das_lines)
