// Entry point and shared helpers of the Java API checks. Prints one `label => response` line per check.
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

final class ApiSuite {
    static final byte[] EMPTY = new byte[0];
    static final int TIMEOUT_S = 20;
    private static final long TTL_MASK = 0xffffffffffL;

    /** Addresses of every member. */
    final String[] servers;
    final ZooKeeper zk;
    final ZooKeeper other;
    private final List<String> events = Collections.synchronizedList(new ArrayList<>());
    private String part = "";

    ApiSuite(String[] servers) throws Exception {
        this.servers = servers;
        this.zk = connect(servers[0]);
        this.other = connect(servers[1]);
    }

    interface Attempt {
        Object run() throws Exception;
    }

    interface Part {
        void runChecks(ApiSuite suite) throws Exception;
    }

    /** Runs one section and prints the exception that aborted it, if any. */
    private void part(String name, Part section) throws Exception {
        part = name;
        check("completed", () -> {
            section.runChecks(this);
            return true;
        });
        events.clear();
    }

    /** Creates a persistent parent znode for a group of checks. */
    String folder(String path) throws Exception {
        return create(path, CreateMode.PERSISTENT);
    }

    String create(String path, CreateMode mode) throws Exception {
        return zk.create(path, EMPTY, Ids.OPEN_ACL_UNSAFE, mode);
    }

    /** Prints the returned value or the error code. */
    void check(String label, Attempt attempt) throws InterruptedException {
        System.out.println(part + ", " + label + " => " + outcome(attempt));
    }

    static String outcome(Attempt attempt) throws InterruptedException {
        try {
            return text(attempt.run());
        } catch (KeeperException failure) {
            String path = failure.getPath() == null ? "" : " " + failure.getPath();
            return failure.code() + path;
        } catch (InterruptedException interruption) {
            throw interruption;
        } catch (Exception failure) {
            return failure.getClass().getSimpleName();
        }
    }

    private static String text(Object value) {
        if (value instanceof byte[]) return '"' + new String((byte[]) value, StandardCharsets.UTF_8) + '"';
        return String.valueOf(value);
    }

    /** Formats a Stat. Zxids and times vary between runs, so only their relationships are printed. */
    String stat(Stat stat) {
        if (stat == null) return "no stat";
        return "v" + stat.getVersion() + " cv" + stat.getCversion() + " av" + stat.getAversion()
            + " " + stat.getDataLength() + " bytes " + stat.getNumChildren() + " children"
            + " owner " + owner(stat.getEphemeralOwner())
            + (stat.getMzxid() == stat.getCzxid() ? "" : " set")
            + (stat.getPzxid() == stat.getCzxid() ? "" : " children changed")
            + (stat.getMtime() >= stat.getCtime() ? "" : " modified before its creation")
            + (stat.getCtime() >= 0 ? "" : " without a time");
    }

    private String owner(long owner) {
        if (owner == 0) return "nobody";
        if (owner == zk.getSessionId()) return "me";
        if (owner == other.getSessionId()) return "the other";
        if (owner == Long.MIN_VALUE) return "container";
        if (owner >>> 56 == 0xff) return "ttl " + (owner & TTL_MASK);
        return "somebody";
    }

    /** Returns a watcher that records events under this name. */
    Watcher watcher(String name) {
        return event -> {
            if (event.getType() != Watcher.Event.EventType.None) events.add(name + " " + event.getType() + " " + event.getPath());
        };
    }

    /** Returns and clears the events received since the last call. */
    String events() throws Exception {
        return events(zk);
    }

    String events(ZooKeeper watching) throws Exception {
        catchUp(watching);
        List<String> seen = new ArrayList<>(events);
        events.clear();
        return seen.toString();
    }

    /** Waits until the client sees all acknowledged writes and has received their watch events. */
    static void catchUp(ZooKeeper client) throws Exception {
        CountDownLatch done = new CountDownLatch(1);
        client.sync("/", (code, path, context) -> { }, null);
        client.exists("/", false, (code, path, context, stat) -> done.countDown(), null);
        if (!done.await(TIMEOUT_S, TimeUnit.SECONDS)) throw new Exception("sync timed out");
    }

    static List<String> sorted(List<String> names) {
        List<String> list = new ArrayList<>(names);
        Collections.sort(list);
        return list;
    }

    static ZooKeeper connect(String servers) throws Exception {
        return connect(servers, 10000);
    }

    static ZooKeeper connect(String servers, int timeoutMs) throws Exception {
        CountDownLatch connected = new CountDownLatch(1);
        ZooKeeper client = new ZooKeeper(servers, timeoutMs, (WatchedEvent event) -> {
            if (event.getState() == Watcher.Event.KeeperState.SyncConnected) connected.countDown();
        });
        if (!connected.await(TIMEOUT_S, TimeUnit.SECONDS)) throw new Exception("not connected to " + servers);
        return client;
    }

    public static void main(String[] servers) throws Exception {
        ApiSuite suite = new ApiSuite(servers);
        suite.part("creates", Creates::runChecks);
        suite.part("reads", Reads::runChecks);
        suite.part("writes", Writes::runChecks);
        suite.part("access", Access::runChecks);
        suite.part("transactions", Transactions::runChecks);
        suite.part("watches", Watches::runChecks);
        suite.part("sessions", Sessions::runChecks);
        suite.part("ensemble", Ensemble::runChecks);
        suite.zk.close();
        suite.other.close();
    }
}
