// Checks all create modes and create errors.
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

    static void runChecks(ApiSuite suite) throws Exception {
        suite.folder("/creates");
        modes(suite);
        data(suite);
        counters(suite);
        parents(suite);
        paths(suite);
        access(suite);
    }

    private static void modes(ApiSuite suite) throws Exception {
        ZooKeeper zk = suite.zk;
        for (CreateMode mode : CreateMode.values()) {
            long ttl = mode.isTTL() ? TTL_MS : -1;
            suite.check(mode + " with stat", () -> {
                Stat stat = new Stat();
                String path = zk.create("/creates/" + mode + "-", new byte[3], Ids.OPEN_ACL_UNSAFE, mode, stat, ttl);
                return path + " " + suite.stat(stat) + ", then " + suite.stat(zk.exists(path, false));
            });
            if (!mode.isTTL()) {
                suite.check(mode + " without", () ->
                    zk.create("/creates/" + mode + "+", new byte[3], Ids.OPEN_ACL_UNSAFE, mode));
            }
            suite.check(mode + " again", () ->
                zk.create("/creates/" + mode + "-", new byte[3], Ids.OPEN_ACL_UNSAFE, mode, new Stat(), ttl));
            suite.check("child of " + mode, () -> {
                String path = zk.create("/creates/parent-" + mode, ApiSuite.EMPTY, Ids.OPEN_ACL_UNSAFE, mode, null, ttl);
                return suite.create(path + "/child", CreateMode.PERSISTENT) + " " + suite.stat(zk.exists(path, false));
            });
        }
        for (long ttl : new long[] {0, -1, 1, 0xffffffffffL, 0x10000000000L, Long.MAX_VALUE}) {
            suite.check("ttl " + ttl, () -> {
                Stat stat = new Stat();
                zk.create("/creates/ttl" + ttl, ApiSuite.EMPTY, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_WITH_TTL, stat, ttl);
                return suite.stat(stat);
            });
        }
        suite.check("children", () -> suite.stat(zk.exists("/creates", false)));
    }

    private static void data(ApiSuite suite) throws Exception {
        ZooKeeper zk = suite.zk;
        for (int length : new int[] {-1, 0, 1, 1_000_000}) {
            suite.check("data of " + length, () -> {
                String path = "/creates/data" + length;
                zk.create(path, length < 0 ? null : new byte[length], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                Stat stat = new Stat();
                byte[] data = zk.getData(path, false, stat);
                return (data == null ? "null" : data.length) + " " + suite.stat(stat);
            });
        }
    }

    private static void counters(ApiSuite suite) throws Exception {
        ZooKeeper zk = suite.zk;
        suite.folder("/creates/counted");
        for (String prefix : Arrays.asList("/creates/counted/a", "/creates/counted/", "/creates/counted/a-")) {
            suite.check("counter", () -> suite.create(prefix, CreateMode.PERSISTENT_SEQUENTIAL));
        }
        suite.create("/creates/counted/plain", CreateMode.PERSISTENT);
        zk.delete("/creates/counted/plain", -1);
        suite.check("counter after create and delete", () ->
            suite.create("/creates/counted/b", CreateMode.EPHEMERAL_SEQUENTIAL));
        suite.check("sequential name collision", () -> {
            suite.create("/creates/counted/c0000000007", CreateMode.PERSISTENT);
            return suite.create("/creates/counted/c", CreateMode.PERSISTENT_SEQUENTIAL);
        });
        suite.check("in the root", () -> {
            String path = suite.create("/root-", CreateMode.PERSISTENT_SEQUENTIAL);
            zk.delete(path, -1);
            return path.length();
        });
        suite.check("parent", () -> suite.stat(zk.exists("/creates/counted", false)));
    }

    private static void parents(ApiSuite suite) throws Exception {
        suite.check("without a parent", () -> suite.create("/creates/none/child", CreateMode.PERSISTENT));
        suite.check("sequential without a parent", () -> suite.create("/creates/none/c-", CreateMode.PERSISTENT_SEQUENTIAL));
        suite.check("the root", () -> suite.create("/", CreateMode.PERSISTENT));
        suite.check("sequential create of the root", () -> {
            String path = suite.create("/", CreateMode.PERSISTENT_SEQUENTIAL);
            suite.zk.delete(path, -1);
            return path.length();
        });
    }

    private static void paths(ApiSuite suite) throws Exception {
        List<String> names = Arrays.asList("ä", "水", "\uD83D\uDE00", "a b", ".a", "..a", "a.", "...", "%", "\\", "\u007f",
            "\u0001", "\u0000", "\ufff0", "\ue000", "\ud800", ".", "..", "");
        for (String name : names) {
            StringBuilder formatted = new StringBuilder();
            name.chars().forEach(unit -> formatted.append(Integer.toHexString(unit)).append(' '));
            suite.check("named " + formatted, () -> suite.create("/creates/" + name, CreateMode.PERSISTENT).length());
        }
        for (String path : Arrays.asList("", "relative", "/creates//a", "/creates/a/", "/creates/./a", "/creates/../a")) {
            suite.check("at '" + path + "'", () -> suite.create(path, CreateMode.PERSISTENT));
        }
    }

    private static void access(ApiSuite suite) throws Exception {
        List<List<ACL>> lists = Arrays.asList(
            Collections.emptyList(), null, Ids.CREATOR_ALL_ACL, Ids.READ_ACL_UNSAFE,
            singleAcl("world", "anyone", 0), singleAcl("world", "somebody", Perms.ALL), singleAcl("nonsense", "x", Perms.ALL),
            singleAcl("digest", "nocolon", Perms.ALL), singleAcl("digest", "a:b:c", Perms.ALL), singleAcl("ip", "127.0.0.1", Perms.ALL),
            singleAcl("ip", "127.0.0.0/8", Perms.ALL), singleAcl("ip", "127.0.0.1/33", Perms.ALL), singleAcl("ip", "300.0.0.1", Perms.ALL),
            singleAcl("ip", "::1", Perms.ALL), singleAcl("ip", "", Perms.ALL), singleAcl("super", "x", Perms.ALL), singleAcl("auth", "", Perms.ALL),
            singleAcl("world", "anyone", 64), singleAcl("world", "anyone", -1),
            Arrays.asList(singleAcl("world", "anyone", 1).get(0), singleAcl("world", "anyone", 1).get(0)));
        int at = 0;
        for (List<ACL> acl : lists) {
            String path = "/creates/acl" + at;
            at++;
            suite.check("ACL " + (acl == null ? null : acl.toString().replace("\n", "").replace("'", "")), () ->
                suite.zk.create(path, ApiSuite.EMPTY, acl, CreateMode.PERSISTENT));
        }
    }

    private static List<ACL> singleAcl(String scheme, String id, int permissions) {
        return Collections.singletonList(new ACL(permissions, new Id(scheme, id)));
    }
}
