// Checks the atomicity and per-operation results of multi.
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
    static void runChecks(ApiSuite suite) throws Exception {
        suite.folder("/multi");
        suite.create("/multi/a", CreateMode.PERSISTENT);
        writes(suite);
        errors(suite);
        reads(suite);
        suite.check("folder", () -> suite.stat(suite.zk.exists("/multi", false)));
    }

    private static void writes(ApiSuite suite) throws Exception {
        run(suite, "empty multi");
        run(suite, "one check", Op.check("/multi/a", 0));
        run(suite, "each kind", create("/multi/b"), Op.setData("/multi/b", new byte[2], 0), Op.check("/multi/b", 1), Op.delete("/multi/b", 1));
        run(suite, "every mode", create("/multi/e", CreateMode.EPHEMERAL), create("/multi/s-", CreateMode.PERSISTENT_SEQUENTIAL),
            create("/multi/es-", CreateMode.EPHEMERAL_SEQUENTIAL), create("/multi/c", CreateMode.CONTAINER),
            Op.create("/multi/t", ApiSuite.EMPTY, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_WITH_TTL, 3_600_000L),
            Op.create("/multi/ts-", ApiSuite.EMPTY, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL_WITH_TTL, 3_600_000L));
        for (String name : ApiSuite.sorted(suite.zk.getChildren("/multi", false))) {
            suite.check("created " + name, () -> suite.stat(suite.zk.exists("/multi/" + name, false)));
        }
        run(suite, "create and delete a subtree", create("/multi/x"), create("/multi/x/y"), create("/multi/x/y/z"), Op.delete("/multi/x/y/z", 0),
            Op.delete("/multi/x/y", 0), Op.delete("/multi/x", 0));
        run(suite, "two sequential creates", create("/multi/n-", CreateMode.PERSISTENT_SEQUENTIAL), create("/multi/n-", CreateMode.PERSISTENT_SEQUENTIAL));
        run(suite, "set twice", Op.setData("/multi/a", new byte[1], 0), Op.setData("/multi/a", new byte[5], 1));
        suite.check("through a transaction", () ->
            results(suite.zk.transaction().create("/multi/tx", ApiSuite.EMPTY, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)
                .setData("/multi/tx", new byte[1], -1).check("/multi/tx", 1).delete("/multi/tx", -1).commit(), suite));
    }

    private static void errors(ApiSuite suite) throws Exception {
        Op valid = create("/multi/undone");
        Op wrong = Op.check("/multi/a", 99);
        run(suite, "the first fails", wrong, valid, valid);
        run(suite, "the second fails", valid, wrong, Op.setData("/multi/a", ApiSuite.EMPTY, -1));
        run(suite, "the last fails", valid, Op.setData("/multi/a", ApiSuite.EMPTY, -1), wrong);
        run(suite, "all fail", wrong, wrong);
        run(suite, "duplicate create", valid, valid);
        run(suite, "absent: check", Op.check("/multi/none", -1));
        run(suite, "absent: delete", Op.delete("/multi/none", -1));
        run(suite, "absent: set", Op.setData("/multi/none", ApiSuite.EMPTY, -1));
        run(suite, "absent: parent", create("/multi/none/child"));
        run(suite, "not empty", valid, create("/multi/undone/child"), Op.delete("/multi/undone", -1));
        run(suite, "child of an ephemeral", create("/multi/ephemeral", CreateMode.EPHEMERAL), create("/multi/ephemeral/child"));
        run(suite, "an empty ACL", valid, Op.create("/multi/acl", ApiSuite.EMPTY, Collections.emptyList(), CreateMode.PERSISTENT));
        run(suite, "the root", Op.delete("/", -1));
        run(suite, "bad path", valid, create("/multi//a"));
        suite.check("create rolled back", () -> suite.zk.exists("/multi/undone", false));
        suite.check("counter rolled back", () -> suite.create("/multi/n-", CreateMode.PERSISTENT_SEQUENTIAL));
    }

    private static void reads(ApiSuite suite) throws Exception {
        run(suite, "reads", Op.getData("/multi/a"), Op.getChildren("/multi/a"), Op.getData("/"));
        run(suite, "reads of a missing znode", Op.getData("/multi/none"), Op.getData("/multi/a"), Op.getChildren("/multi/none"));
        run(suite, "a read and a write", Op.getData("/multi/a"), Op.check("/multi/a", -1));
    }

    private static void run(ApiSuite suite, String label, Op... parts) throws Exception {
        suite.check(label, () -> {
            ZooKeeper zk = suite.zk;
            try {
                return results(zk.multi(Arrays.asList(parts)), suite);
            } catch (KeeperException failure) {
                List<OpResult> opResults = failure.getResults();
                return failure.code() + " " + failure.getPath() + " " + (opResults == null ? null : results(opResults, suite));
            }
        });
    }

    private static String results(List<OpResult> results, ApiSuite suite) {
        List<String> formatted = new ArrayList<>();
        for (OpResult result : results) formatted.add(result(result, suite));
        return formatted.toString();
    }

    private static String result(OpResult result, ApiSuite suite) {
        if (result instanceof OpResult.CreateResult) {
            OpResult.CreateResult created = (OpResult.CreateResult) result;
            return "created " + created.getPath() + " " + suite.stat(created.getStat());
        }
        if (result instanceof OpResult.SetDataResult) return "set " + suite.stat(((OpResult.SetDataResult) result).getStat());
        if (result instanceof OpResult.ErrorResult) return "error " + ((OpResult.ErrorResult) result).getErr();
        if (result instanceof OpResult.GetDataResult) {
            OpResult.GetDataResult read = (OpResult.GetDataResult) result;
            return "data " + read.getData().length + " " + suite.stat(read.getStat());
        }
        if (result instanceof OpResult.GetChildrenResult) {
            return "children " + ApiSuite.sorted(((OpResult.GetChildrenResult) result).getChildren());
        }
        return result.getClass().getSimpleName();
    }

    private static Op create(String path) {
        return create(path, CreateMode.PERSISTENT);
    }

    private static Op create(String path, CreateMode mode) {
        return Op.create(path, ApiSuite.EMPTY, Ids.OPEN_ACL_UNSAFE, mode);
    }
}
