// What every part of the walk shares: two clients, a line per check, and events in the order they came.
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

final class Walk {
    static final byte[] NOTHING = new byte[0];
    static final int PATIENCE_S = 20;
    private static final long TTL_MASK = 0xffffffffffL;

    /** Addresses of every member. */
    final String[] servers;
    final ZooKeeper zk;
    final ZooKeeper other;
    private final List<String> events = Collections.synchronizedList(new ArrayList<>());
    private String part = "";

    Walk(String[] servers) throws Exception {
        this.servers = servers;
        this.zk = connect(servers[0]);
        this.other = connect(servers[1]);
    }

    interface Attempt {
        Object run() throws Exception;
    }

    interface Part {
        void walk(Walk walk) throws Exception;
    }

    /** Walks a part to its end, or says what broke it off. */
    private void part(String name, Part walked) throws Exception {
        part = name;
        check("walked to its end", () -> {
            walked.walk(this);
            return true;
        });
        events.clear();
    }

    /** A folder of its own for a part. */
    String folder(String path) throws Exception {
        return create(path, CreateMode.PERSISTENT);
    }

    String create(String path, CreateMode mode) throws Exception {
        return zk.create(path, NOTHING, Ids.OPEN_ACL_UNSAFE, mode);
    }

    /** Prints what came of it: a value, or the code of the refusal. */
    void check(String what, Attempt attempt) throws InterruptedException {
        System.out.println(part + ", " + what + " => " + outcome(attempt));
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

    /** A Stat without what differs from run to run; its zxids and times as what they say of each other. */
    String stat(Stat stat) {
        if (stat == null) return "no stat";
        return "v" + stat.getVersion() + " cv" + stat.getCversion() + " av" + stat.getAversion()
            + " " + stat.getDataLength() + " bytes " + stat.getNumChildren() + " children"
            + " owner " + owner(stat.getEphemeralOwner())
            + (stat.getMzxid() == stat.getCzxid() ? "" : " set")
            + (stat.getPzxid() == stat.getCzxid() ? "" : " peopled")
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

    /** A watcher that notes its events under this name. */
    Watcher watcher(String name) {
        return event -> {
            if (event.getType() != Watcher.Event.EventType.None) events.add(name + " " + event.getType() + " " + event.getPath());
        };
    }

    /** What `zk` was told since the last call. Its answers come after the events of what they show. */
    String events() throws Exception {
        return events(zk);
    }

    String events(ZooKeeper watching) throws Exception {
        catchUp(watching);
        List<String> seen = new ArrayList<>(events);
        events.clear();
        return seen.toString();
    }

    /** Waits until this client sees every write that was answered, and has been told of it. */
    static void catchUp(ZooKeeper client) throws Exception {
        CountDownLatch done = new CountDownLatch(1);
        client.sync("/", (code, path, context) -> { }, null);
        client.exists("/", false, (code, path, context, stat) -> done.countDown(), null);
        if (!done.await(PATIENCE_S, TimeUnit.SECONDS)) throw new Exception("no answer");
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
        if (!connected.await(PATIENCE_S, TimeUnit.SECONDS)) throw new Exception("not connected to " + servers);
        return client;
    }

    public static void main(String[] servers) throws Exception {
        Walk walk = new Walk(servers);
        walk.part("creates", Creates::walk);
        walk.part("reads", Reads::walk);
        walk.part("writes", Writes::walk);
        walk.part("access", Access::walk);
        walk.part("transactions", Transactions::walk);
        walk.part("watches", Watches::walk);
        walk.part("sessions", Sessions::walk);
        walk.part("ensemble", Ensemble::walk);
        walk.zk.close();
        walk.other.close();
    }
}
