---
- name: Send the product pack
  when: das_needs_pack
  vars:
    das_pack_is_folder: "{{ (das_pack_zip | expanduser) is directory }}"
    das_pack_archive: "{{ playbook_dir }}/bundles/{{ inventory_hostname }}.pack.tar"
  block:
    - name: Create a folder for the product pack
      ansible.builtin.file:
        path: "{{ das_folder.path }}/pack"
        state: directory
        mode: "0700"

    # Ansible copies the files of a folder one by one, which is too slow for the thousands of files in a product pack.
    - name: Archive an unpacked product pack on this computer # noqa: command-instead-of-module
      ansible.builtin.command:
        argv: [tar, -c, -f, "{{ das_pack_archive }}", --anchored, --exclude=./das-setup-*, -C, "{{ das_pack_zip | expanduser }}", .]
      delegate_to: localhost
      vars:
        ansible_become: false
      changed_when: false
      when: das_pack_is_folder

    - name: Copy the product pack
      ansible.builtin.unarchive:
        src: "{{ das_pack_archive if das_pack_is_folder else das_pack_zip | expanduser }}"
        dest: "{{ das_folder.path }}/pack"
  always:
    - name: Delete that archive
      ansible.builtin.file:
        path: "{{ das_pack_archive }}"
        state: absent
      delegate_to: localhost
      vars:
        ansible_become: false
      changed_when: false
      when: das_pack_is_folder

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
