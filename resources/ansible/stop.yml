---
# Stops the servers, all at once. Their files stay as they are.

- name: Stop the servers
  hosts: das
  gather_facts: false
  become: "{{ das_user | length > 0 }}"
  tasks:
    - name: Stop the server
      ansible.builtin.import_tasks: tasks/node.yml
      vars:
        das_task: Stop it
        das_do: stop
        ansible_ssh_retries: 5 # the work there goes on meanwhile
