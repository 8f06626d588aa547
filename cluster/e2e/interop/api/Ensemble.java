// What a client can learn of the ensemble, and who may change it.
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.data.Stat;

final class Ensemble {
    static void walk(Walk walk) throws Exception {
        ZooKeeper zk = walk.zk;
        Stat stat = new Stat();
        walk.check("configuration", () -> shape(zk.getConfig(false, stat)));
        walk.check("its ACL", () -> zk.getACL("/zookeeper/config", null).toString().replace("\n", "").replace("'", ""));
        walk.check("written by hand", () -> zk.setData("/zookeeper/config", Walk.NOTHING, -1));
        String first = new String(zk.getConfig(false, stat)).split("\n")[0];
        ZooKeeperAdmin stranger = admin(walk.servers[0]);
        walk.check("a stranger reconfigures", () -> shape(stranger.reconfigure(first, null, null, -1, null)));
        stranger.close();
        ZooKeeperAdmin root = admin(walk.servers[0]);
        root.addAuthInfo("digest", "super:test".getBytes());
        for (String joining : Arrays.asList("", "nonsense", "server.x=1", "server.9=127.0.0.1", "server.9=127.0.0.1:1:2:strange;3")) {
            walk.check("joining '" + joining + "'", () -> shape(root.reconfigure(joining, null, null, -1, null)));
        }
        for (String leaving : Arrays.asList("x", "99", "1,2,3")) {
            walk.check("leaving " + leaving, () -> shape(root.reconfigure((String) null, leaving, null, -1, null)));
        }
        walk.check("nothing to change", () -> shape(root.reconfigure((String) null, null, null, -1, null)));
        walk.check("joining and members", () -> shape(root.reconfigure(first, null, first, -1, null)));
        walk.check("from a version that is not", () -> shape(root.reconfigure(first, null, null, 12345, null)));
        walk.check("as it is", () -> shape(root.reconfigure(first, null, null, -1, null)));
        root.close();
    }

    /** A configuration without what differs from run to run. */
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
