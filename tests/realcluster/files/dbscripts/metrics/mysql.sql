-- Written for the tests of DAS Setup. The test pack records no metrics, so one table is enough.
CREATE TABLE METRIC_GAUGE (ID BIGINT PRIMARY KEY);
