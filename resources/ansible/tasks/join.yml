---
# das_witness is another node, whose server was running before this one started.
- name: Wait until the node has joined the cluster
  das_node:
    bundle: "{{ playbook_dir }}/bundles/{{ das_witness }}.zip"
    arguments: [status, --wait-for, "{{ das_address }}", --timeout, "{{ das_timeout }}", "{{ hostvars[das_witness].das_home }}"]
  delegate_to: "{{ das_witness }}"
  register: das_members
  when: not ansible_check_mode

- name: Report a node that has not joined
  ansible.builtin.fail:
    msg: >-
      The server runs, but is not in one cluster with {{ das_witness }}. Let each reach the other's cluster port, and stop servers that
      were started with older files. Then run site.yml again.
  when: not ansible_check_mode and 'member=' ~ das_address not in das_members.output.splitlines()
