---
# Yours: DAS Setup writes this file once. What differs on one host goes into host_vars/HOST/settings.yml, as does
# a connection of its own (ansible_port, ansible_user).

# The account that owns the homes and runs the servers. Ansible then becomes root for the files and this account for
# the servers. Empty: everything is done as the account that Ansible logs in as. If that is root, each server runs as
# the owner of its installation folder.
das_user: ""

# JAVA_HOME of the servers; empty: as the account has it.
das_java_home: ""
das_java_versions: ["1.7", "1.8"]

# The zip of the stock pack on this computer: it is unpacked where a home is missing. Empty: every home has to be there.
das_pack_zip: ""

# Whether a host has to pass das-setup/check.sh of its bundle before any host is changed.
das_check_hosts: true

# The servers become services where systemd runs the hosts: a reboot brings them back. That is for root to do.
das_service: true

# What must be free where the homes are.
das_free_megabytes: 1024

# The names of the plan, as a block in the hosts file: for root to write. Not needed where DNS knows them.
# The block also gets the name of the host itself, if that name does not resolve.
das_manage_hosts: true
das_hosts_file: /etc/hosts

# Seconds for a server to join the cluster, to finish its start or to stop.
das_timeout: 600
