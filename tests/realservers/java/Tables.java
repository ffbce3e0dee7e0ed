import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.hbase.HBaseConfiguration;
import org.apache.hadoop.hbase.HColumnDescriptor;
import org.apache.hadoop.hbase.HTableDescriptor;
import org.apache.hadoop.hbase.TableName;
import org.apache.hadoop.hbase.client.Admin;
import org.apache.hadoop.hbase.client.Connection;
import org.apache.hadoop.hbase.client.ConnectionFactory;
import org.apache.hadoop.hbase.client.Get;
import org.apache.hadoop.hbase.client.Put;
import org.apache.hadoop.hbase.client.Table;

/** Creates a table with the HBase datasource, and writes and reads a row. Usage: Tables DATASOURCES-FOLDER */
public class Tables {
    public static void main(String[] arguments) {
        try {
            System.setProperty("java.version", "1.8.0_0"); // HBase 1 refuses the version numbers of later Java releases.
            Configuration configuration = HBaseConfiguration.create();
            for (Map.Entry<String, String> one : Settings.of(arguments[0], "HBASE").entrySet())
                configuration.set(one.getKey(), one.getValue());
            // With the default limits, the client would take minutes to report a server that does not respond.
            configuration.setInt("hbase.client.retries.number", 3);
            configuration.setInt("hbase.rpc.timeout", 5000);
            configuration.setInt("hbase.client.operation.timeout", 10000);
            configuration.setInt("zookeeper.recovery.retry", 1);
            byte[] family = {'f'};
            TableName name = TableName.valueOf("das" + System.nanoTime());
            try (Connection connection = ConnectionFactory.createConnection(configuration);
                    Admin admin = connection.getAdmin()) {
                HTableDescriptor description = new HTableDescriptor(name);
                description.addFamily(new HColumnDescriptor(family));
                admin.createTable(description);
                try (Table table = connection.getTable(name)) {
                    table.put(new Put(family).addColumn(family, family, family));
                    if (table.get(new Get(family)).isEmpty()) throw new IllegalStateException("the row is gone");
                }
                admin.disableTable(name);
                admin.deleteTable(name);
            }
            Settings.end(null);
        } catch (Throwable error) {
            Settings.end(error);
        }
    }
}
