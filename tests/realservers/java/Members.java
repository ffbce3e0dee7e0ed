import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;

/**
 * Starts a member for each axis2.xml, with the settings of its <clustering> element, and waits until all have joined.
 * Usage: Members AXIS2-XML...
 */
public class Members {
    public static void main(String[] files) {
        try {
            List<HazelcastInstance> members = new ArrayList<>();
            for (String file : files) members.add(start(file));
            for (int tries = 0; tries < 100; ++tries) {
                if (members.stream().allMatch(one -> one.getCluster().getMembers().size() == files.length)) {
                    Settings.end(null);
                }
                Thread.sleep(200);
            }
            throw new IllegalStateException("a member sees " + members.get(0).getCluster().getMembers().size()
                    + " of " + files.length);
        } catch (Throwable error) {
            Settings.end(error);
        }
    }

    private static HazelcastInstance start(String file) throws Exception {
        Document document = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new File(file));
        XPath path = XPathFactory.newInstance().newXPath();
        String clustering = "//clustering[@enable='true']";
        String parameter = clustering + "/parameter[@name='%s']";
        String address = path.evaluate(String.format(parameter, "localMemberHost"), document).trim();
        int port = Integer.parseInt(path.evaluate(String.format(parameter, "localMemberPort"), document).trim());
        Config config = new Config();
        config.setProperty("hazelcast.logging.type", "none");
        config.setProperty("hazelcast.phone.home.enabled", "false");
        config.setProperty("hazelcast.socket.bind.any", "false"); // Each member must listen only on the address of its node.
        config.getGroupConfig().setName(path.evaluate(String.format(parameter, "domain"), document).trim());
        config.getNetworkConfig().setPort(port).setPortAutoIncrement(false).setPublicAddress(address);
        config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface(address);
        JoinConfig join = config.getNetworkConfig().getJoin();
        join.getMulticastConfig().setEnabled(false);
        join.getTcpIpConfig().setEnabled(true);
        NodeList members = (NodeList) path.evaluate(clustering + "/members/member", document, XPathConstants.NODESET);
        for (int i = 0; i < members.getLength(); ++i)
            join.getTcpIpConfig().addMember(path.evaluate("hostName", members.item(i)).trim() + ":"
                    + path.evaluate("port", members.item(i)).trim());
        return Hazelcast.newHazelcastInstance(config);
    }
}
