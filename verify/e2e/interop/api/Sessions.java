// Checks session timeouts, moves, passwords, closing and chroot.
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.HostProvider;

final class Sessions {
    static void runChecks(ApiSuite suite) throws Exception {
        suite.folder("/sessions");
        for (int timeoutMs : new int[] {2_000, 5_000, 10_000, 1_000_000_000}) {
            ZooKeeper client = ApiSuite.connect(suite.servers[0], timeoutMs);
            suite.check("timeout " + timeoutMs, client::getSessionTimeout);
            client.close();
        }
        moves(suite);
        invalidResumes(suite);
        closing(suite);
        chroot(suite);
    }

    /** A second client takes over the session on another member. */
    private static void moves(ApiSuite suite) throws Exception {
        BlockingQueue<KeeperState> firstStates = new LinkedBlockingQueue<>();
        ZooKeeper first = new ZooKeeper(suite.servers[0], 10000, event -> firstStates.add(event.getState()), false,
            new ConnectOnce(suite.servers[0]));
        suite.check("first", () -> firstStates.poll(ApiSuite.TIMEOUT_S, TimeUnit.SECONDS));
        first.create("/sessions/mine", ApiSuite.EMPTY, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        BlockingQueue<KeeperState> secondStates = new LinkedBlockingQueue<>();
        ZooKeeper second = new ZooKeeper(suite.servers[1], 10000, event -> secondStates.add(event.getState()),
            first.getSessionId(), first.getSessionPasswd());
        suite.check("second", () -> secondStates.poll(ApiSuite.TIMEOUT_S, TimeUnit.SECONDS));
        suite.check("the same session", () -> second.getSessionId() == first.getSessionId());
        suite.check("with its znode", () -> second.exists("/sessions/mine", false) != null);
        second.close();
        ApiSuite.catchUp(suite.zk);
        suite.check("closed by the second", () -> suite.zk.exists("/sessions/mine", false));
        first.close(1000);
    }

    /** Connects only once, so that the first client cannot reconnect and take the session back. */
    private static final class ConnectOnce implements HostProvider {
        private static final InetSocketAddress UNREACHABLE = new InetSocketAddress("127.0.0.1", 1);
        private final InetSocketAddress server;
        private boolean hasConnected;

        ConnectOnce(String address) {
            String[] parts = address.split(":");
            server = new InetSocketAddress(parts[0], Integer.parseInt(parts[1]));
        }

        @Override
        public int size() {
            return 1;
        }

        @Override
        public InetSocketAddress next(long spinDelay) {
            return hasConnected ? UNREACHABLE : server;
        }

        @Override
        public void onConnected() {
            hasConnected = true;
        }

        @Override
        public boolean updateServerList(Collection<InetSocketAddress> servers, InetSocketAddress current) {
            return false;
        }
    }

    private static void invalidResumes(ApiSuite suite) throws Exception {
        ZooKeeper owner = ApiSuite.connect(suite.servers[0]);
        byte[] wrong = owner.getSessionPasswd().clone();
        wrong[0] ^= 1;
        suite.check("a wrong password", () -> resume(suite.servers[0], owner.getSessionId(), wrong));
        suite.check("a wrong password elsewhere", () -> resume(suite.servers[1], owner.getSessionId(), wrong));
        suite.check("no password", () -> resume(suite.servers[0], owner.getSessionId(), new byte[16]));
        suite.check("unknown session", () -> resume(suite.servers[0], 0x1234, owner.getSessionPasswd()));
        suite.check("owner still connected", () -> owner.exists("/sessions", false) != null);
        long session = owner.getSessionId();
        byte[] password = owner.getSessionPasswd();
        owner.close();
        suite.check("a session that was closed", () -> resume(suite.servers[0], session, password));
    }

    private static String resume(String server, long session, byte[] password) throws Exception {
        BlockingQueue<KeeperState> states = new LinkedBlockingQueue<>();
        ZooKeeper impostor = new ZooKeeper(server, 10000, event -> states.add(event.getState()), session, password);
        KeeperState state = states.poll(ApiSuite.TIMEOUT_S, TimeUnit.SECONDS);
        String next = ApiSuite.outcome(() -> impostor.exists("/", false) != null);
        impostor.close(1000);
        return state + " " + next;
    }

    private static void closing(ApiSuite suite) throws Exception {
        ZooKeeper owner = ApiSuite.connect(suite.servers[1]);
        owner.create("/sessions/a", ApiSuite.EMPTY, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        ApiSuite.catchUp(suite.zk);
        suite.zk.exists("/sessions/a", suite.watcher("end"));
        suite.zk.getChildren("/sessions", suite.watcher("end"));
        owner.close();
        suite.check("events after close", suite::events);
        suite.check("request after close", () -> owner.exists("/", false));
        suite.check("parent", () -> suite.stat(suite.zk.exists("/sessions", false)));
    }

    private static void chroot(ApiSuite suite) throws Exception {
        ZooKeeper inside = ApiSuite.connect(suite.servers[0] + "/sessions/root");
        suite.check("missing chroot", () -> inside.create("/a", ApiSuite.EMPTY, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        suite.create("/sessions/root", CreateMode.PERSISTENT);
        suite.check("chroot", () -> inside.create("/a", ApiSuite.EMPTY, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        suite.check("chroot children", () -> inside.getChildren("/", false));
        inside.exists("/a", suite.watcher("inside"));
        inside.getChildren("/", suite.watcher("inside"));
        inside.addWatch("/", suite.watcher("persistent"), org.apache.zookeeper.AddWatchMode.PERSISTENT_RECURSIVE);
        inside.create("/a/b", ApiSuite.EMPTY, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        suite.check("chroot ephemerals", () -> inside.getEphemerals("/"));
        inside.delete("/a/b", -1);
        inside.delete("/a", -1);
        suite.check("chroot events", () -> ApiSuite.sorted(java.util.Arrays.asList(suite.events(inside).replaceAll("[\\[\\]]", "").split(", "))));
        inside.close();
    }
}
