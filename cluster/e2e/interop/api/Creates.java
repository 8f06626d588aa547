// Every way of creating a znode, and of being refused one.
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;

final class Creates {
    private static final long TTL_MS = 3_600_000;

    static void walk(Walk walk) throws Exception {
        walk.folder("/creates");
        modes(walk);
        data(walk);
        counters(walk);
        parents(walk);
        paths(walk);
        access(walk);
    }

    private static void modes(Walk walk) throws Exception {
        ZooKeeper zk = walk.zk;
        for (CreateMode mode : CreateMode.values()) {
            long ttl = mode.isTTL() ? TTL_MS : -1;
            walk.check(mode + " with stat", () -> {
                Stat stat = new Stat();
                String path = zk.create("/creates/" + mode + "-", new byte[3], Ids.OPEN_ACL_UNSAFE, mode, stat, ttl);
                return path + " " + walk.stat(stat) + ", then " + walk.stat(zk.exists(path, false));
            });
            if (!mode.isTTL()) {
                walk.check(mode + " without", () ->
                    zk.create("/creates/" + mode + "+", new byte[3], Ids.OPEN_ACL_UNSAFE, mode));
            }
            walk.check(mode + " again", () ->
                zk.create("/creates/" + mode + "-", new byte[3], Ids.OPEN_ACL_UNSAFE, mode, new Stat(), ttl));
            walk.check("child of " + mode, () -> {
                String path = zk.create("/creates/parent-" + mode, Walk.NOTHING, Ids.OPEN_ACL_UNSAFE, mode, null, ttl);
                return walk.create(path + "/child", CreateMode.PERSISTENT) + " " + walk.stat(zk.exists(path, false));
            });
        }
        for (long ttl : new long[] {0, -1, 1, 0xffffffffffL, 0x10000000000L, Long.MAX_VALUE}) {
            walk.check("ttl " + ttl, () -> {
                Stat stat = new Stat();
                zk.create("/creates/ttl" + ttl, Walk.NOTHING, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_WITH_TTL, stat, ttl);
                return walk.stat(stat);
            });
        }
        walk.check("children", () -> walk.stat(zk.exists("/creates", false)));
    }

    private static void data(Walk walk) throws Exception {
        ZooKeeper zk = walk.zk;
        for (int length : new int[] {-1, 0, 1, 1_000_000}) {
            walk.check("data of " + length, () -> {
                String path = "/creates/data" + length;
                zk.create(path, length < 0 ? null : new byte[length], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                Stat stat = new Stat();
                byte[] data = zk.getData(path, false, stat);
                return (data == null ? "null" : data.length) + " " + walk.stat(stat);
            });
        }
    }

    private static void counters(Walk walk) throws Exception {
        ZooKeeper zk = walk.zk;
        walk.folder("/creates/counted");
        for (String prefix : Arrays.asList("/creates/counted/a", "/creates/counted/", "/creates/counted/a-")) {
            walk.check("counter", () -> walk.create(prefix, CreateMode.PERSISTENT_SEQUENTIAL));
        }
        walk.create("/creates/counted/plain", CreateMode.PERSISTENT);
        zk.delete("/creates/counted/plain", -1);
        walk.check("after a plain one came and went", () ->
            walk.create("/creates/counted/b", CreateMode.EPHEMERAL_SEQUENTIAL));
        walk.check("a sequential one that collides", () -> {
            walk.create("/creates/counted/c0000000007", CreateMode.PERSISTENT);
            return walk.create("/creates/counted/c", CreateMode.PERSISTENT_SEQUENTIAL);
        });
        walk.check("in the root", () -> {
            String path = walk.create("/root-", CreateMode.PERSISTENT_SEQUENTIAL);
            zk.delete(path, -1);
            return path.length();
        });
        walk.check("parent", () -> walk.stat(zk.exists("/creates/counted", false)));
    }

    private static void parents(Walk walk) throws Exception {
        walk.check("without a parent", () -> walk.create("/creates/none/child", CreateMode.PERSISTENT));
        walk.check("sequential without a parent", () -> walk.create("/creates/none/c-", CreateMode.PERSISTENT_SEQUENTIAL));
        walk.check("the root", () -> walk.create("/", CreateMode.PERSISTENT));
        walk.check("the root, counted", () -> {
            String path = walk.create("/", CreateMode.PERSISTENT_SEQUENTIAL);
            walk.zk.delete(path, -1);
            return path.length();
        });
    }

    private static void paths(Walk walk) throws Exception {
        List<String> names = Arrays.asList("ä", "水", "\uD83D\uDE00", "a b", ".a", "..a", "a.", "...", "%", "\\", "\u007f",
            "\u0001", "\u0000", "\ufff0", "\ue000", "\ud800", ".", "..", "");
        for (String name : names) {
            StringBuilder shown = new StringBuilder();
            name.chars().forEach(unit -> shown.append(Integer.toHexString(unit)).append(' '));
            walk.check("named " + shown, () -> walk.create("/creates/" + name, CreateMode.PERSISTENT).length());
        }
        for (String path : Arrays.asList("", "relative", "/creates//a", "/creates/a/", "/creates/./a", "/creates/../a")) {
            walk.check("at '" + path + "'", () -> walk.create(path, CreateMode.PERSISTENT));
        }
    }

    private static void access(Walk walk) throws Exception {
        List<List<ACL>> lists = Arrays.asList(
            Collections.emptyList(), null, Ids.CREATOR_ALL_ACL, Ids.READ_ACL_UNSAFE,
            one("world", "anyone", 0), one("world", "somebody", Perms.ALL), one("nonsense", "x", Perms.ALL),
            one("digest", "nocolon", Perms.ALL), one("digest", "a:b:c", Perms.ALL), one("ip", "127.0.0.1", Perms.ALL),
            one("ip", "127.0.0.0/8", Perms.ALL), one("ip", "127.0.0.1/33", Perms.ALL), one("ip", "300.0.0.1", Perms.ALL),
            one("ip", "::1", Perms.ALL), one("ip", "", Perms.ALL), one("super", "x", Perms.ALL), one("auth", "", Perms.ALL),
            one("world", "anyone", 64), one("world", "anyone", -1),
            Arrays.asList(one("world", "anyone", 1).get(0), one("world", "anyone", 1).get(0)));
        int at = 0;
        for (List<ACL> acl : lists) {
            String path = "/creates/acl" + at;
            at++;
            walk.check("ACL " + (acl == null ? null : acl.toString().replace("\n", "").replace("'", "")), () ->
                walk.zk.create(path, Walk.NOTHING, acl, CreateMode.PERSISTENT));
        }
    }

    private static List<ACL> one(String scheme, String id, int permissions) {
        return Collections.singletonList(new ACL(permissions, new Id(scheme, id)));
    }
}
