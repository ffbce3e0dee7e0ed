---
# You can edit this file: DAS Setup creates it once and never replaces it. Put the settings of a single host, such as ansible_port or
# ansible_user, into host_vars/HOST/settings.yml.

# The user who owns the installation folders and runs the servers; by default, ssh.owner of the plan. Ansible then becomes root.
# If this is empty, the SSH user does everything. If that is root, each server runs as the owner of its installation folder.
das_user: "{{ das_owner }}"

# JAVA_HOME of the servers. If this is empty, the Java of the user who runs the server is used.
das_java_home: ""
das_java_versions: ["1.7", "1.8"]

# The product pack (the zip from WSO2) on this computer. It is unpacked where an installation folder is missing.
das_pack_zip: ""

# Whether memory, names, ports and connections are checked on every host before any host is changed. Java is always checked.
das_check_hosts: true

# Whether the servers become systemd services, which start again after a reboot. This needs root.
das_service: true

# The disk space that must be free for each installation folder.
das_free_megabytes: 1024

# Whether the names of the plan are added to the hosts file. This needs root, and is not necessary if DNS resolves the names.
# The name of the host itself is added too if it does not resolve.
das_manage_hosts: true
das_hosts_file: /etc/hosts

# The number of seconds that a server may take to start, to join the cluster, or to stop.
das_timeout: 600
