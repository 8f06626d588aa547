// Checks each ACL permission against each operation, and each authentication scheme.
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;

final class Access {
    private static final List<ACL> ALICE = Collections.singletonList(
        new ACL(Perms.ALL, new Id("digest", "alice:aYXlLOpEooaV1cRAvUL1fp9Qt7E=")));

    static void runChecks(ApiSuite suite) throws Exception {
        suite.folder("/access");
        for (int permissions : new int[] {0, Perms.READ, Perms.WRITE, Perms.CREATE, Perms.DELETE, Perms.ADMIN}) {
            permission(suite, permissions);
        }
        passwords(suite);
        versions(suite);
        identities(suite);
    }

    /** Tries each operation anonymously on a znode that grants only `permissions` to world:anyone. */
    private static void permission(ApiSuite suite, int permissions) throws Exception {
        ZooKeeper zk = suite.zk;
        String path = "/access/p" + permissions;
        suite.create(path, CreateMode.PERSISTENT);
        suite.create(path + "/child", CreateMode.PERSISTENT);
        suite.create(path + "/other", CreateMode.PERSISTENT);
        zk.setACL(path, Collections.singletonList(new ACL(permissions, Ids.ANYONE_ID_UNSAFE)), 0);
        String with = " with permission " + permissions;
        suite.check("exists" + with, () -> zk.exists(path, false) != null);
        suite.check("getData" + with, () -> zk.getData(path, false, null));
        suite.check("getChildren" + with, () -> ApiSuite.sorted(zk.getChildren(path, false)));
        suite.check("getChildren2" + with, () -> ApiSuite.sorted(zk.getChildren(path, false, new Stat())));
        suite.check("getAllChildrenNumber" + with, () -> zk.getAllChildrenNumber(path));
        suite.check("getACL" + with, () -> zk.getACL(path, null).size());
        suite.check("setData" + with, () -> zk.setData(path, ApiSuite.EMPTY, -1).getVersion());
        suite.check("setData with a wrong version" + with, () -> zk.setData(path, ApiSuite.EMPTY, 99).getVersion());
        suite.check("create" + with, () -> suite.create(path + "/more", CreateMode.PERSISTENT));
        suite.check("create again" + with, () -> suite.create(path + "/child", CreateMode.PERSISTENT));
        suite.check("delete" + with, () -> { zk.delete(path + "/child", -1); return "done"; });
        suite.check("delete a missing znode" + with, () -> { zk.delete(path + "/none", -1); return "done"; });
        suite.check("check" + with, () -> zk.multi(Collections.singletonList(Op.check(path, -1))).size());
        suite.check("watch" + with, () -> {
            zk.addWatch(path, suite.watcher("watch"), org.apache.zookeeper.AddWatchMode.PERSISTENT);
            return "done";
        });
        suite.check("setACL with a wrong version" + with, () -> zk.setACL(path, Ids.OPEN_ACL_UNSAFE, 99).getAversion());
        suite.check("setACL" + with, () -> zk.setACL(path, Ids.OPEN_ACL_UNSAFE, -1).getAversion());
        suite.events();
    }

    private static void passwords(ApiSuite suite) throws Exception {
        ZooKeeper alice = ApiSuite.connect(suite.servers[0]);
        alice.addAuthInfo("digest", "alice:secret".getBytes());
        suite.check("creator ACL", () -> {
            alice.create("/access/hers", "hidden".getBytes(), Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            return formatAcl(alice.getACL("/access/hers", null));
        });
        alice.addAuthInfo("digest", "bob:builder".getBytes());
        suite.check("creator ACL with two identities", () -> {
            alice.create("/access/theirs", ApiSuite.EMPTY, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            return formatAcl(alice.getACL("/access/theirs", null));
        });
        suite.check("anonymous getData", () -> suite.zk.getData("/access/hers", false, null));
        suite.check("anonymous getACL", () -> formatAcl(suite.zk.getACL("/access/hers", null)));
        alice.setACL("/access/hers", Arrays.asList(ALICE.get(0), new ACL(Perms.READ, Ids.ANYONE_ID_UNSAFE)), -1);
        ApiSuite.catchUp(suite.zk);
        suite.check("anonymous getACL with READ", () -> formatAcl(suite.zk.getACL("/access/hers", null)));
        suite.check("the ids of a client", () -> ids(alice));
        ZooKeeper root = ApiSuite.connect(suite.servers[1]);
        root.addAuthInfo("digest", "super:test".getBytes());
        ApiSuite.catchUp(root);
        suite.check("the super user reads", () -> root.getData("/access/theirs", false, null));
        suite.check("the super user's ids", () -> ids(root));
        suite.check("superuser creator ACL", () -> {
            root.create("/access/root", ApiSuite.EMPTY, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            return formatAcl(root.getACL("/access/root", null));
        });
        root.close();
        alice.close();
    }

    private static void versions(ApiSuite suite) throws Exception {
        ZooKeeper zk = suite.zk;
        suite.create("/access/versions", CreateMode.PERSISTENT);
        for (int version : new int[] {0, 0, 1, -1, 99}) {
            suite.check("setACL with version " + version, () -> suite.stat(zk.setACL("/access/versions", Ids.OPEN_ACL_UNSAFE, version)));
        }
        suite.check("setACL of a missing znode", () -> zk.setACL("/access/none", Ids.OPEN_ACL_UNSAFE, -1));
        suite.check("setACL to nothing", () -> zk.setACL("/access/versions", Collections.emptyList(), -1));
        suite.check("setACL to auth anonymously", () -> zk.setACL("/access/versions", Ids.CREATOR_ALL_ACL, -1));
    }

    private static void identities(ApiSuite suite) throws Exception {
        for (String claim : Arrays.asList("digest a:b", "digest nocolon", "digest ", "ip 10.0.0.1", "world anyone", "nonsense x", "super x", "auth x")) {
            String[] words = claim.split(" ", 2);
            suite.check("auth as " + claim, () -> authenticate(suite, words[0], words[1]));
        }
    }

    /** Reports whether the client can still read after addAuthInfo or receives AuthFailed. */
    private static String authenticate(ApiSuite suite, String scheme, String credential) throws Exception {
        CountDownLatch connected = new CountDownLatch(1);
        CountDownLatch refused = new CountDownLatch(1);
        ZooKeeper client = new ZooKeeper(suite.servers[0], 10000, event -> {
            if (event.getState() == Watcher.Event.KeeperState.SyncConnected) connected.countDown();
            if (event.getState() == Watcher.Event.KeeperState.AuthFailed) refused.countDown();
        });
        connected.await();
        client.addAuthInfo(scheme, credential.getBytes());
        String next = ApiSuite.outcome(() -> client.exists("/access", false) != null);
        boolean isRefused = refused.await(next.equals("true") ? 0 : 5, TimeUnit.SECONDS);
        client.close(1000);
        return next + (isRefused ? ", refused" : "");
    }

    private static List<String> ids(ZooKeeper client) throws Exception {
        return ApiSuite.sorted(client.whoAmI().stream().map(info -> info.getAuthScheme() + " " + info.getUser())
            .collect(Collectors.toList()));
    }

    private static String formatAcl(List<ACL> acl) {
        return acl.toString().replace("\n", "").replace("'", "");
    }
}
