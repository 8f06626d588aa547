// Several operations as one: all or nothing, and who is told what.
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

final class Transactions {
    static void walk(Walk walk) throws Exception {
        walk.folder("/multi");
        walk.create("/multi/a", CreateMode.PERSISTENT);
        writes(walk);
        refusals(walk);
        reads(walk);
        walk.check("folder", () -> walk.stat(walk.zk.exists("/multi", false)));
    }

    private static void writes(Walk walk) throws Exception {
        run(walk, "nothing at all");
        run(walk, "one check", Op.check("/multi/a", 0));
        run(walk, "each kind", create("/multi/b"), Op.setData("/multi/b", new byte[2], 0), Op.check("/multi/b", 1), Op.delete("/multi/b", 1));
        run(walk, "every mode", create("/multi/e", CreateMode.EPHEMERAL), create("/multi/s-", CreateMode.PERSISTENT_SEQUENTIAL),
            create("/multi/es-", CreateMode.EPHEMERAL_SEQUENTIAL), create("/multi/c", CreateMode.CONTAINER),
            Op.create("/multi/t", Walk.NOTHING, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_WITH_TTL, 3_600_000L),
            Op.create("/multi/ts-", Walk.NOTHING, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL_WITH_TTL, 3_600_000L));
        for (String name : Walk.sorted(walk.zk.getChildren("/multi", false))) {
            walk.check("made " + name, () -> walk.stat(walk.zk.exists("/multi/" + name, false)));
        }
        run(walk, "a tree and its end", create("/multi/x"), create("/multi/x/y"), create("/multi/x/y/z"), Op.delete("/multi/x/y/z", 0),
            Op.delete("/multi/x/y", 0), Op.delete("/multi/x", 0));
        run(walk, "counted twice", create("/multi/n-", CreateMode.PERSISTENT_SEQUENTIAL), create("/multi/n-", CreateMode.PERSISTENT_SEQUENTIAL));
        run(walk, "set twice", Op.setData("/multi/a", new byte[1], 0), Op.setData("/multi/a", new byte[5], 1));
        walk.check("through a transaction", () ->
            results(walk.zk.transaction().create("/multi/tx", Walk.NOTHING, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)
                .setData("/multi/tx", new byte[1], -1).check("/multi/tx", 1).delete("/multi/tx", -1).commit(), walk));
    }

    private static void refusals(Walk walk) throws Exception {
        Op fine = create("/multi/undone");
        Op wrong = Op.check("/multi/a", 99);
        run(walk, "the first fails", wrong, fine, fine);
        run(walk, "the second fails", fine, wrong, Op.setData("/multi/a", Walk.NOTHING, -1));
        run(walk, "the last fails", fine, Op.setData("/multi/a", Walk.NOTHING, -1), wrong);
        run(walk, "all fail", wrong, wrong);
        run(walk, "twice the same", fine, fine);
        run(walk, "absent: check", Op.check("/multi/none", -1));
        run(walk, "absent: delete", Op.delete("/multi/none", -1));
        run(walk, "absent: set", Op.setData("/multi/none", Walk.NOTHING, -1));
        run(walk, "absent: parent", create("/multi/none/child"));
        run(walk, "not empty", fine, create("/multi/undone/child"), Op.delete("/multi/undone", -1));
        run(walk, "child of an ephemeral", create("/multi/ephemeral", CreateMode.EPHEMERAL), create("/multi/ephemeral/child"));
        run(walk, "an empty ACL", fine, Op.create("/multi/acl", Walk.NOTHING, Collections.emptyList(), CreateMode.PERSISTENT));
        run(walk, "the root", Op.delete("/", -1));
        run(walk, "bad path", fine, create("/multi//a"));
        walk.check("nothing of it stayed", () -> walk.zk.exists("/multi/undone", false));
        walk.check("nor in the counter", () -> walk.create("/multi/n-", CreateMode.PERSISTENT_SEQUENTIAL));
    }

    private static void reads(Walk walk) throws Exception {
        run(walk, "reads", Op.getData("/multi/a"), Op.getChildren("/multi/a"), Op.getData("/"));
        run(walk, "reads of what is not there", Op.getData("/multi/none"), Op.getData("/multi/a"), Op.getChildren("/multi/none"));
        run(walk, "a read and a write", Op.getData("/multi/a"), Op.check("/multi/a", -1));
    }

    private static void run(Walk walk, String what, Op... parts) throws Exception {
        walk.check(what, () -> {
            ZooKeeper zk = walk.zk;
            try {
                return results(zk.multi(Arrays.asList(parts)), walk);
            } catch (KeeperException failure) {
                List<OpResult> parted = failure.getResults();
                return failure.code() + " " + failure.getPath() + " " + (parted == null ? null : results(parted, walk));
            }
        });
    }

    private static String results(List<OpResult> results, Walk walk) {
        List<String> shown = new ArrayList<>();
        for (OpResult result : results) shown.add(result(result, walk));
        return shown.toString();
    }

    private static String result(OpResult result, Walk walk) {
        if (result instanceof OpResult.CreateResult) {
            OpResult.CreateResult made = (OpResult.CreateResult) result;
            return "created " + made.getPath() + " " + walk.stat(made.getStat());
        }
        if (result instanceof OpResult.SetDataResult) return "set " + walk.stat(((OpResult.SetDataResult) result).getStat());
        if (result instanceof OpResult.ErrorResult) return "error " + ((OpResult.ErrorResult) result).getErr();
        if (result instanceof OpResult.GetDataResult) {
            OpResult.GetDataResult read = (OpResult.GetDataResult) result;
            return "data " + read.getData().length + " " + walk.stat(read.getStat());
        }
        if (result instanceof OpResult.GetChildrenResult) {
            return "children " + Walk.sorted(((OpResult.GetChildrenResult) result).getChildren());
        }
        return result.getClass().getSimpleName();
    }

    private static Op create(String path) {
        return create(path, CreateMode.PERSISTENT);
    }

    private static Op create(String path, CreateMode mode) {
        return Op.create(path, Walk.NOTHING, Ids.OPEN_ACL_UNSAFE, mode);
    }
}
