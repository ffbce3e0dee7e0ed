import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.hbase.HBaseConfiguration;
import org.apache.hadoop.hbase.client.Connection;
import org.apache.hadoop.hbase.client.ConnectionFactory;
import org.apache.hadoop.hbase.security.access.AccessControlClient;
import org.apache.hadoop.hbase.security.access.Permission.Action;

/** Does the same as "grant 'USER', 'RWC', '@default'" in the HBase shell. Usage: Grant DATASOURCES-FOLDER USER */
public class Grant {
    public static void main(String[] arguments) {
        try {
            System.setProperty("java.version", "1.8.0_0"); // HBase 1 refuses the version numbers of later Java releases.
            Configuration configuration = HBaseConfiguration.create();
            for (Map.Entry<String, String> setting : Settings.of(arguments[0], "HBASE").entrySet())
                configuration.set(setting.getKey(), setting.getValue());
            try (Connection connection = ConnectionFactory.createConnection(configuration)) {
                AccessControlClient.grant(connection, "default", arguments[1], Action.READ, Action.WRITE, Action.CREATE);
            }
            Settings.end(null);
        } catch (Throwable error) {
            Settings.end(error);
        }
    }
}
