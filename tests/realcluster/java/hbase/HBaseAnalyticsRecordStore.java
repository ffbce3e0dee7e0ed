package org.wso2.carbon.analytics.datasource.hbase;

import java.util.*;
import java.util.concurrent.Callable;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.hbase.*;
import org.apache.hadoop.hbase.client.*;
import org.apache.hadoop.hbase.util.Bytes;
import org.wso2.carbon.analytics.datasource.commons.AnalyticsIterator;
import org.wso2.carbon.analytics.datasource.commons.Record;
import org.wso2.carbon.analytics.datasource.commons.RecordGroup;
import org.wso2.carbon.analytics.datasource.commons.exception.*;
import org.wso2.carbon.analytics.datasource.core.rs.AnalyticsRecordStore;
import org.wso2.carbon.analytics.datasource.core.util.GenericUtils;

/**
 * A stand-in for the product's class of this name, which is in no public package. It connects with the real HBase client and
 * the datasource that analytics-config.xml names. Its table layout, one row for each record, is not the product's.
 */
public class HBaseAnalyticsRecordStore implements AnalyticsRecordStore {
    private static final byte[] FAMILY = {'f'};
    private static final byte[] VALUES = {'v'};
    private static final byte[] TIMESTAMP = {'t'};

    private Connection hbase;

    /** Selects records by their IDs or, if ids is null, by their time and partition. */
    private static class Selection implements RecordGroup {
        final int tenant;
        final String table;
        final HashSet<String> columns;
        ArrayList<String> ids;
        long from = Long.MIN_VALUE;
        long to = Long.MAX_VALUE;
        int partition = 0;
        int partitionCount = 1;

        Selection(int tenant, String table, List<String> columns) {
            this.tenant = tenant;
            this.table = table;
            this.columns = columns == null || columns.isEmpty() ? null : new HashSet<>(columns);
        }

        boolean contains(String id, long timestamp) {
            return from <= timestamp && timestamp < to && Math.floorMod(id.hashCode(), partitionCount) == partition;
        }

        public String[] getLocations() {
            return new String[0];
        }
    }

    private static class RecordIterator implements AnalyticsIterator<Record> {
        private final Iterator<Record> records;

        RecordIterator(List<Record> records) {
            this.records = records.iterator();
        }

        public boolean hasNext() {
            return records.hasNext();
        }

        public Record next() {
            return records.next();
        }

        public void close() {
        }
    }

    private interface TableAction<T> {
        T apply(Table table) throws Exception;
    }

    public void init(Map<String, String> settings) throws AnalyticsException {
        hbase = translateErrors(0, "", () -> ConnectionFactory.createConnection(
            (Configuration) GenericUtils.loadGlobalDataSource(settings.get("datasource"))));
    }

    public void createTable(int tenant, String table) throws AnalyticsException {
        translateErrors(tenant, table, () -> {
            try (Admin admin = hbase.getAdmin()) {
                if (!admin.tableExists(tableName(tenant, table))) {
                    admin.createTable(new HTableDescriptor(tableName(tenant, table)).addFamily(new HColumnDescriptor(FAMILY)));
                }
            }
            return null;
        });
    }

    public void deleteTable(int tenant, String table) throws AnalyticsException {
        try {
            delete(tenant, table, Long.MIN_VALUE, Long.MAX_VALUE);
        } catch (AnalyticsTableNotAvailableException exception) {
            // A missing table has no records to delete.
        }
    }

    public void put(List<Record> records) throws AnalyticsException {
        for (List<Record> batch : GenericUtils.generateRecordBatches(records)) {
            List<Put> rows = new ArrayList<>();
            for (Record record : batch) {
                rows.add(new Put(Bytes.toBytes(record.getId()))
                    .addColumn(FAMILY, VALUES, GenericUtils.encodeRecordValues(record.getValues()))
                    .addColumn(FAMILY, TIMESTAMP, Bytes.toBytes(record.getTimestamp())));
            }
            withTable(batch.get(0).getTenantId(), batch.get(0).getTableName(), table -> {
                table.put(rows);
                return null;
            });
        }
    }

    /** Returns as many partitions as the caller asks for. Spark asks for one partition for each executor. */
    public RecordGroup[] get(int tenant, String table, int partitionCount, List<String> columns, long from, long to, int skip, int count) {
        Selection[] partitions = new Selection[Math.max(1, partitionCount)];
        for (int index = 0; index < partitions.length; index++) {
            partitions[index] = new Selection(tenant, table, columns);
            partitions[index].from = from;
            partitions[index].to = to;
            partitions[index].partition = index;
            partitions[index].partitionCount = partitions.length;
        }
        return partitions;
    }

    public RecordGroup[] get(int tenant, String table, int partitionCount, List<String> columns, List<String> ids) {
        Selection selection = new Selection(tenant, table, columns);
        selection.ids = new ArrayList<>(ids);
        return new RecordGroup[] {selection};
    }

    public AnalyticsIterator<Record> readRecords(RecordGroup group) throws AnalyticsException {
        Selection selection = (Selection) group;
        List<Record> records = new ArrayList<>();
        for (Result row : withTable(selection.tenant, selection.table, table -> readRows(table, selection.ids))) {
            if (row.isEmpty()) {
                continue;
            }
            String id = Bytes.toString(row.getRow());
            long timestamp = Bytes.toLong(row.getValue(FAMILY, TIMESTAMP));
            if (selection.contains(id, timestamp)) {
                Map<String, Object> values = GenericUtils.decodeRecordValues(row.getValue(FAMILY, VALUES), selection.columns);
                records.add(new Record(id, selection.tenant, selection.table, values, timestamp));
            }
        }
        // The test looks for this line in the output of each Spark executor.
        System.err.println("Read " + records.size() + " records from the HBase table " + selection.table);
        return new RecordIterator(records);
    }

    public void delete(int tenant, String table, long from, long to) throws AnalyticsException {
        List<String> ids = new ArrayList<>();
        readRecords(get(tenant, table, 1, null, from, to, 0, -1)[0]).forEachRemaining(record -> ids.add(record.getId()));
        delete(tenant, table, ids);
    }

    public void delete(int tenant, String name, List<String> ids) throws AnalyticsException {
        List<Delete> rows = new ArrayList<>();
        ids.forEach(id -> rows.add(new Delete(Bytes.toBytes(id))));
        withTable(tenant, name, table -> {
            table.delete(rows);
            return null;
        });
    }

    public boolean isPaginationSupported() {
        return false;
    }

    public boolean isRecordCountSupported() {
        return false;
    }

    public long getRecordCount(int tenant, String table, long from, long to) {
        return -1;
    }

    public void destroy() {
        GenericUtils.closeQuietly(hbase);
    }

    /** Returns the rows with the given IDs, or all rows if ids is null. */
    private static List<Result> readRows(Table table, List<String> ids) throws Exception {
        if (ids != null) {
            List<Get> requests = new ArrayList<>();
            ids.forEach(id -> requests.add(new Get(Bytes.toBytes(id))));
            return Arrays.asList(table.get(requests));
        }
        List<Result> rows = new ArrayList<>();
        try (ResultScanner scanner = table.getScanner(FAMILY)) {
            for (Result row = scanner.next(); row != null; row = scanner.next()) {
                rows.add(row);
            }
        }
        return rows;
    }

    private static TableName tableName(int tenant, String table) {
        return TableName.valueOf("T" + Math.abs(tenant) + "_" + table.toUpperCase().replaceAll("\\W", "_"));
    }

    private <T> T withTable(int tenant, String name, TableAction<T> action) throws AnalyticsException {
        return translateErrors(tenant, name, () -> {
            try (Table table = hbase.getTable(tableName(tenant, name))) {
                return action.apply(table);
            }
        });
    }

    /** Runs the action. The server creates a table when it gets AnalyticsTableNotAvailableException, so that case is told apart. */
    private static <T> T translateErrors(int tenant, String table, Callable<T> action) throws AnalyticsException {
        try {
            return action.call();
        } catch (Exception exception) {
            Throwable cause = exception instanceof RetriesExhaustedWithDetailsException
                ? ((RetriesExhaustedWithDetailsException) exception).getCause(0) : exception.getCause();
            if (exception instanceof TableNotFoundException || cause instanceof TableNotFoundException) {
                throw new AnalyticsTableNotAvailableException(tenant, table);
            }
            throw new AnalyticsException("The stand-in for the HBase record store failed: " + exception, exception);
        }
    }
}
