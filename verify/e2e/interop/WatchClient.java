// Runs a watch scenario and prints, for each step, the events and the watchers that received them.
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.WatcherType;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

public final class WatchClient {
    private static final byte[] EMPTY = new byte[0];
    /** Written by the event thread and read after catchUp(). */
    private static final List<String[]> received = Collections.synchronizedList(new ArrayList<>());

    private final ZooKeeper zk;
    private final ZooKeeper other;

    private WatchClient(ZooKeeper zk, ZooKeeper other) {
        this.zk = zk;
        this.other = other;
    }

    public static void main(String[] args) throws Exception {
        ZooKeeper zk = connect(args[1]);
        WatchClient client = new WatchClient(zk, connect(args[2]));
        client.create("/w");
        switch (args[0]) {
            case "once": client.once(); break;
            case "persistent": client.persistent(); break;
            case "removed": client.removed(); break;
            case "disconnected": client.disconnected(); break;
            case "combined": client.combined(); break;
            case "hidden": client.hidden(); break;
            default: throw new IllegalArgumentException(args[0]);
        }
        client.zk.close();
        ZKUtil.deleteRecursive(client.other, "/w");
        client.other.close();
        System.out.println("closed");
    }

    private void once() throws Exception {
        zk.exists("/w/a", named("exists"));
        step("exists, created", () -> create("/w/a"));
        step("already fired", () -> other.setData("/w/a", EMPTY, -1));
        zk.getData("/w/a", named("data"), null);
        zk.exists("/w/a", named("exists"));
        step("data and exists, changed", () -> other.setData("/w/a", EMPTY, -1));
        zk.getChildren("/w/a", named("children"));
        zk.getChildren("/w", named("parent"));
        step("children, created", () -> create("/w/a/1"));
        step("parent, other child's child changed", () -> other.setData("/w/a/1", EMPTY, -1));
        Watcher both = named("both");
        zk.getData("/w/a/1", both, null);
        zk.getChildren("/w/a/1", both);
        zk.getChildren("/w/a", named("children"));
        step("data, children and parent, deleted", () -> other.delete("/w/a/1", -1));
        zk.getData("/w/a", named("data"), null);
        step("setACL fires no event", () -> other.setACL("/w/a", Ids.OPEN_ACL_UNSAFE, -1));
        step("a failed delete fires no event", () -> attempt(() -> other.delete("/w/a", 99)));
        attempt(() -> zk.getData("/w/none", named("none"), null));
        step("a failed getData leaves no watch", () -> create("/w/none"));
        for (String path : Arrays.asList("/w", "/w/a", "/w/new")) zk.exists(path, named("exists " + path));
        zk.getChildren("/w", named("children"));
        step("a multi", () -> other.multi(Arrays.asList(
            Op.setData("/w/a", EMPTY, -1),
            Op.create("/w/new", EMPTY, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
            Op.delete("/w/new", -1),
            Op.setData("/w", EMPTY, -1))));
        zk.create("/w/mine", EMPTY, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        ZooKeeper shortLived = connect(servers(other));
        shortLived.create("/w/theirs", EMPTY, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        catchUp(zk);
        zk.exists("/w/theirs", named("ephemeral"));
        step("the end of a session", shortLived::close);
        System.out.println("ephemerals " + zk.getEphemerals() + zk.getEphemerals("/x"));
        System.out.println("below /w " + zk.getAllChildrenNumber("/w"));
        System.out.println("who " + zk.whoAmI().get(0).getAuthScheme());
    }

    private void persistent() throws Exception {
        zk.addWatch("/w/p", named("persistent"), AddWatchMode.PERSISTENT);
        step("persistent, created", () -> create("/w/p"));
        step("persistent, changed", () -> other.setData("/w/p", EMPTY, -1));
        step("persistent, changed again", () -> other.setData("/w/p", EMPTY, -1));
        step("persistent, child created", () -> create("/w/p/1"));
        step("persistent, child changed", () -> other.setData("/w/p/1", EMPTY, -1));
        step("persistent, child deleted", () -> other.delete("/w/p/1", -1));
        step("persistent, deleted", () -> other.delete("/w/p", -1));
        step("persistent, created again", () -> create("/w/p"));
        zk.addWatch("/w/r", named("recursive"), AddWatchMode.PERSISTENT_RECURSIVE);
        zk.addWatch("/w/r/1", named("deeper"), AddWatchMode.PERSISTENT_RECURSIVE);
        step("recursive, created", () -> create("/w/r"));
        step("recursive, child created", () -> create("/w/r/1"));
        step("recursive, grandchild created", () -> create("/w/r/1/2"));
        step("recursive, grandchild changed", () -> other.setData("/w/r/1/2", EMPTY, -1));
        step("recursive, not reached", () -> create("/w/r1"));
        step("recursive, all deleted", () -> other.multi(Arrays.asList(
            Op.delete("/w/r/1/2", -1), Op.delete("/w/r/1", -1), Op.delete("/w/r", -1))));
        zk.addWatch("/", named("root"), AddWatchMode.PERSISTENT_RECURSIVE);
        step("recursive on the root", () -> create("/w/x"));
    }

    private void removed() throws Exception {
        Watcher data = named("data");
        Watcher children = named("children");
        Watcher persistent = named("persistent");
        zk.getData("/w", data, null);
        zk.getChildren("/w", children);
        attempt(() -> zk.removeWatches("/w", data, WatcherType.Children, false));
        attempt(() -> zk.removeWatches("/w/absent", data, WatcherType.Any, false));
        step("data removed", () -> zk.removeWatches("/w", data, WatcherType.Data, false));
        step("its change", () -> other.setData("/w", EMPTY, -1));
        step("child watch still fires", () -> create("/w/removed"));
        zk.addWatch("/w", persistent, AddWatchMode.PERSISTENT);
        step("persistent removed", () -> zk.removeWatches("/w", persistent, WatcherType.Any, false));
        step("no event", () -> other.delete("/w/removed", -1));
        zk.addWatch("/w", persistent, AddWatchMode.PERSISTENT_RECURSIVE);
        step("all removed", () -> zk.removeAllWatches("/w", WatcherType.Any, false));
        step("no event for descendants", () -> create("/w/removed"));
    }

    /** The test drops the connection when "cut" is printed and allows it again on "reconnect". */
    private void disconnected() throws Exception {
        for (String path : Arrays.asList("/w/kept", "/w/changed", "/w/deleted", "/w/parent")) create(path);
        catchUp(zk);
        for (String path : Arrays.asList("/w/kept", "/w/changed", "/w/deleted")) {
            zk.getData(path, named("data"), null);
        }
        zk.exists("/w/created", named("exists"));
        zk.exists("/w/still absent", named("exists"));
        zk.getChildren("/w/parent", named("children"));
        zk.getChildren("/w/kept", named("children"));
        zk.addWatch("/w/changed", named("persistent"), AddWatchMode.PERSISTENT);
        zk.addWatch("/w/parent", named("recursive"), AddWatchMode.PERSISTENT_RECURSIVE);
        System.out.println("cut");
        System.in.read();
        while (zk.getState().isConnected()) Thread.sleep(10);
        other.setData("/w/changed", EMPTY, -1);
        other.delete("/w/deleted", -1);
        create("/w/created");
        create("/w/parent/1");
        System.out.println("reconnect");
        System.in.read();
        while (!zk.getState().isConnected()) Thread.sleep(10);
        step("missed", () -> { });
        step("watched again", () -> other.setData("/w/kept", EMPTY, -1));
        step("persistent again", () -> other.setData("/w/changed", EMPTY, -1));
        step("recursive again", () -> other.delete("/w/parent/1", -1));
        step("exists again", () -> create("/w/still absent"));
        step("children again", () -> create("/w/kept/1"));
    }

    /** Since ZooKeeper 3.9, one client can have watches of several modes on one path. */
    private void combined() throws Exception {
        create("/w/t");
        catchUp(zk);
        zk.addWatch("/w/t", named("persistent"), AddWatchMode.PERSISTENT);
        zk.addWatch("/w/t", named("recursive"), AddWatchMode.PERSISTENT_RECURSIVE);
        zk.getData("/w/t", named("data"), null);
        zk.getChildren("/w/t", named("children"));
        step("changed", () -> other.setData("/w/t", EMPTY, -1));
        step("changed again", () -> other.setData("/w/t", EMPTY, -1));
        step("child created", () -> create("/w/t/1"));
        step("another", () -> create("/w/t/2"));
        zk.getChildren("/w/t", named("children"));
        zk.getData("/w/t", named("data"), null);
        step("data removed", () -> zk.removeAllWatches("/w/t", WatcherType.Data, false));
        step("children removed", () -> zk.removeAllWatches("/w/t", WatcherType.Children, false));
        attempt(() -> zk.removeAllWatches("/w/t", WatcherType.Data, false));
        step("child deleted", () -> other.delete("/w/t/1", -1));
        step("changed", () -> other.setData("/w/t", EMPTY, -1));
        step("another deleted", () -> other.delete("/w/t/2", -1));
        step("deleted", () -> other.delete("/w/t", -1));
    }

    /** Since ZooKeeper 3.9.2, receiving an event requires READ permission on the znode. */
    private void hidden() throws Exception {
        other.addAuthInfo("digest", "alice:secret".getBytes());
        other.create("/w/private", EMPTY, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        catchUp(zk);
        zk.addWatch("/w", named("recursive"), AddWatchMode.PERSISTENT_RECURSIVE);
        zk.addWatch("/w/private", named("persistent"), AddWatchMode.PERSISTENT);
        step("hidden, changed", () -> other.setData("/w/private", EMPTY, -1));
        step("hidden, child created", () -> create("/w/private/open"));
        zk.getChildren("/w", named("children"));
        step("hidden, deleted", () -> {
            other.delete("/w/private/open", -1);
            other.delete("/w/private", -1);
        });
        zk.addAuthInfo("digest", "alice:secret".getBytes());
        // addAuthInfo is asynchronous, so the other client's request could reach the server first.
        catchUp(zk);
        step("created after authentication", () ->
            other.create("/w/private", EMPTY, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT));
    }

    private String create(String path) throws KeeperException, InterruptedException {
        return other.create(path, EMPTY, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    private interface Step {
        void run() throws Exception;
    }

    private void step(String label, Step step) throws Exception {
        step.run();
        catchUp(zk);
        StringBuilder line = new StringBuilder(label).append(':');
        String last = "";
        List<String> watchers = new ArrayList<>();
        for (String[] event : received) {
            if (!event[0].equals(last)) {
                flush(line, last, watchers);
                last = event[0];
            }
            watchers.add(event[1]);
        }
        flush(line, last, watchers);
        received.clear();
        System.out.println(line);
    }

    /** Sorts the watchers of one event, which are notified in arbitrary order. */
    private static void flush(StringBuilder line, String event, List<String> watchers) {
        if (watchers.isEmpty()) return;
        Collections.sort(watchers);
        line.append(' ').append(event).append(' ').append(watchers);
        watchers.clear();
    }

    private static void attempt(Step attempt) throws Exception {
        try {
            attempt.run();
            System.out.println("not refused");
        } catch (KeeperException failure) {
            System.out.println("refused " + failure.code());
        }
    }

    private static Watcher named(String name) {
        return event -> {
            if (event.getType() != Watcher.Event.EventType.None) received.add(new String[] {describe(event), name});
        };
    }

    private static String describe(WatchedEvent event) {
        return event.getType() + " " + event.getPath();
    }

    /** Callbacks and events share one thread, so earlier events are handled before this returns. */
    private static void catchUp(ZooKeeper zk) throws Exception {
        CountDownLatch synced = new CountDownLatch(1);
        zk.sync("/", (code, path, context) -> synced.countDown(), null);
        synced.await();
    }

    private static String servers(ZooKeeper zk) {
        return zk.toString().replaceAll("(?s).*remoteserver:[^/]*/([0-9.:]+) .*", "$1");
    }

    private static ZooKeeper connect(String servers) throws Exception {
        CountDownLatch connected = new CountDownLatch(1);
        ZooKeeper zk = new ZooKeeper(servers, 10000, event -> {
            if (event.getState() == Watcher.Event.KeeperState.SyncConnected) connected.countDown();
        });
        connected.await();
        return zk;
    }
}
