import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.sql.DataFrame;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.sql.SQLContext;
import org.apache.spark.sql.jdbc.carbon.CarbonJDBCRelation;
import org.apache.spark.sql.jdbc.carbon.CarbonJDBCUtils;
import org.apache.spark.sql.jdbc.carbon.JDBCRelation;

/**
 * Writes a summary with WSO2's relation CarbonJDBC, reads the whole table with it, and prints "ok NAME=COUNT ..." or "failed ...".
 * Usage: Summary POOL-FILE NAME=COUNT... The file contains the element "configuration" of the statistics datasource.
 *
 * The table has the key of API Manager's API_REQUEST_SUMMARY, which is the longest one. The relation is created directly,
 * because its provider looks the datasource up in a running server.
 */
public class Summary {
    private static final int TENANT = -1234;
    private static final String SOURCE = "WSO2AM_STATS_DB";
    private static final String TABLE = "API_REQUEST_SUMMARY";
    private static final String KEY = "userId,api,api_version,version,apiPublisher,consumerKey,context,hostName";
    private static final String COLUMNS = "total_request_count INTEGER," + KEY.replace(",", " STRING,") + " STRING";

    public static void main(String[] arguments) throws Exception {
        String pool = new String(Files.readAllBytes(Paths.get(arguments[0])), StandardCharsets.UTF_8);
        List<Row> rows = new ArrayList<>();
        for (int i = 1; i < arguments.length; ++i) {
            String[] nameAndCount = arguments[i].split("=");
            rows.add(RowFactory.create(Integer.valueOf(nameAndCount[1]), nameAndCount[0], "a", "a:v1", "1", "admin", "key", "/a", "host"));
        }
        SparkConf settings = new SparkConf().set("spark.ui.enabled", "false");
        try (JavaSparkContext spark = new JavaSparkContext("local", "summary", settings)) {
            System.out.println("ok " + String.join(" ", writeAndRead(new SQLContext(spark), pool, rows)));
        } catch (Throwable error) {
            Throwable cause = error;
            while (cause.getCause() != null) cause = cause.getCause();
            System.out.println("failed " + cause);
        }
    }

    private static TreeSet<String> writeAndRead(SQLContext sql, String pool, List<Row> rows) {
        CarbonJDBCRelation relation = new CarbonJDBCRelation(TENANT, SOURCE, pool, TABLE, CarbonJDBCUtils.constructElementList(COLUMNS, KEY),
                KEY, JDBCRelation.columnPartition(null), sql);
        CarbonJDBCUtils.checkAndCreateTable(TENANT, SOURCE, pool, TABLE, relation.formattedSchema(), KEY);
        DataFrame table = sql.baseRelationToDataFrame(relation);
        relation.insert(sql.createDataFrame(rows, table.schema()), false);
        TreeSet<String> counts = new TreeSet<>();
        for (Row row : table.collectAsList()) counts.add(row.getString(1) + "=" + row.getInt(0));
        return counts;
    }
}
