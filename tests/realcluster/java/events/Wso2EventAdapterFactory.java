package standin;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.wso2.carbon.databridge.commons.Credentials;
import org.wso2.carbon.databridge.commons.Event;
import org.wso2.carbon.databridge.commons.StreamDefinition;
import org.wso2.carbon.databridge.core.AgentCallback;
import org.wso2.carbon.event.input.adapter.core.*;

/**
 * A stand-in for the OSGi bundle event.input.adapter.wso2event. It passes each event from the data bridge to the event receiver
 * of its stream. Unlike the product's adapter, it has no queue.
 */
class Wso2EventAdapterFactory extends InputEventAdapterFactory implements AgentCallback {
    private final Map<String, InputEventAdapterListener> receiversByStream = new ConcurrentHashMap<>();

    public void receive(List<Event> events, Credentials sender) {
        Tenant.callAs(sender.getTenantId(), () -> {
            for (Event event : events) {
                InputEventAdapterListener receiver = receiversByStream.get(event.getStreamId());
                if (receiver != null) {
                    receiver.onEvent(event);
                }
            }
            return null;
        });
    }

    public InputEventAdapter createEventAdapter(InputEventAdapterConfiguration settings, Map<String, String> globalSettings) {
        return new InputEventAdapter() {
            private InputEventAdapterListener receiver;

            public void init(InputEventAdapterListener listener) { receiver = listener; }
            public void connect() { receiversByStream.put(settings.getInputStreamIdOfWso2eventMessageFormat(), receiver); }
            public void disconnect() { receiversByStream.values().remove(receiver); }
            public boolean isEventDuplicatedInCluster() { return false; }
            public boolean isPolling() { return false; }
            public void testConnect() { }
            public void destroy() { }
        };
    }

    public String getType() { return "wso2event"; }
    public List<String> getSupportedMessageFormats() { return Collections.singletonList(getType()); }
    public List<Property> getPropertyList() { return Collections.emptyList(); }
    public String getUsageTips() { return null; }
    public void definedStream(StreamDefinition stream, int tenant) { }
    public void removeStream(StreamDefinition stream, int tenant) { }
}
