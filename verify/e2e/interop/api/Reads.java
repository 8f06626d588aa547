// Checks all read operations on existing and missing znodes.
import java.util.Arrays;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

final class Reads {
    static void runChecks(ApiSuite suite) throws Exception {
        ZooKeeper zk = suite.zk;
        suite.folder("/reads");
        for (String path : Arrays.asList("/reads/b", "/reads/a", "/reads/a/x", "/reads/a/x/deep", "/reads/a/y")) {
            suite.create(path, CreateMode.PERSISTENT);
        }
        suite.create("/reads/a/mine", CreateMode.EPHEMERAL);
        suite.create("/reads/mine", CreateMode.EPHEMERAL);
        suite.other.create("/reads/theirs", ApiSuite.EMPTY, org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        ApiSuite.catchUp(zk);
        for (String path : Arrays.asList("/reads", "/reads/a", "/reads/b", "/reads/mine", "/reads/theirs", "/absent", "/zookeeper", "/zookeeper/quota")) {
            checkReads(suite, path);
        }
        suite.check("root", () -> ApiSuite.sorted(zk.getChildren("/", false)).contains("zookeeper"));
        for (String prefix : Arrays.asList("/reads", "/reads/a", "/reads/m", "/", "/none")) {
            suite.check("ephemerals below " + prefix, () -> ApiSuite.sorted(zk.getEphemerals(prefix)));
        }
        suite.check("ephemerals", () -> ApiSuite.sorted(zk.getEphemerals()).contains("/reads/mine"));
        suite.check("ephemerals of the other", () -> ApiSuite.sorted(suite.other.getEphemerals("/reads")));
        suite.check("sync of a missing znode", () -> {
            String[] response = new String[1];
            java.util.concurrent.CountDownLatch done = new java.util.concurrent.CountDownLatch(1);
            zk.sync("/absent", (code, path, context) -> {
                response[0] = code + " " + path;
                done.countDown();
            }, null);
            done.await();
            return response[0];
        });
    }

    private static void checkReads(ApiSuite suite, String path) throws Exception {
        ZooKeeper zk = suite.zk;
        suite.check("exists " + path, () -> suite.stat(zk.exists(path, false)));
        suite.check("data of " + path, () -> {
            Stat stat = new Stat();
            return zk.getData(path, false, stat).length + " " + suite.stat(stat);
        });
        suite.check("children of " + path, () -> ApiSuite.sorted(zk.getChildren(path, false)));
        suite.check("children and stat of " + path, () -> {
            Stat stat = new Stat();
            return ApiSuite.sorted(zk.getChildren(path, false, stat)) + " " + suite.stat(stat);
        });
        suite.check("descendants of " + path, () -> zk.getAllChildrenNumber(path));
        suite.check("ACL of " + path, () -> {
            Stat stat = new Stat();
            return zk.getACL(path, stat).toString().trim().replace("\n", " ") + " " + suite.stat(stat);
        });
    }
}
