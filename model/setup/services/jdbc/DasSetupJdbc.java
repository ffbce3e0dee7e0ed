import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.TimeZone;

/**
 * Opens datasources with the JDBC driver on the class path, as a WSO2 server does.
 *
 * The two arguments are the paths of the node's keystore and truststore, which need not exist. The
 * working directory must be private and temporary. The standard input has one Base64-encoded value
 * per line: the password of the keystore, the driver class, the validation query, a query whose
 * second column is the TLS version or nothing, the servers' time zone or nothing, then URL, user and
 * password of each datasource, and finally an empty line.
 * jdbchelper.cpp writes that input, and reads the output.
 *
 * The program prints one line per datasource, and ends after the first failure, because a server may
 * lock a user after several refused passwords. It must compile to a single class file.
 */
public final class DasSetupJdbc {
    /** Protects only the throwaway key and the copy of the truststore. */
    private static final String THROWAWAY_PASSWORD = "throwaway";
    /** The class file version of Java 8, which is the newest Java that the nodes run on. */
    private static final int NEWEST_CLASS_VERSION = 52;

    private DasSetupJdbc() {
    }

    public static void main(String[] arguments) throws Exception {
        final BufferedReader input = new BufferedReader(new InputStreamReader(System.in, "US-ASCII"));
        PrintStream output = new PrintStream(System.out, true, "UTF-8");
        String keystorePassword = readValue(input);
        String driver = readValue(input);
        String validationQuery = readValue(input);
        String tlsQuery = readValue(input);
        String timeZone = readValue(input);
        if (!timeZone.isEmpty()) {
            TimeZone.setDefault(TimeZone.getTimeZone(timeZone)); // Some drivers send it to the server.
        }
        List<String[]> sources = new ArrayList<>();
        for (String url = readValue(input); !url.isEmpty(); url = readValue(input)) {
            sources.add(new String[] {url, readValue(input), readValue(input)});
        }
        haltAtEndOf(input);
        useKeystore(arguments[0], keystorePassword);
        useTruststore(arguments[1]);
        for (String[] source : sources) {
            String result = testConnection(driver, validationQuery, tlsQuery, source);
            output.println(result);
            if (result.startsWith("failed")) {
                break;
            }
        }
        // Threads that the driver has started would otherwise keep the JVM running.
        Runtime.getRuntime().halt(0);
    }

    private static String readValue(BufferedReader input) throws IOException {
        return new String(Base64.getDecoder().decode(input.readLine()), "UTF-8");
    }

    /** Exits when the parent process closes standard input, even if the driver is blocked. */
    private static void haltAtEndOf(BufferedReader input) {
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
    }

    private static KeyStore loadStore(String path, char[] password) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("JKS"); // This type also reads PKCS #12.
        try (InputStream bytes = new FileInputStream(path)) {
            store.load(bytes, password);
        }
        return store;
    }

    private static boolean hasUsableKey(String path, String password) {
        try {
            KeyStore store = loadStore(path, password.toCharArray());
            for (String alias : Collections.list(store.aliases())) {
                if (store.getKey(alias, password.toCharArray()) != null) {
                    return true;
                }
            }
            return false;
        } catch (IOException | GeneralSecurityException e) {
            return false;
        }
    }

    /**
     * Names the keystore for the whole process, as the server's event receiver does. A self-signed
     * throwaway key replaces a key that is missing, or whose password is unknown.
     */
    private static void useKeystore(String path, String password) throws IOException, InterruptedException {
        if (!hasUsableKey(path, password)) {
            path = "throwaway.jks";
            password = THROWAWAY_PASSWORD;
            Process keytool = new ProcessBuilder(System.getProperty("java.home") + "/bin/keytool",
                    "-J-XX:TieredStopAtLevel=1", "-genkeypair", "-keyalg", "RSA", "-keysize", "2048", "-dname", "CN=localhost",
                    "-storetype", "JKS", "-keystore", path, "-storepass", password, "-keypass", password).start();
            if (keytool.waitFor() != 0) {
                throw new IOException("keytool cannot create a key");
            }
        }
        System.setProperty("javax.net.ssl.keyStore", new File(path).getAbsolutePath());
        System.setProperty("javax.net.ssl.keyStorePassword", password);
    }

    /**
     * Names the truststore for the whole process, as the server's kernel does. Some drivers demand
     * its password, which may be unknown, so they get a copy with a known one.
     */
    private static void useTruststore(String path) throws IOException, GeneralSecurityException {
        KeyStore store;
        try {
            store = loadStore(path, null);
        } catch (IOException e) {
            return; // Java's own truststore applies.
        }
        File copy = new File("trusted.jks");
        try (OutputStream bytes = new FileOutputStream(copy)) {
            store.store(bytes, THROWAWAY_PASSWORD.toCharArray());
        }
        System.setProperty("javax.net.ssl.trustStore", copy.getAbsolutePath());
        System.setProperty("javax.net.ssl.trustStorePassword", THROWAWAY_PASSWORD);
    }

    /** Loads the driver, and refuses one that the nodes' Java could not load, even if this Java can. */
    private static void loadDriver(String name) throws IOException, ClassNotFoundException {
        Class.forName(name);
        try (DataInputStream bytes = new DataInputStream(ClassLoader.getSystemResourceAsStream(name.replace('.', '/') + ".class"))) {
            bytes.readInt(); // The magic number.
            bytes.readUnsignedShort(); // The minor version.
            if (bytes.readUnsignedShort() > NEWEST_CLASS_VERSION) {
                throw new UnsupportedClassVersionError(name);
            }
        }
    }

    /**
     * Connects to the URL with the user and the password of {@code source}, and runs the queries.
     * Returns tab-separated fields: "ok", the database product, its version, the driver version and
     * the TLS version; or "missing" if the database does not exist; or those of describeFailure().
     */
    private static String testConnection(String driver, String validationQuery, String tlsQuery, String[] source) {
        try {
            loadDriver(driver);
            Properties properties = new Properties();
            properties.setProperty("user", source[1]);
            properties.setProperty("password", source[2]);
            if (source[0].startsWith("jdbc:sqlserver:")) {
                properties.setProperty("connectRetryCount", "0"); // The driver would wait for a missing database.
            }
            try (Connection connection = DriverManager.getConnection(source[0], properties);
                    Statement statement = connection.createStatement()) {
                statement.execute(validationQuery);
                String tlsVersion = queryTlsVersion(statement, tlsQuery);
                DatabaseMetaData metadata = connection.getMetaData();
                return joinFields("ok", metadata.getDatabaseProductName(), metadata.getDatabaseProductVersion(),
                        metadata.getDriverVersion(), tlsVersion);
            }
        } catch (SQLException e) {
            boolean isMissingOnPostgreSql = "3D000".equals(e.getSQLState());
            boolean isMissingOnMySql = "42000".equals(e.getSQLState()) && e.getErrorCode() == 1049;
            boolean isMissingOnSqlServer = source[0].startsWith("jdbc:sqlserver:") && e.getErrorCode() == 4060;
            return isMissingOnPostgreSql || isMissingOnMySql || isMissingOnSqlServer ? joinFields("missing")
                    : describeFailure(e, e.getSQLState(), e.getErrorCode());
        } catch (Exception | LinkageError e) {
            return describeFailure(e, "", 0);
        }
    }

    /** Returns the TLS version of the session, or nothing if it has none or the server cannot tell. */
    private static String queryTlsVersion(Statement statement, String query) {
        try (ResultSet tls = query.isEmpty() ? null : statement.executeQuery(query)) {
            return tls != null && tls.next() ? tls.getString(2) : "";
        } catch (SQLException e) {
            return "";
        }
    }

    /** Returns "failed", the kind of the cause, the SQL state, the vendor's code and the message. */
    private static String describeFailure(Throwable failure, String sqlState, int code) {
        String kind = "other";
        String message = failure instanceof SQLException ? String.valueOf(failure.getMessage()) : failure.toString();
        Throwable root = failure;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            root = cause;
            if (cause instanceof UnsupportedClassVersionError) {
                kind = "java";
            } else if (cause instanceof ConnectException || cause instanceof UnknownHostException
                    || cause instanceof NoRouteToHostException || cause instanceof SocketTimeoutException) {
                kind = "unreachable";
            } else if (cause instanceof CertificateException || cause instanceof CertPathBuilderException
                    || cause instanceof CertPathValidatorException) {
                kind = "certificate";
            }
        }
        // Connector/J continues its message with the times of its packets, and only the cause says what happened.
        message = message.split("\n\n")[0];
        if (root.getMessage() != null && !message.contains(root.getMessage())) {
            message += " (" + root.getMessage() + ")";
        }
        return joinFields("failed", kind, sqlState, Integer.toString(code), message);
    }

    private static String joinFields(String... parts) {
        StringBuilder line = new StringBuilder();
        for (String part : parts) {
            line.append(String.valueOf(part).replaceAll("\\s+", " ")).append('\t');
        }
        return line.toString();
    }
}
