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
import org.osgi.framework.BundleContext;
import org.wso2.carbon.analytics.spark.core.AnalyticsProcessorService;

/**
 * A stand-in for the Spark console. It calls the same service as the console, but opens no port.
 *
 * A file /tmp/requests/NAME.request contains a JSON array of queries. The result is the rows of the last one.
 * The response appears as NAME.response, and contains a JSON object with either "result" or "error".
 */
class SparkConsole implements Runnable {
    private static final File FOLDER = new File("/tmp/requests");
    private static final int TENANT = Tenant.SUPER_TENANT;

    private final BundleContext context;

    SparkConsole(BundleContext context) {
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

    private Object execute(String[] queries) throws Exception {
        Object lastRows = null;
        for (String query : queries) {
            lastRows = Activator.service(context, AnalyticsProcessorService.class).executeQuery(TENANT, query).getRows();
        }
        return lastRows;
    }
}
