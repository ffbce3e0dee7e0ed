---
- name: Send the product pack
  when: das_needs_pack
  block:
    - name: Create a folder for the product pack
      ansible.builtin.file:
        path: "{{ das_folder.path }}/pack"
        state: directory
        mode: "0700"

    - name: Copy the product pack
      ansible.builtin.unarchive:
        src: "{{ das_pack_zip | expanduser }}"
        dest: "{{ das_folder.path }}/pack"

- name: Insert the passwords, and install the files with a backup
  ansible.builtin.command:
    argv: "{{ das_script + ['install', '--passwords', '--pack', das_folder.path ~ '/pack'] + das_options }}"
    stdin: "{{ das_password_lines }}"
    chdir: /
  no_log: true
  register: das_installation
  changed_when: "'changed=yes' in das_installation.stdout_lines"
  failed_when: false

- name: Show why the installation has failed
  ansible.builtin.fail:
    msg: "{{ das_installation.stdout }} {{ das_installation.stderr }}"
  when: das_installation.rc != 0
