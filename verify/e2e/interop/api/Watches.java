// Checks each watch type against each znode change, and watch removal.
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.WatcherType;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

final class Watches {
    private static final String[] KINDS = {"exists", "data", "children", "children2", "persistent", "recursive"};

    static void runChecks(ApiSuite suite) throws Exception {
        suite.folder("/watches");
        for (String kind : KINDS) lifecycle(suite, kind);
        suite.check("absent: data", () -> set(suite.zk, "data", "/watches/none", suite.watcher("none")));
        suite.check("absent: children", () -> set(suite.zk, "children", "/watches/none", suite.watcher("none")));
        suite.check("absent: persistent", () -> set(suite.zk, "persistent", "/watches/late", suite.watcher("late")));
        suite.create("/watches/late", CreateMode.PERSISTENT);
        suite.check("created after the watch", suite::events);
        combined(suite);
        removal(suite);
    }

    /** Watches an existing znode and applies each type of change. */
    private static void lifecycle(ApiSuite suite, String kind) throws Exception {
        ZooKeeper zk = suite.zk;
        String path = "/watches/" + kind;
        suite.create(path, CreateMode.PERSISTENT);
        String[] changes = {"set", "setACL", "child", "child set", "grandchild", "child deleted", "multi", "delete", "create", "other"};
        set(zk, kind, path, suite.watcher(kind));
        for (String change : changes) {
            applyChange(suite, path, change);
            suite.check(kind + " after " + change, suite::events);
        }
        // One-time watches are registered again before each change.
        if (kind.equals("persistent") || kind.equals("recursive")) return;
        for (String change : new String[] {"set", "child", "child deleted", "delete", "create"}) {
            if (zk.exists(path, false) != null || kind.equals("exists")) set(zk, kind, path, suite.watcher(kind));
            applyChange(suite, path, change);
            suite.check(kind + " set again, after " + change, suite::events);
        }
    }

    private static void applyChange(ApiSuite suite, String path, String change) throws Exception {
        ZooKeeper zk = suite.zk;
        switch (change) {
            case "set": zk.setData(path, ApiSuite.EMPTY, -1); break;
            case "setACL": zk.setACL(path, Ids.OPEN_ACL_UNSAFE, -1); break;
            case "child": suite.create(path + "/child", CreateMode.PERSISTENT); break;
            case "child set": zk.setData(path + "/child", ApiSuite.EMPTY, -1); break;
            case "grandchild": suite.create(path + "/child/grand", CreateMode.PERSISTENT); zk.delete(path + "/child/grand", -1); break;
            case "child deleted": zk.delete(path + "/child", -1); break;
            case "multi": zk.multi(java.util.Arrays.asList(Op.setData(path, ApiSuite.EMPTY, -1),
                Op.create(path + "/multi", ApiSuite.EMPTY, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT), Op.delete(path + "/multi", -1))); break;
            case "delete": zk.delete(path, -1); break;
            case "create": suite.create(path, CreateMode.PERSISTENT); break;
            case "other": suite.create(path + "-sibling", CreateMode.PERSISTENT); break;
            default: throw new IllegalArgumentException(change);
        }
    }

    private static String set(ZooKeeper zk, String kind, String path, Watcher watcher) throws Exception {
        switch (kind) {
            case "exists": zk.exists(path, watcher); break;
            case "data": zk.getData(path, watcher, null); break;
            case "children": zk.getChildren(path, watcher); break;
            case "children2": zk.getChildren(path, watcher, new org.apache.zookeeper.data.Stat()); break;
            case "persistent": zk.addWatch(path, watcher, AddWatchMode.PERSISTENT); break;
            case "recursive": zk.addWatch(path, watcher, AddWatchMode.PERSISTENT_RECURSIVE); break;
            default: throw new IllegalArgumentException(kind);
        }
        return "set";
    }

    /** A watcher registered in several modes is called once per event. */
    private static void combined(ApiSuite suite) throws Exception {
        ZooKeeper zk = suite.zk;
        suite.create("/watches/both", CreateMode.PERSISTENT);
        Watcher both = suite.watcher("both");
        for (String kind : KINDS) set(zk, kind, "/watches/both", both);
        applyChange(suite, "/watches/both", "set");
        suite.check("all kinds at once, after set", suite::events);
        applyChange(suite, "/watches/both", "child");
        suite.check("all kinds at once, after child", suite::events);
        for (String kind : KINDS) set(zk, kind, "/watches/both", both);
        zk.delete("/watches/both/child", -1);
        zk.delete("/watches/both", -1);
        suite.check("all kinds at once, after delete", suite::events);
        set(zk, "recursive", "/", suite.watcher("root"));
        suite.create("/watches/rooted", CreateMode.PERSISTENT);
        suite.check("below the root", suite::events);
        zk.removeAllWatches("/", WatcherType.Any, false);
        suite.check("root watch removed", suite::events);
    }

    private static void removal(ApiSuite suite) throws Exception {
        ZooKeeper zk = suite.zk;
        suite.create("/watches/removed", CreateMode.PERSISTENT);
        for (String kind : KINDS) {
            for (WatcherType type : WatcherType.values()) {
                Watcher watcher = suite.watcher(kind);
                set(zk, kind, "/watches/removed", watcher);
                suite.check("remove " + type + " of " + kind, () -> {
                    zk.removeWatches("/watches/removed", watcher, type, false);
                    return "removed";
                });
                zk.setData("/watches/removed", ApiSuite.EMPTY, -1);
                suite.create("/watches/removed/child", CreateMode.PERSISTENT);
                zk.delete("/watches/removed/child", -1);
                suite.check("left of " + kind + " without " + type, suite::events);
                suite.check("remove what is left", () -> {
                    zk.removeAllWatches("/watches/removed", WatcherType.Any, false);
                    return "removed";
                });
                suite.events();
            }
        }
        suite.check("remove an unregistered watcher", () -> {
            zk.removeWatches("/watches/removed", suite.watcher("never"), WatcherType.Any, false);
            return "removed";
        });
        suite.check("remove all on an unwatched path", () -> {
            zk.removeAllWatches("/watches/none", WatcherType.Any, false);
            return "removed";
        });
    }
}
