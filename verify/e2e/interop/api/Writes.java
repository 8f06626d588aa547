// Checks versioned setData and delete, and their effect on the Stat of the znode and its parent.
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooKeeper;

final class Writes {
    static void runChecks(ApiSuite suite) throws Exception {
        ZooKeeper zk = suite.zk;
        suite.folder("/writes");
        suite.create("/writes/a", CreateMode.PERSISTENT);
        for (int version : new int[] {0, 0, 1, -1, -2, 7, Integer.MAX_VALUE, Integer.MIN_VALUE}) {
            suite.check("set with version " + version, () -> suite.stat(zk.setData("/writes/a", new byte[4], version)));
        }
        suite.check("set null", () -> suite.stat(zk.setData("/writes/a", null, -1)));
        suite.check("get null data", () -> zk.getData("/writes/a", false, null));
        suite.check("set a missing znode", () -> zk.setData("/writes/none", ApiSuite.EMPTY, -1));
        suite.check("set the root", () -> zk.setData("/", ApiSuite.EMPTY, -1) != null);
        suite.check("set a megabyte", () -> suite.stat(zk.setData("/writes/a", new byte[1_000_000], -1)));
        suite.create("/writes/a/b", CreateMode.PERSISTENT);
        suite.check("parent after a create", () -> suite.stat(zk.exists("/writes/a", false)));
        suite.check("delete a parent", () -> delete(zk, "/writes/a", -1));
        suite.check("delete a parent with a wrong version", () -> delete(zk, "/writes/a", 99));
        for (int version : new int[] {1, -2, 0, 0}) {
            suite.check("delete with version " + version, () -> delete(zk, "/writes/a/b", version));
        }
        suite.check("parent after a delete", () -> suite.stat(zk.exists("/writes/a", false)));
        suite.check("delete a missing znode", () -> delete(zk, "/writes/none", -1));
        suite.check("delete below a missing znode", () -> delete(zk, "/writes/none/child", -1));
        suite.check("delete the root", () -> delete(zk, "/", -1));
        suite.check("delete /zookeeper/quota", () -> delete(zk, "/zookeeper/quota", -1));
        suite.check("delete /zookeeper", () -> delete(zk, "/zookeeper", -1));
        suite.create("/writes/mine", CreateMode.EPHEMERAL);
        ApiSuite.catchUp(suite.other);
        suite.check("delete another's ephemeral", () -> delete(suite.other, "/writes/mine", -1));
        ApiSuite.catchUp(zk);
        suite.check("exists after delete", () -> zk.exists("/writes/mine", false));
        suite.check("folder", () -> suite.stat(zk.exists("/writes", false)));
    }

    private static String delete(ZooKeeper zk, String path, int version) throws Exception {
        zk.delete(path, version);
        return "deleted";
    }
}
