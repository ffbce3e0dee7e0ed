import java.net.URI;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.hdfs.DistributedFileSystem;
import org.apache.hadoop.hdfs.protocol.HdfsConstants.SafeModeAction;

/**
 * Changes HDFS as its superuser. Usage:
 *   Admin URL give USER      creates /_data and makes USER its owner
 *   Admin URL take           deletes /_data
 *   Admin URL enter|leave    enters or leaves the safe mode
 */
public class Admin {
    public static void main(String[] arguments) {
        try {
            DistributedFileSystem files =
                    (DistributedFileSystem) FileSystem.get(new URI(arguments[0]), new Configuration());
            if (arguments[1].equals("give")) {
                files.mkdirs(new Path("/_data"));
                files.setOwner(new Path("/_data"), arguments[2], null);
            } else if (arguments[1].equals("take")) {
                files.delete(new Path("/_data"), true);
            } else {
                files.setSafeMode(SafeModeAction.valueOf("SAFEMODE_" + arguments[1].toUpperCase()));
            }
            Settings.end(null);
        } catch (Throwable error) {
            Settings.end(error);
        }
    }
}
