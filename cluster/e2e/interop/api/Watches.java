// Every kind of watch with everything that can happen to a znode, and every way of taking a watch back.
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.WatcherType;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

final class Watches {
    private static final String[] KINDS = {"exists", "data", "children", "children2", "persistent", "recursive"};

    static void walk(Walk walk) throws Exception {
        walk.folder("/watches");
        for (String kind : KINDS) life(walk, kind);
        walk.check("absent: data", () -> set(walk.zk, "data", "/watches/none", walk.watcher("none")));
        walk.check("absent: children", () -> set(walk.zk, "children", "/watches/none", walk.watcher("none")));
        walk.check("absent: persistent", () -> set(walk.zk, "persistent", "/watches/late", walk.watcher("late")));
        walk.create("/watches/late", CreateMode.PERSISTENT);
        walk.check("it came later", walk::events);
        together(walk);
        removal(walk);
    }

    /** One watch on a znode that exists, through everything that happens to it. */
    private static void life(Walk walk, String kind) throws Exception {
        ZooKeeper zk = walk.zk;
        String path = "/watches/" + kind;
        walk.create(path, CreateMode.PERSISTENT);
        String[] happenings = {"set", "setACL", "child", "child set", "grandchild", "child gone", "multi", "delete", "create", "other"};
        set(zk, kind, path, walk.watcher(kind));
        for (String happening : happenings) {
            happen(walk, path, happening);
            walk.check(kind + " after " + happening, walk::events);
        }
        // A watch that fires once is set again before each.
        if (kind.equals("persistent") || kind.equals("recursive")) return;
        for (String happening : new String[] {"set", "child", "child gone", "delete", "create"}) {
            if (zk.exists(path, false) != null || kind.equals("exists")) set(zk, kind, path, walk.watcher(kind));
            happen(walk, path, happening);
            walk.check(kind + " set again, after " + happening, walk::events);
        }
    }

    private static void happen(Walk walk, String path, String happening) throws Exception {
        ZooKeeper zk = walk.zk;
        switch (happening) {
            case "set": zk.setData(path, Walk.NOTHING, -1); break;
            case "setACL": zk.setACL(path, Ids.OPEN_ACL_UNSAFE, -1); break;
            case "child": walk.create(path + "/child", CreateMode.PERSISTENT); break;
            case "child set": zk.setData(path + "/child", Walk.NOTHING, -1); break;
            case "grandchild": walk.create(path + "/child/grand", CreateMode.PERSISTENT); zk.delete(path + "/child/grand", -1); break;
            case "child gone": zk.delete(path + "/child", -1); break;
            case "multi": zk.multi(java.util.Arrays.asList(Op.setData(path, Walk.NOTHING, -1),
                Op.create(path + "/multi", Walk.NOTHING, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT), Op.delete(path + "/multi", -1))); break;
            case "delete": zk.delete(path, -1); break;
            case "create": walk.create(path, CreateMode.PERSISTENT); break;
            case "other": walk.create(path + "-sibling", CreateMode.PERSISTENT); break;
            default: throw new IllegalArgumentException(happening);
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

    /** The same watcher by several ways: once per event, however often it is there. */
    private static void together(Walk walk) throws Exception {
        ZooKeeper zk = walk.zk;
        walk.create("/watches/both", CreateMode.PERSISTENT);
        Watcher both = walk.watcher("both");
        for (String kind : KINDS) set(zk, kind, "/watches/both", both);
        happen(walk, "/watches/both", "set");
        walk.check("all kinds at once, after set", walk::events);
        happen(walk, "/watches/both", "child");
        walk.check("all kinds at once, after child", walk::events);
        for (String kind : KINDS) set(zk, kind, "/watches/both", both);
        zk.delete("/watches/both/child", -1);
        zk.delete("/watches/both", -1);
        walk.check("all kinds at once, after delete", walk::events);
        set(zk, "recursive", "/", walk.watcher("root"));
        walk.create("/watches/rooted", CreateMode.PERSISTENT);
        walk.check("below the root", walk::events);
        zk.removeAllWatches("/", WatcherType.Any, false);
        walk.check("the root's end", walk::events);
    }

    private static void removal(Walk walk) throws Exception {
        ZooKeeper zk = walk.zk;
        walk.create("/watches/removed", CreateMode.PERSISTENT);
        for (String kind : KINDS) {
            for (WatcherType type : WatcherType.values()) {
                Watcher watcher = walk.watcher(kind);
                set(zk, kind, "/watches/removed", watcher);
                walk.check("remove " + type + " of " + kind, () -> {
                    zk.removeWatches("/watches/removed", watcher, type, false);
                    return "removed";
                });
                zk.setData("/watches/removed", Walk.NOTHING, -1);
                walk.create("/watches/removed/child", CreateMode.PERSISTENT);
                zk.delete("/watches/removed/child", -1);
                walk.check("left of " + kind + " without " + type, walk::events);
                walk.check("remove what is left", () -> {
                    zk.removeAllWatches("/watches/removed", WatcherType.Any, false);
                    return "removed";
                });
                walk.events();
            }
        }
        walk.check("remove what never was", () -> {
            zk.removeWatches("/watches/removed", walk.watcher("never"), WatcherType.Any, false);
            return "removed";
        });
        walk.check("remove all of nothing", () -> {
            zk.removeAllWatches("/watches/none", WatcherType.Any, false);
            return "removed";
        });
    }
}
