import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * Opens datasources with the JDBC driver on the class path, as a DAS server does.
 *
 * jdbcclient.cpp starts this program and writes one Base64-encoded value per line to its standard
 * input: the driver class, the validation query, then URL, user and password of each datasource,
 * and finally an empty line. The program prints one result line per datasource.
 */
public final class DasSetupJdbc {
    private DasSetupJdbc() {
    }

    public static void main(String[] arguments) throws Exception {
        final BufferedReader input = new BufferedReader(new InputStreamReader(System.in, "US-ASCII"));
        PrintStream output = new PrintStream(System.out, true, "UTF-8");
        String driver = readValue(input);
        String query = readValue(input);
        List<String[]> sources = new ArrayList<>();
        for (String url = readValue(input); !url.isEmpty(); url = readValue(input)) {
            sources.add(new String[] {url, readValue(input), readValue(input)});
        }
        // Exits when the parent process closes standard input, even if the driver is blocked.
        Thread parentWatcher = new Thread(() -> {
            try {
                while (input.read() >= 0) {
                    continue;
                }
            } catch (IOException e) {
                // A read error is treated like the end of the input: the parent process is gone.
            }
            Runtime.getRuntime().halt(1);
        });
        parentWatcher.setDaemon(true);
        parentWatcher.start();
        for (String[] source : sources) {
            output.println(testConnection(driver, query, source[0], source[1], source[2]));
        }
        // Threads that the driver has started would otherwise keep the JVM running.
        Runtime.getRuntime().halt(0);
    }

    private static String readValue(BufferedReader input) throws Exception {
        return new String(Base64.getDecoder().decode(input.readLine()), "UTF-8");
    }

    /**
     * Connects and runs the validation query. Returns tab-separated fields: "ok", the database
     * product, its version and the driver version; or "failed", an error code and a message.
     */
    private static String testConnection(String driver, String query, String url, String user, String password) {
        try {
            Class.forName(driver);
            try (Connection connection = DriverManager.getConnection(url, user, password);
                    Statement statement = connection.createStatement()) {
                statement.execute(query);
                DatabaseMetaData metadata = connection.getMetaData();
                return joinFields("ok", metadata.getDatabaseProductName(), metadata.getDatabaseProductVersion(),
                        metadata.getDriverVersion());
            }
        } catch (SQLException e) {
            return joinFields("failed", e.getSQLState(), e.getMessage());
        } catch (Exception | LinkageError e) {
            return joinFields("failed", e.getClass().getSimpleName(), e.getMessage());
        }
    }

    private static String joinFields(String... parts) {
        StringBuilder line = new StringBuilder();
        for (String part : parts) {
            line.append(String.valueOf(part).replaceAll("\\s+", " ")).append('\t');
        }
        return line.toString();
    }
}
