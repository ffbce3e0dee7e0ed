---
# Enter the passwords, then run ansible-vault encrypt. Write !unsafe before a password that contains {{.
vault_mysql_password: ""
vault_svn_password: ""
