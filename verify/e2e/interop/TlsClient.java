// Authenticates over TLS with a client certificate (x509 scheme).
import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

public final class TlsClient {
    public static void main(String[] args) throws Exception {
        CountDownLatch connected = new CountDownLatch(1);
        ZooKeeper zk = new ZooKeeper(args[0], 10000, event -> {
            if (event.getState() == KeeperState.SyncConnected) connected.countDown();
        });
        connected.await();
        zk.create("/tls-java", "secret".getBytes(), Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        System.out.println("acl " + zk.getACL("/tls-java", null).get(0).getId().toString().trim());
        System.out.println("read " + new String(zk.getData("/tls-java", false, null)));
        zk.close();
        System.out.println("closed");
    }
}
