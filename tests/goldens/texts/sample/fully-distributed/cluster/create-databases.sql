-- Databases of WSO2 DAS 3.0.0 for MySQL on 192.0.2.53, port 3306.
-- Run this as an administrator. Existing users keep their passwords, and existing
-- databases are not changed. The tables need these character sets.

-- The user root. If it does not exist, replace NULL with its password in single quotes.
-- The host % admits it from everywhere. Another one must cover all nodes.
SET @user = 'root', @host = '%', @password = NULL;
SET @account = CONCAT(QUOTE(@user), '@', QUOTE(@host));
SET @is_skipped = SUBSTRING_INDEX(CURRENT_USER(), '@', 1) = 'root';
SET @exists = EXISTS (SELECT 1 FROM information_schema.USER_PRIVILEGES
    WHERE CAST(GRANTEE AS BINARY) = CAST(CONCAT('''', @user, '''@''', @host, '''') AS BINARY));
SET @sql = CASE WHEN @is_skipped OR @exists THEN 'DO 0'
    WHEN @password <> '' THEN CONCAT('CREATE USER ', @account, ' IDENTIFIED BY ', QUOTE(@password))
    ELSE CONCAT('Enter the password of ', @account, ' in this script') END;
PREPARE statement FROM @sql; EXECUTE statement;
SET @may_grant = NOT @is_skipped AND (@exists OR @password <> '');
SET @sql = IF(@may_grant, CONCAT('GRANT ALL PRIVILEGES ON `dasreceiver1`.* TO ', @account), 'DO 0');
PREPARE statement FROM @sql; EXECUTE statement;
SET @sql = IF(@may_grant, CONCAT('GRANT ALL PRIVILEGES ON `dasreceiver2`.* TO ', @account), 'DO 0');
PREPARE statement FROM @sql; EXECUTE statement;
SET @sql = IF(@may_grant, CONCAT('GRANT ALL PRIVILEGES ON `dasanalyzer1`.* TO ', @account), 'DO 0');
PREPARE statement FROM @sql; EXECUTE statement;
SET @sql = IF(@may_grant, CONCAT('GRANT ALL PRIVILEGES ON `dasanalyzer2`.* TO ', @account), 'DO 0');
PREPARE statement FROM @sql; EXECUTE statement;
SET @sql = IF(@may_grant, CONCAT('GRANT ALL PRIVILEGES ON `dasindexer1`.* TO ', @account), 'DO 0');
PREPARE statement FROM @sql; EXECUTE statement;
SET @sql = IF(@may_grant, CONCAT('GRANT ALL PRIVILEGES ON `dasindexer2`.* TO ', @account), 'DO 0');
PREPARE statement FROM @sql; EXECUTE statement;
SET @sql = IF(@may_grant, CONCAT('GRANT ALL PRIVILEGES ON `dasdashboard`.* TO ', @account), 'DO 0');
PREPARE statement FROM @sql; EXECUTE statement;
SET @sql = IF(@may_grant, CONCAT('GRANT ALL PRIVILEGES ON `userdb`.* TO ', @account), 'DO 0');
PREPARE statement FROM @sql; EXECUTE statement;
SET @sql = IF(@may_grant, CONCAT('GRANT ALL PRIVILEGES ON `regdb`.* TO ', @account), 'DO 0');
PREPARE statement FROM @sql; EXECUTE statement;
SET @sql = IF(@may_grant, CONCAT('GRANT ALL PRIVILEGES ON `metrics`.* TO ', @account), 'DO 0');
PREPARE statement FROM @sql; EXECUTE statement;
SET @sql = IF(@may_grant, CONCAT('GRANT ALL PRIVILEGES ON `analytics_processed_data_store`.* TO ', @account), 'DO 0');
PREPARE statement FROM @sql; EXECUTE statement;

-- local registry of receiver1; tables: dbscripts/mysql.sql, on MySQL 5.7 and later with sql_mode=''
CREATE DATABASE IF NOT EXISTS `dasreceiver1` CHARACTER SET latin1;

-- local registry of receiver2; tables: dbscripts/mysql.sql, on MySQL 5.7 and later with sql_mode=''
CREATE DATABASE IF NOT EXISTS `dasreceiver2` CHARACTER SET latin1;

-- local registry of analyzer1; tables: dbscripts/mysql.sql, on MySQL 5.7 and later with sql_mode=''
CREATE DATABASE IF NOT EXISTS `dasanalyzer1` CHARACTER SET latin1;

-- local registry of analyzer2; tables: dbscripts/mysql.sql, on MySQL 5.7 and later with sql_mode=''
CREATE DATABASE IF NOT EXISTS `dasanalyzer2` CHARACTER SET latin1;

-- local registry of indexer1; tables: dbscripts/mysql.sql, on MySQL 5.7 and later with sql_mode=''
CREATE DATABASE IF NOT EXISTS `dasindexer1` CHARACTER SET latin1;

-- local registry of indexer2; tables: dbscripts/mysql.sql, on MySQL 5.7 and later with sql_mode=''
CREATE DATABASE IF NOT EXISTS `dasindexer2` CHARACTER SET latin1;

-- local registry of dashboard; tables: dbscripts/mysql.sql, on MySQL 5.7 and later with sql_mode=''
CREATE DATABASE IF NOT EXISTS `dasdashboard` CHARACTER SET latin1;

-- users and permissions of all nodes; tables: dbscripts/mysql.sql, on MySQL 5.7 and later with sql_mode=''
CREATE DATABASE IF NOT EXISTS `userdb` CHARACTER SET latin1;

-- registry that all nodes mount; tables: dbscripts/mysql.sql, on MySQL 5.7 and later with sql_mode=''
CREATE DATABASE IF NOT EXISTS `regdb` CHARACTER SET latin1;

-- metrics of all nodes; tables: dbscripts/metrics/mysql.sql
CREATE DATABASE IF NOT EXISTS `metrics` CHARACTER SET latin1;

-- processed data; the server creates the tables
CREATE DATABASE IF NOT EXISTS `analytics_processed_data_store` CHARACTER SET latin1;
