// Who may do what: every permission with every operation, and every way of saying who one is.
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

    static void walk(Walk walk) throws Exception {
        walk.folder("/access");
        for (int permissions : new int[] {0, Perms.READ, Perms.WRITE, Perms.CREATE, Perms.DELETE, Perms.ADMIN}) {
            permission(walk, permissions);
        }
        passwords(walk);
        versions(walk);
        identities(walk);
    }

    /** A stranger's chances where the world has one permission and the super user the others. */
    private static void permission(Walk walk, int permissions) throws Exception {
        ZooKeeper zk = walk.zk;
        String path = "/access/p" + permissions;
        walk.create(path, CreateMode.PERSISTENT);
        walk.create(path + "/child", CreateMode.PERSISTENT);
        walk.create(path + "/other", CreateMode.PERSISTENT);
        zk.setACL(path, Collections.singletonList(new ACL(permissions, Ids.ANYONE_ID_UNSAFE)), 0);
        String with = " with permission " + permissions;
        walk.check("exists" + with, () -> zk.exists(path, false) != null);
        walk.check("getData" + with, () -> zk.getData(path, false, null));
        walk.check("getChildren" + with, () -> Walk.sorted(zk.getChildren(path, false)));
        walk.check("getChildren2" + with, () -> Walk.sorted(zk.getChildren(path, false, new Stat())));
        walk.check("getAllChildrenNumber" + with, () -> zk.getAllChildrenNumber(path));
        walk.check("getACL" + with, () -> zk.getACL(path, null).size());
        walk.check("setData" + with, () -> zk.setData(path, Walk.NOTHING, -1).getVersion());
        walk.check("setData with a wrong version" + with, () -> zk.setData(path, Walk.NOTHING, 99).getVersion());
        walk.check("create" + with, () -> walk.create(path + "/more", CreateMode.PERSISTENT));
        walk.check("create again" + with, () -> walk.create(path + "/child", CreateMode.PERSISTENT));
        walk.check("delete" + with, () -> { zk.delete(path + "/child", -1); return "done"; });
        walk.check("delete what is not there" + with, () -> { zk.delete(path + "/none", -1); return "done"; });
        walk.check("check" + with, () -> zk.multi(Collections.singletonList(Op.check(path, -1))).size());
        walk.check("watch" + with, () -> {
            zk.addWatch(path, walk.watcher("watch"), org.apache.zookeeper.AddWatchMode.PERSISTENT);
            return "done";
        });
        walk.check("setACL with a wrong version" + with, () -> zk.setACL(path, Ids.OPEN_ACL_UNSAFE, 99).getAversion());
        walk.check("setACL" + with, () -> zk.setACL(path, Ids.OPEN_ACL_UNSAFE, -1).getAversion());
        walk.events();
    }

    private static void passwords(Walk walk) throws Exception {
        ZooKeeper alice = Walk.connect(walk.servers[0]);
        alice.addAuthInfo("digest", "alice:secret".getBytes());
        walk.check("her ACL", () -> {
            alice.create("/access/hers", "hidden".getBytes(), Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            return flat(alice.getACL("/access/hers", null));
        });
        alice.addAuthInfo("digest", "bob:builder".getBytes());
        walk.check("as two", () -> {
            alice.create("/access/theirs", Walk.NOTHING, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            return flat(alice.getACL("/access/theirs", null));
        });
        walk.check("a stranger reads", () -> walk.zk.getData("/access/hers", false, null));
        walk.check("a stranger reads the ACL", () -> flat(walk.zk.getACL("/access/hers", null)));
        alice.setACL("/access/hers", Arrays.asList(ALICE.get(0), new ACL(Perms.READ, Ids.ANYONE_ID_UNSAFE)), -1);
        Walk.catchUp(walk.zk);
        walk.check("a stranger who may read reads the ACL", () -> flat(walk.zk.getACL("/access/hers", null)));
        walk.check("the ids of a client", () -> ids(alice));
        ZooKeeper root = Walk.connect(walk.servers[1]);
        root.addAuthInfo("digest", "super:test".getBytes());
        Walk.catchUp(root);
        walk.check("the super user reads", () -> root.getData("/access/theirs", false, null));
        walk.check("the super user's ids", () -> ids(root));
        walk.check("the super user's own", () -> {
            root.create("/access/root", Walk.NOTHING, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            return flat(root.getACL("/access/root", null));
        });
        root.close();
        alice.close();
    }

    private static void versions(Walk walk) throws Exception {
        ZooKeeper zk = walk.zk;
        walk.create("/access/versions", CreateMode.PERSISTENT);
        for (int version : new int[] {0, 0, 1, -1, 99}) {
            walk.check("setACL with version " + version, () -> walk.stat(zk.setACL("/access/versions", Ids.OPEN_ACL_UNSAFE, version)));
        }
        walk.check("setACL of what is not there", () -> zk.setACL("/access/none", Ids.OPEN_ACL_UNSAFE, -1));
        walk.check("setACL to nothing", () -> zk.setACL("/access/versions", Collections.emptyList(), -1));
        walk.check("setACL to auth as nobody", () -> zk.setACL("/access/versions", Ids.CREATOR_ALL_ACL, -1));
    }

    private static void identities(Walk walk) throws Exception {
        for (String claim : Arrays.asList("digest a:b", "digest nocolon", "digest ", "ip 10.0.0.1", "world anyone", "nonsense x", "super x", "auth x")) {
            String[] words = claim.split(" ", 2);
            walk.check("auth as " + claim, () -> authenticate(walk, words[0], words[1]));
        }
    }

    /** What becomes of a client that says so: it goes on, or is sent away as AuthFailed. */
    private static String authenticate(Walk walk, String scheme, String credential) throws Exception {
        CountDownLatch connected = new CountDownLatch(1);
        CountDownLatch refused = new CountDownLatch(1);
        ZooKeeper client = new ZooKeeper(walk.servers[0], 10000, event -> {
            if (event.getState() == Watcher.Event.KeeperState.SyncConnected) connected.countDown();
            if (event.getState() == Watcher.Event.KeeperState.AuthFailed) refused.countDown();
        });
        connected.await();
        client.addAuthInfo(scheme, credential.getBytes());
        String next = Walk.outcome(() -> client.exists("/access", false) != null);
        boolean isRefused = refused.await(next.equals("true") ? 0 : 5, TimeUnit.SECONDS);
        client.close(1000);
        return next + (isRefused ? ", refused" : "");
    }

    private static List<String> ids(ZooKeeper client) throws Exception {
        return Walk.sorted(client.whoAmI().stream().map(one -> one.getAuthScheme() + " " + one.getUser())
            .collect(Collectors.toList()));
    }

    private static String flat(List<ACL> acl) {
        return acl.toString().replace("\n", "").replace("'", "");
    }
}
