// Setting and deleting, with every kind of version; what it leaves in the Stat of the znode and of its parent.
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooKeeper;

final class Writes {
    static void walk(Walk walk) throws Exception {
        ZooKeeper zk = walk.zk;
        walk.folder("/writes");
        walk.create("/writes/a", CreateMode.PERSISTENT);
        for (int version : new int[] {0, 0, 1, -1, -2, 7, Integer.MAX_VALUE, Integer.MIN_VALUE}) {
            walk.check("set with version " + version, () -> walk.stat(zk.setData("/writes/a", new byte[4], version)));
        }
        walk.check("set null", () -> walk.stat(zk.setData("/writes/a", null, -1)));
        walk.check("what was null", () -> zk.getData("/writes/a", false, null));
        walk.check("set what is not there", () -> zk.setData("/writes/none", Walk.NOTHING, -1));
        walk.check("set the root", () -> zk.setData("/", Walk.NOTHING, -1) != null);
        walk.check("set a megabyte", () -> walk.stat(zk.setData("/writes/a", new byte[1_000_000], -1)));
        walk.create("/writes/a/b", CreateMode.PERSISTENT);
        walk.check("parent after a create", () -> walk.stat(zk.exists("/writes/a", false)));
        walk.check("delete a parent", () -> delete(zk, "/writes/a", -1));
        walk.check("delete a parent with a wrong version", () -> delete(zk, "/writes/a", 99));
        for (int version : new int[] {1, -2, 0, 0}) {
            walk.check("delete with version " + version, () -> delete(zk, "/writes/a/b", version));
        }
        walk.check("parent after a delete", () -> walk.stat(zk.exists("/writes/a", false)));
        walk.check("delete what is not there", () -> delete(zk, "/writes/none", -1));
        walk.check("delete below what is not there", () -> delete(zk, "/writes/none/child", -1));
        walk.check("delete the root", () -> delete(zk, "/", -1));
        walk.check("delete what is the server's", () -> delete(zk, "/zookeeper/quota", -1));
        walk.check("delete its folder", () -> delete(zk, "/zookeeper", -1));
        walk.create("/writes/mine", CreateMode.EPHEMERAL);
        Walk.catchUp(walk.other);
        walk.check("delete another's ephemeral", () -> delete(walk.other, "/writes/mine", -1));
        Walk.catchUp(zk);
        walk.check("it is gone", () -> zk.exists("/writes/mine", false));
        walk.check("folder", () -> walk.stat(zk.exists("/writes", false)));
    }

    private static String delete(ZooKeeper zk, String path, int version) throws Exception {
        zk.delete(path, version);
        return "deleted";
    }
}
