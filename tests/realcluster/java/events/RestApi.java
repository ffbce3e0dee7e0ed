package standin;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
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
 * A stand-in for analytics.war, with the requests of resources/facts/clients.md, "REST API". The server's own Tomcat, keystore,
 * user store, event store and index are behind it.
 */
class RestApi extends ValveBase {
    private static final String ROOT = "/analytics/";
    private static final int TENANT = Tenant.SUPER_TENANT;

    private final BundleContext context;
    private final Gson gson = new Gson();

    RestApi(BundleContext context) {
        this.context = context;
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        if (!request.isSecure() || !request.getRequestURI().startsWith(ROOT)) {
            getNext().invoke(request, response);
            return;
        }
        Object result;
        try {
            result = Tenant.callAs(TENANT, () -> execute(request));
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

    private Object execute(Request request) throws Exception {
        byte[] credentials = Base64.getDecoder().decode(request.getHeader("Authorization").substring("Basic ".length()));
        String[] userAndPassword = new String(credentials, StandardCharsets.UTF_8).split(":", 2);
        if (!Activator.service(context, RealmService.class).getTenantUserRealm(TENANT).getUserStoreManager()
                .authenticate(userAndPassword[0], userAndPassword[1])) {
            throw new SecurityException("User is not authenticated!");
        }
        AnalyticsDataService data = Activator.service(context, AnalyticsDataService.class);
        String[] path = request.getRequestURI().substring(ROOT.length()).split("/");
        if (path[0].equals("search_count")) {
            JsonObject search = gson.fromJson(request.getReader(), JsonObject.class);
            return data.searchCount(TENANT, search.get("tableName").getAsString(), search.get("query").getAsString());
        }
        if (path[0].equals("recordstore")) {
            return data.getRecordStoreNameByTable(TENANT, request.getParameter("table"));
        }
        if (path.length == 1) {
            return data.listTables(TENANT);
        }
        if (request.getMethod().equals("POST")) {
            data.reIndex(TENANT, path[1], Long.parseLong(request.getParameter("from")), Long.parseLong(request.getParameter("to")));
            return Collections.singletonMap("status", "success");
        }
        return path.length == 3 ? schemaOf(data, path[1]) : recordsOf(data, path, request.getParameter("columns"));
    }

    private static Object schemaOf(AnalyticsDataService data, String table) throws Exception {
        Map<String, Object> columns = new LinkedHashMap<>();
        data.getTableSchema(TENANT, table).getColumns()
            .forEach((name, column) -> columns.put(name, Collections.singletonMap("isIndex", column.isIndexed())));
        return Collections.singletonMap("columns", columns);
    }

    /** The path is tables/TABLE, or tables/TABLE/FROM/TO/SKIPPED/COUNT. */
    private static Object recordsOf(AnalyticsDataService data, String[] path, String columns) throws Exception {
        long[] range = path.length == 2 ? new long[] {Long.MIN_VALUE, Long.MAX_VALUE, 0, -1}
                                        : Arrays.stream(path).skip(2).mapToLong(Long::parseLong).toArray();
        List<String> names = columns == null ? null : Arrays.asList(columns.split(","));
        return AnalyticsDataServiceUtils.listRecords(data, data.get(TENANT, path[1], 1, names, range[0], range[1], (int) range[2], (int) range[3]))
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
