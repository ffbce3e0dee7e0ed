import java.net.URI;
import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;

/** Writes a file below /_data with the HDFS datasource, and reads it back. Usage: Files DATASOURCES-FOLDER */
public class Files {
    public static void main(String[] arguments) {
        try {
            Configuration configuration = new Configuration();
            for (Map.Entry<String, String> one : Settings.of(arguments[0], "HDFS").entrySet())
                configuration.set(one.getKey(), one.getValue());
            configuration.setInt("ipc.client.connect.max.retries", 1);
            configuration.setInt("dfs.client.block.write.retries", 1);
            FileSystem files = FileSystem.get(new URI(configuration.get("fs.default.name")), configuration);
            Path folder = new Path("/_data/index/" + System.nanoTime());
            files.mkdirs(folder);
            try (FSDataOutputStream out = files.create(new Path(folder, "segment"))) {
                out.write(new byte[100000]);
                out.hsync();
            }
            try (FSDataInputStream in = files.open(new Path(folder, "segment"))) {
                in.readFully(50000, new byte[50000]);
            }
            files.delete(folder, true);
            Settings.end(null);
        } catch (Throwable error) {
            Settings.end(error);
        }
    }
}
