// Who a client may be: SASL from the JAAS configuration, the super user, and a stranger.
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;

public final class IdentityClient {
    private static final String PATH = "/identity-java";

    public static void main(String[] args) throws Exception {
        if (!until(args[0], true, KeeperState.SaslAuthenticated, KeeperState.AuthFailed)) {
            System.out.println("refused");
            return;
        }
        ZooKeeper known = open;
        known.create(PATH, "mine".getBytes(), Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        System.out.println("acl " + known.getACL(PATH, null).get(0).getId().toString().trim());
        System.out.println("read " + new String(known.getData(PATH, false, null)));

        until(args[0], false, KeeperState.SyncConnected, KeeperState.AuthFailed);
        ZooKeeper stranger = open;
        try {
            stranger.getData(PATH, false, null);
        } catch (KeeperException.NoAuthException failure) {
            System.out.println("stranger " + failure.code());
        }
        stranger.addAuthInfo("digest", "super:test".getBytes());
        System.out.println("super " + new String(stranger.getData(PATH, false, null)));
        stranger.delete(PATH, -1);
        stranger.close();
        known.close();
        System.out.println("closed");
    }

    private static ZooKeeper open;

    /** Connects, and waits for one of two states: true for the first. */
    private static boolean until(String server, boolean sasl, KeeperState wanted, KeeperState feared) throws Exception {
        BlockingQueue<KeeperState> states = new LinkedBlockingQueue<>();
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, String.valueOf(sasl));
        open = new ZooKeeper(server, 10000, event -> states.add(event.getState()), config);
        for (;;) {
            KeeperState state = states.take();
            if (state == wanted) return true;
            if (state == feared) return false;
        }
    }
}
