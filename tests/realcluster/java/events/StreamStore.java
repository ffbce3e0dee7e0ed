package standin;

import java.util.Collection;
import org.wso2.carbon.databridge.commons.StreamDefinition;
import org.wso2.carbon.databridge.core.definitionstore.AbstractStreamDefinitionStore;
import org.wso2.carbon.event.stream.core.EventStreamService;

/** A read-only stand-in for the OSGi bundle databridge.streamdefn.filesystem. It gives the data bridge the deployed streams. */
class StreamStore extends AbstractStreamDefinitionStore {
    private final EventStreamService streams;

    StreamStore(EventStreamService streams) {
        this.streams = streams;
    }

    public StreamDefinition getStreamDefinitionFromStore(String name, String version, int tenant) {
        return getStreamDefinitionFromStore(name + ":" + version, tenant);
    }

    public StreamDefinition getStreamDefinitionFromStore(String id, int tenant) {
        return Tenant.callAs(tenant, () -> streams.getStreamDefinition(id));
    }

    public Collection<StreamDefinition> getAllStreamDefinitionsFromStore(int tenant) {
        return Tenant.callAs(tenant, streams::getAllStreamDefinitions);
    }

    public void saveStreamDefinitionToStore(StreamDefinition stream, int tenant) {
        throw new UnsupportedOperationException("Deploy the stream as a file");
    }

    public boolean removeStreamDefinition(String name, String version, int tenant) {
        return false;
    }
}
