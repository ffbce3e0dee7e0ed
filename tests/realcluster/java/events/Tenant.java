package standin;

import java.util.concurrent.Callable;
import org.wso2.carbon.context.PrivilegedCarbonContext;

class Tenant {
    static final int SUPER_TENANT = -1234;

    /** Runs the action on behalf of a tenant. The services of the server read the tenant from the current thread. */
    static <T> T callAs(int tenant, Callable<T> action) {
        PrivilegedCarbonContext.startTenantFlow();
        try {
            PrivilegedCarbonContext.getThreadLocalCarbonContext().setTenantId(tenant, true);
            return action.call();
        } catch (Exception exception) {
            throw exception instanceof RuntimeException ? (RuntimeException) exception : new IllegalStateException(exception);
        } finally {
            PrivilegedCarbonContext.endTenantFlow();
        }
    }
}
