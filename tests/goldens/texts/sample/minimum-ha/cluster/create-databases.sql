-- Databases of WSO2 DAS 3.0.0 for MySQL on 192.0.2.53, port 3306.
-- Existing databases are not changed.
-- The user root needs all privileges on each of them.
-- The tables need these character sets.

-- local registry of node1; tables: dbscripts/mysql.sql, on MySQL 5.7 and later with sql_mode=''
CREATE DATABASE IF NOT EXISTS `dasnode1` CHARACTER SET latin1;

-- local registry of node2; tables: dbscripts/mysql.sql, on MySQL 5.7 and later with sql_mode=''
CREATE DATABASE IF NOT EXISTS `dasnode2` CHARACTER SET latin1;

-- users and permissions of all nodes; tables: dbscripts/mysql.sql, on MySQL 5.7 and later with sql_mode=''
CREATE DATABASE IF NOT EXISTS `userdb` CHARACTER SET latin1;

-- registry that all nodes mount; tables: dbscripts/mysql.sql, on MySQL 5.7 and later with sql_mode=''
CREATE DATABASE IF NOT EXISTS `regdb` CHARACTER SET latin1;

-- metrics of all nodes; tables: dbscripts/metrics/mysql.sql
CREATE DATABASE IF NOT EXISTS `metrics` CHARACTER SET latin1;

-- processed data; the server creates the tables
CREATE DATABASE IF NOT EXISTS `analytics_processed_data_store` CHARACTER SET latin1;

-- events; the server creates the tables
CREATE DATABASE IF NOT EXISTS `analytics_event_store` CHARACTER SET latin1;
