---
# You can edit this file: DAS Setup creates it once and never replaces it. Put the settings of a single host, such as ansible_port or
# ansible_user, into host_vars/HOST/settings.yml.

# The user who owns the installation folders and runs the servers; by default, ssh.owner of the plan. Ansible then becomes root.
# If this is empty, the SSH user does everything. If that is root, each server runs as the owner of its installation folder.
das_user: "{{ das_owner }}"

# JAVA_HOME of the servers. If this is empty, javaHome of the plan is used, or else the Java of the user who runs the server.
das_java_home: ""

# The product pack on this computer: the zip from WSO2, or the absolute path of its unpacked folder. It is copied where an
# installation folder is missing.
das_pack_zip: ""

# Whether memory, names, ports and connections are checked on every host before any host is changed. Java is always checked.
das_check_hosts: true

# To give other databases to servers that have run, run the playbook once with "-e das_accept=data-left-behind". No data is copied.
# To install a node in a folder that was deployed as another node, use "-e das_accept=other-node".
