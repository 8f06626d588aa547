// Every question about znodes, and about what is not there.
import java.util.Arrays;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

final class Reads {
    static void walk(Walk walk) throws Exception {
        ZooKeeper zk = walk.zk;
        walk.folder("/reads");
        for (String path : Arrays.asList("/reads/b", "/reads/a", "/reads/a/x", "/reads/a/x/deep", "/reads/a/y")) {
            walk.create(path, CreateMode.PERSISTENT);
        }
        walk.create("/reads/a/mine", CreateMode.EPHEMERAL);
        walk.create("/reads/mine", CreateMode.EPHEMERAL);
        walk.other.create("/reads/theirs", Walk.NOTHING, org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        Walk.catchUp(zk);
        for (String path : Arrays.asList("/reads", "/reads/a", "/reads/b", "/reads/mine", "/reads/theirs", "/absent", "/zookeeper", "/zookeeper/quota")) {
            all(walk, path);
        }
        walk.check("root", () -> Walk.sorted(zk.getChildren("/", false)).contains("zookeeper"));
        for (String prefix : Arrays.asList("/reads", "/reads/a", "/reads/m", "/", "/none")) {
            walk.check("ephemerals below " + prefix, () -> Walk.sorted(zk.getEphemerals(prefix)));
        }
        walk.check("ephemerals", () -> Walk.sorted(zk.getEphemerals()).contains("/reads/mine"));
        walk.check("ephemerals of the other", () -> Walk.sorted(walk.other.getEphemerals("/reads")));
        walk.check("sync of what is not there", () -> {
            String[] told = new String[1];
            java.util.concurrent.CountDownLatch done = new java.util.concurrent.CountDownLatch(1);
            zk.sync("/absent", (code, path, context) -> {
                told[0] = code + " " + path;
                done.countDown();
            }, null);
            done.await();
            return told[0];
        });
    }

    private static void all(Walk walk, String path) throws Exception {
        ZooKeeper zk = walk.zk;
        walk.check("exists " + path, () -> walk.stat(zk.exists(path, false)));
        walk.check("data of " + path, () -> {
            Stat stat = new Stat();
            return zk.getData(path, false, stat).length + " " + walk.stat(stat);
        });
        walk.check("children of " + path, () -> Walk.sorted(zk.getChildren(path, false)));
        walk.check("children and stat of " + path, () -> {
            Stat stat = new Stat();
            return Walk.sorted(zk.getChildren(path, false, stat)) + " " + walk.stat(stat);
        });
        walk.check("descendants of " + path, () -> zk.getAllChildrenNumber(path));
        walk.check("ACL of " + path, () -> {
            Stat stat = new Stat();
            return zk.getACL(path, stat).toString().trim().replace("\n", " ") + " " + walk.stat(stat);
        });
    }
}
