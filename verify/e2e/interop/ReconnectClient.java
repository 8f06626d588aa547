// Keeps a session and its watches across a server failure. Prints the server port and all events.
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.concurrent.Semaphore;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

public final class ReconnectClient {
    private static final byte[] EMPTY = new byte[0];
    private static final Pattern SERVER = Pattern.compile("remoteserver:\\S*?:(\\d+) ");

    public static void main(String[] args) throws Exception {
        Semaphore connections = new Semaphore(0);
        ZooKeeper zk = new ZooKeeper(args[0], 20000, event -> {
            if (event.getType() != Watcher.Event.EventType.None) return;
            System.out.println("state " + event.getState());
            if (event.getState() == Watcher.Event.KeeperState.SyncConnected) connections.release();
        });
        connections.acquire();
        Watcher watcher = event -> {
            if (event.getType() != Watcher.Event.EventType.None) {
                System.out.println("event " + event.getType() + " " + event.getPath());
            }
        };
        zk.create("/kept", EMPTY, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        zk.create("/kept/mine", EMPTY, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        zk.getData("/kept", watcher, null);
        zk.getChildren("/kept", watcher);
        zk.exists("/absent", watcher);
        long session = zk.getSessionId();
        System.out.println("at " + port(zk));

        connections.acquire();
        System.out.println("same session " + (zk.getSessionId() == session));
        System.out.println("ephemeral exists " + (zk.exists("/kept/mine", false) != null));
        System.out.println("now at " + port(zk));
        new BufferedReader(new InputStreamReader(System.in)).readLine();
        zk.close();
        System.out.println("closed");
    }

    private static String port(ZooKeeper zk) {
        Matcher matcher = SERVER.matcher(zk.toString());
        return matcher.find() ? matcher.group(1) : "nowhere: " + zk;
    }
}
