package standin;

import com.google.gson.Gson;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Collections;
import java.util.Objects;
import org.osgi.framework.BundleContext;
import org.wso2.carbon.analytics.dataservice.core.AnalyticsDataService;
import org.wso2.carbon.analytics.dataservice.core.AnalyticsDataServiceUtils;
import org.wso2.carbon.analytics.datasource.commons.Record;
import org.wso2.carbon.analytics.spark.core.AnalyticsProcessorService;

/**
 * A stand-in for the REST API and the Spark console. It calls the same services as they do, but opens no port.
 *
 * A file /tmp/requests/NAME.request contains a JSON array: ["records", TABLE], ["search", TABLE, QUERY] or ["sql", QUERY...].
 * The response appears as NAME.response, and contains a JSON object with either "result" or "error".
 */
class RequestServer implements Runnable {
    private static final File FOLDER = new File("/tmp/requests");
    private static final int TENANT = Tenant.SUPER_TENANT;

    private final BundleContext context;

    RequestServer(BundleContext context) {
        this.context = context;
    }

    public void run() {
        try {
            for (;;) {
                Thread.sleep(200);
                File[] files = FOLDER.listFiles((folder, name) -> name.endsWith(".request"));
                for (File file : files == null ? new File[0] : files) {
                    String request = new String(Files.readAllBytes(file.toPath()), StandardCharsets.UTF_8);
                    Files.delete(file.toPath());
                    new Thread(() -> respond(request, file.getPath().replace(".request", ""))).start();
                }
            }
        } catch (IOException | InterruptedException exception) {
            throw new IllegalStateException(exception);
        }
    }

    private void respond(String request, String basePath) {
        Gson gson = new Gson();
        String response;
        try {
            Object result = Tenant.callAs(TENANT, () -> execute(gson.fromJson(request, String[].class)));
            response = gson.toJson(Collections.singletonMap("result", result));
        } catch (Throwable error) {
            StringWriter trace = new StringWriter();
            error.printStackTrace(new PrintWriter(trace));
            response = gson.toJson(Collections.singletonMap("error", trace.toString()));
        }
        try {
            Path partial = Files.write(Paths.get(basePath + ".part"), response.getBytes(StandardCharsets.UTF_8));
            Files.move(partial, Paths.get(basePath + ".response"));
        } catch (IOException exception) {
            throw new UncheckedIOException(exception);
        }
    }

    private Object execute(String[] request) throws Exception {
        switch (request[0]) {
        case "records":
            AnalyticsDataService data = service(AnalyticsDataService.class);
            return AnalyticsDataServiceUtils.listRecords(data, data.get(TENANT, request[1], 1, null, Long.MIN_VALUE, Long.MAX_VALUE, 0, -1))
                .stream().map(Record::getValues).toArray();
        case "search":
            return service(AnalyticsDataService.class).searchCount(TENANT, request[1], request[2]);
        case "sql":
            Object lastRows = null;
            for (int index = 1; index < request.length; index++) {
                lastRows = service(AnalyticsProcessorService.class).executeQuery(TENANT, request[index]).getRows();
            }
            return lastRows;
        default:
            throw new IllegalArgumentException("Unknown request: " + request[0]);
        }
    }

    private <T> T service(Class<T> type) {
        return context.getService(Objects.requireNonNull(context.getServiceReference(type), "The server has no " + type.getSimpleName()));
    }
}
