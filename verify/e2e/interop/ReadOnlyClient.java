// Reads in read-only mode without quorum, and writes once quorum is restored.
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

public final class ReadOnlyClient {
    private static final BlockingQueue<KeeperState> STATES = new LinkedBlockingQueue<>();

    public static void main(String[] args) throws Exception {
        ZooKeeper zk = new ZooKeeper(args[0], 40000, event -> STATES.add(event.getState()), true);
        waitForState(KeeperState.SyncConnected);
        long session = zk.getSessionId();
        zk.create("/read-only-java", "kept".getBytes(), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        System.out.println("connected");
        waitForState(KeeperState.ConnectedReadOnly);
        System.out.println("reading " + new String(zk.getData("/read-only-java", false, null)));
        try {
            zk.setData("/read-only-java", new byte[0], -1);
        } catch (KeeperException.NotReadOnlyException failure) {
            System.out.println("refused " + failure.code());
        }
        waitForState(KeeperState.SyncConnected);
        System.out.println("writing " + zk.setData("/read-only-java", new byte[0], -1).getVersion());
        System.out.println("same session " + (session == zk.getSessionId()));
        zk.close();
    }

    private static void waitForState(KeeperState wanted) throws InterruptedException {
        while (STATES.take() != wanted) continue;
    }
}
