package standin;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import javax.servlet.ServletException;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.osgi.framework.BundleContext;
import org.wso2.carbon.analytics.dataservice.core.AnalyticsDataService;
import org.wso2.carbon.analytics.dataservice.core.AnalyticsDataServiceUtils;
import org.wso2.carbon.analytics.datasource.commons.Record;
import org.wso2.carbon.analytics.datasource.commons.exception.AnalyticsTableNotAvailableException;
import org.wso2.carbon.user.core.service.RealmService;

/**
 * A stand-in for analytics.war, with the two requests of resources/facts/clients.md, "REST API". The server's own Tomcat, keystore,
 * user store, event store and index are behind it.
 */
class RestApi extends ValveBase {
    private static final String TABLES = "GET /analytics/tables/";
    private static final String SEARCH_COUNT = "POST /analytics/search_count";
    private static final int TENANT = Tenant.SUPER_TENANT;

    private final BundleContext context;
    private final Gson gson = new Gson();

    RestApi(BundleContext context) {
        this.context = context;
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        String call = request.getMethod() + " " + request.getRequestURI();
        if (!request.isSecure() || !(call.startsWith(TABLES) || call.equals(SEARCH_COUNT))) {
            getNext().invoke(request, response);
            return;
        }
        Object result;
        try {
            result = Tenant.callAs(TENANT, () -> execute(call, request));
        } catch (RuntimeException exception) {
            Throwable cause = exception.getCause() == null ? exception : exception.getCause();
            Map<String, Object> failure = new LinkedHashMap<>();
            failure.put("status", "failed");
            failure.put("message", cause.getMessage());
            response.setStatus(cause instanceof AnalyticsTableNotAvailableException ? 404 : 500);
            result = failure;
        }
        response.setContentType("application/json");
        response.getOutputStream().write(gson.toJson(result).getBytes(StandardCharsets.UTF_8));
    }

    private Object execute(String call, Request request) throws Exception {
        byte[] credentials = Base64.getDecoder().decode(request.getHeader("Authorization").substring("Basic ".length()));
        String[] userAndPassword = new String(credentials, StandardCharsets.UTF_8).split(":", 2);
        if (!Activator.service(context, RealmService.class).getTenantUserRealm(TENANT).getUserStoreManager()
                .authenticate(userAndPassword[0], userAndPassword[1])) {
            throw new SecurityException("Access denied");
        }
        AnalyticsDataService data = Activator.service(context, AnalyticsDataService.class);
        if (call.equals(SEARCH_COUNT)) {
            JsonObject search = gson.fromJson(request.getReader(), JsonObject.class);
            return data.searchCount(TENANT, search.get("tableName").getAsString(), search.get("query").getAsString());
        }
        String table = call.substring(TABLES.length());
        return AnalyticsDataServiceUtils.listRecords(data, data.get(TENANT, table, 1, null, Long.MIN_VALUE, Long.MAX_VALUE, 0, -1))
            .stream().map(RestApi::fieldsOf).toArray();
    }

    private static Map<String, Object> fieldsOf(Record record) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("id", record.getId());
        fields.put("tableName", record.getTableName());
        fields.put("timestamp", record.getTimestamp());
        fields.put("values", record.getValues());
        return fields;
    }
}
