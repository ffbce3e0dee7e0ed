import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.Collections;
import java.util.HashMap;
import java.util.Scanner;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.tomcat.jdbc.pool.DataSource;
import org.wso2.carbon.analytics.datasource.commons.Record;
import org.wso2.carbon.analytics.datasource.rdbms.RDBMSAnalyticsRecordStore;
import org.wso2.carbon.analytics.datasource.rdbms.RDBMSUtils;
import org.wso2.carbon.ndatasource.rdbms.RDBMSDataSourceReader;

/**
 * Writes numbered records with WSO2's record store in several threads. Usage: Writers CONFIGURATION-FILE
 *
 * The file has the element "configuration" of a datasource. For each line of the standard input, the program prints the numbers
 * of the acknowledged and the failed writes, and of the borrowed connections. The line "stop" first ends the threads.
 */
public class Writers extends RDBMSAnalyticsRecordStore {
    private static final int TENANT = -1234;
    private final DataSource pool;
    private final AtomicInteger lastNumber = new AtomicInteger();
    private final AtomicInteger acknowledged = new AtomicInteger();
    private final AtomicInteger failed = new AtomicInteger();
    private volatile boolean isStopped;

    /** Replaces init(), which finds its datasource only inside a server. */
    Writers(String configuration) throws Exception {
        pool = (DataSource) new RDBMSDataSourceReader().createDataSource(configuration, false);
        Field statements = RDBMSAnalyticsRecordStore.class.getDeclaredField("rdbmsQueryConfigurationEntry");
        statements.setAccessible(true);
        statements.set(this, RDBMSUtils.lookupCurrentQueryConfigurationEntry(pool, "read_write_optimized"));
    }

    @Override
    public javax.sql.DataSource getDataSource() {
        return pool;
    }

    private void write() {
        while (!isStopped) {
            try {
                Thread.sleep(5); // The pause limits each thread to 200 writes a second.
                put(Collections.singletonList(new Record("" + lastNumber.incrementAndGet(), TENANT, "EVENTS", new HashMap<>(), 1000)));
                acknowledged.incrementAndGet();
            } catch (Exception error) {
                failed.incrementAndGet();
            }
        }
    }

    public static void main(String[] arguments) throws Exception {
        Writers store = new Writers(new String(Files.readAllBytes(Paths.get(arguments[0]))));
        store.createTable(TENANT, "EVENTS");
        Thread[] threads = new Thread[8];
        for (int i = 0; i < threads.length; i++) {
            threads[i] = new Thread(store::write);
            threads[i].start();
        }
        for (Scanner input = new Scanner(System.in); input.hasNextLine();) {
            store.isStopped = input.nextLine().equals("stop");
            for (int i = 0; store.isStopped && i < threads.length; i++) {
                threads[i].join(2000);
            }
            System.out.println(store.acknowledged + " " + store.failed + " " + store.pool.getActive());
        }
        System.exit(0);
    }
}
