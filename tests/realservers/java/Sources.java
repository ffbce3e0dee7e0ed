import java.io.BufferedReader;
import java.io.File;
import java.io.InputStreamReader;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Paths;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import javax.sql.DataSource;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;

/**
 * Opens the MySQL datasources of a configuration with tomcat-jdbc, as the products do. Reads one command from each line of
 * standard input, with tabs between the fields, and responds with "ok ..." or "failed ...":
 *   open DRIVER-JAR DATASOURCES-FOLDER            opens every datasource
 *   run DRIVER-JAR DATASOURCES-FOLDER NAME SQL    runs a statement on the datasource NAME
 *   keep DRIVER-JAR DATASOURCES-FOLDER NAME TEXT  writes the text into the table `names` and reads it again
 * tomcat-jdbc must be in the class path. Each driver gets its own class loader. The pools stay open between commands.
 */
public class Sources {
    private static final Map<String, DataSource> pools = new HashMap<>();

    public static void main(String[] arguments) throws Exception {
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line; (line = lines.readLine()) != null;) {
            String answer;
            try {
                answer = "ok " + answer(line.split("\t"));
            } catch (Throwable error) {
                Throwable cause = error;
                while (cause.getCause() != null) cause = cause.getCause();
                answer = "failed " + error.getClass().getSimpleName() + ": " + cause.getMessage();
            }
            System.out.println(answer.replaceAll("\\s+", " "));
            System.out.flush();
        }
    }

    private static String answer(String[] words) throws Exception {
        Map<String, Map<String, String>> sources = read(new File(words[2]));
        if (words[0].equals("open")) {
            for (String name : sources.keySet())
                pool(words[1], name, sources.get(name)).getConnection().close();
            if (sources.isEmpty()) throw new IllegalStateException("no data source names MySQL");
            return sources.size() + " data sources";
        }
        try (Connection connection = pool(words[1], words[3], sources.get(words[3])).getConnection()) {
            if (words[0].equals("run")) {
                try (Statement statement = connection.createStatement()) {
                    statement.execute(words[4]);
                }
                connection.commit();
                return "done";
            }
            try (PreparedStatement write = connection.prepareStatement("INSERT INTO names VALUES (?)")) {
                write.setString(1, words[4]);
                write.execute();
            }
            connection.commit();
            try (PreparedStatement read = connection.prepareStatement("SELECT name FROM names WHERE name = ?")) {
                read.setString(1, words[4]);
                ResultSet found = read.executeQuery();
                if (!found.next() || !found.getString(1).equals(words[4]))
                    throw new IllegalStateException("the text came back changed");
            }
            return "kept";
        }
    }

    /** Returns the settings of all MySQL datasources in the folder, by datasource name. */
    private static Map<String, Map<String, String>> read(File folder) throws Exception {
        Map<String, Map<String, String>> sources = new LinkedHashMap<>();
        for (File file : folder.listFiles((where, name) -> name.endsWith("-datasources.xml"))) {
            Document document = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file);
            NodeList elements = document.getElementsByTagName("datasource");
            for (int i = 0; i < elements.getLength(); ++i) {
                Element source = (Element) elements.item(i);
                Map<String, String> settings = new HashMap<>();
                Element configuration = (Element) source.getElementsByTagName("configuration").item(0);
                for (Node node = configuration.getFirstChild(); node != null; node = node.getNextSibling())
                    settings.put(node.getNodeName(), node.getTextContent().trim());
                if (settings.getOrDefault("url", "").startsWith("jdbc:mysql:"))
                    sources.put(source.getElementsByTagName("name").item(0).getTextContent().trim(), settings);
            }
        }
        return sources;
    }

    private static DataSource pool(String jar, String name, Map<String, String> settings) throws Exception {
        String key = jar + name + settings;
        if (!pools.containsKey(key)) pools.put(key, open(jar, settings));
        return pools.get(key);
    }

    /** Creates a pool in a new class loader, because tomcat-jdbc loads the driver with the pool's own class loader. */
    private static DataSource open(String jar, Map<String, String> settings) throws Exception {
        String[] places = System.getProperty("java.class.path").split(File.pathSeparator);
        URL[] urls = new URL[places.length + 1];
        urls[0] = Paths.get(jar).toUri().toURL();
        for (int i = 0; i < places.length; ++i) urls[i + 1] = Paths.get(places[i]).toUri().toURL();
        URLClassLoader loader = new URLClassLoader(urls, ClassLoader.getSystemClassLoader().getParent());
        Thread.currentThread().setContextClassLoader(loader);
        Class<?> kind = loader.loadClass("org.apache.tomcat.jdbc.pool.DataSource");
        DataSource pool = (DataSource) kind.getConstructor().newInstance();
        for (Map.Entry<String, String> setting : settings.entrySet()) {
            String name = "set" + Character.toUpperCase(setting.getKey().charAt(0)) + setting.getKey().substring(1);
            for (java.lang.reflect.Method method : kind.getMethods()) {
                if (!method.getName().equals(name) || method.getParameterCount() != 1) continue;
                Class<?> type = method.getParameterTypes()[0];
                String value = setting.getValue();
                method.invoke(pool, type == int.class ? (Object) Integer.valueOf(value)
                        : type == long.class ? (Object) Long.valueOf(value)
                        : type == boolean.class || type == Boolean.class ? (Object) Boolean.valueOf(value) : value);
                break;
            }
        }
        kind.getMethod("setInitialSize", int.class).invoke(pool, 0);
        return pool;
    }
}
