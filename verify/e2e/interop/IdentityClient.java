// Connects as a SASL user (from the JAAS configuration), an anonymous client and the superuser.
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
        if (!connect(args[0], true, KeeperState.SaslAuthenticated, KeeperState.AuthFailed)) {
            System.out.println("refused");
            return;
        }
        ZooKeeper authenticated = lastClient;
        authenticated.create(PATH, "mine".getBytes(), Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        System.out.println("acl " + authenticated.getACL(PATH, null).get(0).getId().toString().trim());
        System.out.println("read " + new String(authenticated.getData(PATH, false, null)));

        connect(args[0], false, KeeperState.SyncConnected, KeeperState.AuthFailed);
        ZooKeeper anonymous = lastClient;
        try {
            anonymous.getData(PATH, false, null);
        } catch (KeeperException.NoAuthException failure) {
            System.out.println("anonymous " + failure.code());
        }
        anonymous.addAuthInfo("digest", "super:test".getBytes());
        System.out.println("super " + new String(anonymous.getData(PATH, false, null)));
        anonymous.delete(PATH, -1);
        anonymous.close();
        authenticated.close();
        System.out.println("closed");
    }

    private static ZooKeeper lastClient;

    /** Sets `lastClient` and returns whether it reaches `wanted` before `failureState`. */
    private static boolean connect(String server, boolean sasl, KeeperState wanted, KeeperState failureState) throws Exception {
        BlockingQueue<KeeperState> states = new LinkedBlockingQueue<>();
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, String.valueOf(sasl));
        lastClient = new ZooKeeper(server, 10000, event -> states.add(event.getState()), config);
        for (;;) {
            KeeperState state = states.take();
            if (state == wanted) return true;
            if (state == failureState) return false;
        }
    }
}
