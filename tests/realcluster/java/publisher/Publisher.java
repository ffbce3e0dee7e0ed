import java.util.Scanner;
import org.wso2.carbon.databridge.agent.AgentHolder;
import org.wso2.carbon.databridge.agent.DataPublisher;

/**
 * Sends events with WSO2's publisher library. Usage: Publisher AGENT_CONFIG Thrift|Binary URL
 *
 * The environment variable ADMIN_PASSWORD has the password of the user admin.
 *
 * Each line of the standard input has the name of a batch and a count, and sends that many numbered events. The library sends
 * in the background, so close the standard input only after the events have arrived.
 */
public class Publisher {
    public static void main(String[] arguments) throws Exception {
        AgentHolder.setConfigPath(arguments[0]);
        DataPublisher publisher = new DataPublisher(arguments[1], arguments[2], null, "admin", System.getenv("ADMIN_PASSWORD"));
        Scanner input = new Scanner(System.in);
        while (input.hasNext()) {
            String batch = input.next();
            int count = input.nextInt();
            for (int number = 1; number <= count; number++) {
                publisher.publish("orders:1.0.0", null, null, new Object[] {batch, number});
            }
        }
        System.exit(0);
    }
}
