<!-- Written for the tests of DAS Setup: the SQL of the record store, for MySQL only. The server dictates the order of the parameters. -->
<rdbms-configuration>
    <database name="mysql" category="write_optimized">
        <recordTableInitQueries>
            <query>CREATE TABLE {{TABLE_NAME}} (record_id VARCHAR(128) PRIMARY KEY, partition_key INT, timestamp BIGINT, data LONGBLOB) ENGINE=MyISAM</query>
        </recordTableInitQueries>
        <recordTableCheckQuery>SELECT record_id FROM {{TABLE_NAME}} LIMIT 0</recordTableCheckQuery>
        <recordTableDeleteQueries><query>DROP TABLE IF EXISTS {{TABLE_NAME}}</query></recordTableDeleteQueries>

        <recordMergeQuery><![CDATA[
            INSERT INTO {{TABLE_NAME}} SET partition_key = ?, timestamp = ?, data = ?, record_id = ?
            ON DUPLICATE KEY UPDATE data = VALUES(data), timestamp = VALUES(timestamp)
        ]]></recordMergeQuery>

        <paginationSupported>true</paginationSupported>
        <paginationMode>MODE1</paginationMode>
        <recordRetrievalQuery><![CDATA[
            SELECT record_id, timestamp, data FROM {{TABLE_NAME}}
            WHERE ? <= partition_key AND partition_key < ? AND ? <= timestamp AND timestamp < ? LIMIT ?, ?
        ]]></recordRetrievalQuery>
        <recordRetrievalWithIdsQuery>SELECT record_id, timestamp, data FROM {{TABLE_NAME}} WHERE record_id IN ({{RECORD_IDS}})</recordRetrievalWithIdsQuery>

        <recordDeletionQuery><![CDATA[DELETE FROM {{TABLE_NAME}} WHERE ? <= timestamp AND timestamp < ?]]></recordDeletionQuery>
        <recordDeletionWithIdsQuery>DELETE FROM {{TABLE_NAME}} WHERE record_id IN ({{RECORD_IDS}})</recordDeletionWithIdsQuery>
    </database>

    <database name="mysql" category="read_write_optimized">
        <recordTableInitQueries>
            <query>CREATE TABLE {{TABLE_NAME}} (record_id VARCHAR(128) PRIMARY KEY, partition_key INT, timestamp BIGINT, data LONGBLOB) ENGINE=InnoDB</query>
        </recordTableInitQueries>
        <recordTableCheckQuery>SELECT record_id FROM {{TABLE_NAME}} LIMIT 0</recordTableCheckQuery>
        <recordTableDeleteQueries><query>DROP TABLE IF EXISTS {{TABLE_NAME}}</query></recordTableDeleteQueries>

        <recordMergeQuery><![CDATA[
            INSERT INTO {{TABLE_NAME}} SET partition_key = ?, timestamp = ?, data = ?, record_id = ?
            ON DUPLICATE KEY UPDATE data = VALUES(data), timestamp = VALUES(timestamp)
        ]]></recordMergeQuery>

        <paginationSupported>true</paginationSupported>
        <paginationMode>MODE1</paginationMode>
        <recordRetrievalQuery><![CDATA[
            SELECT record_id, timestamp, data FROM {{TABLE_NAME}}
            WHERE ? <= partition_key AND partition_key < ? AND ? <= timestamp AND timestamp < ? LIMIT ?, ?
        ]]></recordRetrievalQuery>
        <recordRetrievalWithIdsQuery>SELECT record_id, timestamp, data FROM {{TABLE_NAME}} WHERE record_id IN ({{RECORD_IDS}})</recordRetrievalWithIdsQuery>

        <recordDeletionQuery><![CDATA[DELETE FROM {{TABLE_NAME}} WHERE ? <= timestamp AND timestamp < ?]]></recordDeletionQuery>
        <recordDeletionWithIdsQuery>DELETE FROM {{TABLE_NAME}} WHERE record_id IN ({{RECORD_IDS}})</recordDeletionWithIdsQuery>
    </database>
</rdbms-configuration>
