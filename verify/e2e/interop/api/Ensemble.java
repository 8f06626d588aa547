// Checks getConfig and reconfigure, including authorization.
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.data.Stat;

final class Ensemble {
    static void runChecks(ApiSuite suite) throws Exception {
        ZooKeeper zk = suite.zk;
        Stat stat = new Stat();
        suite.check("configuration", () -> shape(zk.getConfig(false, stat)));
        suite.check("config ACL", () -> zk.getACL("/zookeeper/config", null).toString().replace("\n", "").replace("'", ""));
        suite.check("setData on the config znode", () -> zk.setData("/zookeeper/config", ApiSuite.EMPTY, -1));
        String first = new String(zk.getConfig(false, stat)).split("\n")[0];
        ZooKeeperAdmin anonymous = admin(suite.servers[0]);
        suite.check("anonymous reconfig", () -> shape(anonymous.reconfigure(first, null, null, -1, null)));
        anonymous.close();
        ZooKeeperAdmin root = admin(suite.servers[0]);
        root.addAuthInfo("digest", "super:test".getBytes());
        for (String joining : Arrays.asList("", "nonsense", "server.x=1", "server.9=127.0.0.1", "server.9=127.0.0.1:1:2:strange;3")) {
            suite.check("joining '" + joining + "'", () -> shape(root.reconfigure(joining, null, null, -1, null)));
        }
        for (String leaving : Arrays.asList("x", "99", "1,2,3")) {
            suite.check("leaving " + leaving, () -> shape(root.reconfigure((String) null, leaving, null, -1, null)));
        }
        suite.check("nothing to change", () -> shape(root.reconfigure((String) null, null, null, -1, null)));
        suite.check("joining and members", () -> shape(root.reconfigure(first, null, first, -1, null)));
        suite.check("wrong config version", () -> shape(root.reconfigure(first, null, null, 12345, null)));
        suite.check("unchanged membership", () -> shape(root.reconfigure(first, null, null, -1, null)));
        root.close();
    }

    /** Masks the version and ports, which vary between runs. */
    private static String shape(byte[] configuration) {
        return new String(configuration).replaceAll("version=.*", "version").replaceAll(":\\d{3,}", ":port").replace("\n", " ");
    }

    private static ZooKeeperAdmin admin(String server) throws Exception {
        CountDownLatch connected = new CountDownLatch(1);
        ZooKeeperAdmin client = new ZooKeeperAdmin(server, 10000, event -> {
            if (event.getState() == Watcher.Event.KeeperState.SyncConnected) connected.countDown();
        });
        connected.await();
        return client;
    }
}
