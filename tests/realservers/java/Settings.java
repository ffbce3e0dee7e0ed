import java.io.File;
import java.util.LinkedHashMap;
import java.util.Map;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/** Functions that the client programs share. */
public class Settings {
    /** Returns the properties of the datasource of that type in analytics-datasources.xml. Throws if there are none. */
    static Map<String, String> of(String datasources, String type) throws Exception {
        File file = new File(datasources, "analytics-datasources.xml");
        NodeList definitions = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file)
                .getElementsByTagName("definition");
        Map<String, String> settings = new LinkedHashMap<>();
        for (int i = 0; i < definitions.getLength(); ++i) {
            Element definition = (Element) definitions.item(i);
            NodeList properties = definition.getElementsByTagName("property");
            for (int j = 0; definition.getAttribute("type").equals(type) && j < properties.getLength(); ++j) {
                Element property = (Element) properties.item(j);
                settings.put(property.getElementsByTagName("name").item(0).getTextContent().trim(),
                        property.getElementsByTagName("value").item(0).getTextContent().trim());
            }
        }
        if (settings.isEmpty()) throw new IllegalStateException("no data source of type " + type);
        return settings;
    }

    /** Prints "ok" if the error is null, and otherwise "failed" with its cause. Exits even if client threads still run. */
    static void end(Throwable error) {
        Throwable cause = error;
        while (cause != null && cause.getCause() != null) cause = cause.getCause();
        System.out.println(error == null ? "ok" : "failed " + cause.toString().replaceAll("\\s+", " "));
        System.out.flush();
        Runtime.getRuntime().halt(error == null ? 0 : 1);
    }
}
