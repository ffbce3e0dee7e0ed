import java.io.File;
import java.nio.file.Files;
import org.tmatesoft.svn.core.SVNDepth;
import org.tmatesoft.svn.core.SVNNodeKind;
import org.tmatesoft.svn.core.SVNURL;
import org.tmatesoft.svn.core.auth.BasicAuthenticationManager;
import org.tmatesoft.svn.core.internal.io.dav.DAVRepositoryFactory;
import org.tmatesoft.svn.core.internal.io.svn.SVNRepositoryFactoryImpl;
import org.tmatesoft.svn.core.wc.SVNClientManager;
import org.tmatesoft.svn.core.wc.SVNRevision;
import org.tmatesoft.svn.core.wc.SVNWCUtil;

/**
 * Uses SVNKit as two nodes do at their first start. The committing node creates the super tenant's folder if it is missing
 * and commits a new file, which the other node must then receive. Usage: Synchronize URL USER PASSWORD FOLDER
 */
public class Synchronize {
    public static void main(String[] arguments) {
        try {
            DAVRepositoryFactory.setup();
            SVNRepositoryFactoryImpl.setup();
            SVNClientManager client = SVNClientManager.newInstance(SVNWCUtil.createDefaultOptions(true),
                    new BasicAuthenticationManager(arguments[1], arguments[2]));
            SVNURL url = SVNURL.parseURIEncoded(arguments[0]).appendPath("-1234", false);
            if (client.createRepository(url, false).checkPath("", -1) == SVNNodeKind.NONE)
                client.getCommitClient().doMkDir(new SVNURL[] {url}, "first start", null, true);
            File committer = new File(arguments[3], "committer");
            File other = new File(arguments[3], "other");
            checkOut(client, url, committer);
            File artifact = new File(committer, "artifact-" + System.nanoTime() + ".xml");
            Files.write(artifact.toPath(), new byte[] {'x'});
            client.getWCClient().doAdd(artifact, false, false, false, SVNDepth.INFINITY, false, false);
            client.getCommitClient().doCommit(new File[] {committer}, false, "artifacts", null, null, false, false,
                    SVNDepth.INFINITY);
            checkOut(client, url, other);
            if (!new File(other, artifact.getName()).exists())
                throw new IllegalStateException("the other node did not get the file");
            Settings.end(null);
        } catch (Throwable error) {
            Settings.end(error);
        }
    }

    private static void checkOut(SVNClientManager client, SVNURL url, File folder) throws Exception {
        client.getUpdateClient().doCheckout(url, folder, SVNRevision.HEAD, SVNRevision.HEAD, SVNDepth.INFINITY, true);
    }
}
