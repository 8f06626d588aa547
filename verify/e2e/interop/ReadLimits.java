import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** Reads the value and the children of each path with Apache's client, and prints whether it could. */
public class ReadLimits {
    public static void main(String[] args) throws Exception {
        for (int index = 1; index < args.length; index++) {
            ZooKeeper client = new ZooKeeper(args[0], 30_000, event -> {});
            try {
                client.getData(args[index], false, null);
                client.getChildren(args[index], false, new Stat());
                System.out.println(args[index] + " read");
            } catch (KeeperException failure) {
                System.out.println(args[index] + " " + failure.code());
            }
        }
        // Closing a client would wait for its reconnect.
        System.exit(0);
    }
}
