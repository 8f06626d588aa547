// How a session begins, moves and ends; and clients that see only a part of the tree.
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
    static void walk(Walk walk) throws Exception {
        walk.folder("/sessions");
        for (int timeoutMs : new int[] {2_000, 5_000, 10_000, 1_000_000_000}) {
            ZooKeeper client = Walk.connect(walk.servers[0], timeoutMs);
            walk.check("timeout " + timeoutMs, client::getSessionTimeout);
            client.close();
        }
        moves(walk);
        claims(walk);
        ends(walk);
        chroot(walk);
    }

    /** The same session from a second client, at another member: the first is sent away. */
    private static void moves(Walk walk) throws Exception {
        BlockingQueue<KeeperState> firstStates = new LinkedBlockingQueue<>();
        ZooKeeper first = new ZooKeeper(walk.servers[0], 10000, event -> firstStates.add(event.getState()), false,
            new OneWay(walk.servers[0]));
        walk.check("first", () -> firstStates.poll(Walk.PATIENCE_S, TimeUnit.SECONDS));
        first.create("/sessions/mine", Walk.NOTHING, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        BlockingQueue<KeeperState> secondStates = new LinkedBlockingQueue<>();
        ZooKeeper second = new ZooKeeper(walk.servers[1], 10000, event -> secondStates.add(event.getState()),
            first.getSessionId(), first.getSessionPasswd());
        walk.check("second", () -> secondStates.poll(Walk.PATIENCE_S, TimeUnit.SECONDS));
        walk.check("the same session", () -> second.getSessionId() == first.getSessionId());
        walk.check("with its znode", () -> second.exists("/sessions/mine", false) != null);
        second.close();
        Walk.catchUp(walk.zk);
        walk.check("closed by the second", () -> walk.zk.exists("/sessions/mine", false));
        first.close(1000);
    }

    /** Leads to a server once: who is sent away from there does not come back and take the session again. */
    private static final class OneWay implements HostProvider {
        private static final InetSocketAddress NOWHERE = new InetSocketAddress("127.0.0.1", 1);
        private final InetSocketAddress server;
        private boolean isOver;

        OneWay(String address) {
            String[] parts = address.split(":");
            server = new InetSocketAddress(parts[0], Integer.parseInt(parts[1]));
        }

        @Override
        public int size() {
            return 1;
        }

        @Override
        public InetSocketAddress next(long spinDelay) {
            return isOver ? NOWHERE : server;
        }

        @Override
        public void onConnected() {
            isOver = true;
        }

        @Override
        public boolean updateServerList(Collection<InetSocketAddress> servers, InetSocketAddress current) {
            return false;
        }
    }

    private static void claims(Walk walk) throws Exception {
        ZooKeeper owner = Walk.connect(walk.servers[0]);
        byte[] wrong = owner.getSessionPasswd().clone();
        wrong[0] ^= 1;
        walk.check("a wrong password", () -> claim(walk.servers[0], owner.getSessionId(), wrong));
        walk.check("a wrong password elsewhere", () -> claim(walk.servers[1], owner.getSessionId(), wrong));
        walk.check("no password", () -> claim(walk.servers[0], owner.getSessionId(), new byte[16]));
        walk.check("a session that never was", () -> claim(walk.servers[0], 0x1234, owner.getSessionPasswd()));
        walk.check("the owner goes on", () -> owner.exists("/sessions", false) != null);
        long session = owner.getSessionId();
        byte[] password = owner.getSessionPasswd();
        owner.close();
        walk.check("a session that was closed", () -> claim(walk.servers[0], session, password));
    }

    private static String claim(String server, long session, byte[] password) throws Exception {
        BlockingQueue<KeeperState> states = new LinkedBlockingQueue<>();
        ZooKeeper thief = new ZooKeeper(server, 10000, event -> states.add(event.getState()), session, password);
        KeeperState state = states.poll(Walk.PATIENCE_S, TimeUnit.SECONDS);
        String next = Walk.outcome(() -> thief.exists("/", false) != null);
        thief.close(1000);
        return state + " " + next;
    }

    private static void ends(Walk walk) throws Exception {
        ZooKeeper owner = Walk.connect(walk.servers[1]);
        owner.create("/sessions/a", Walk.NOTHING, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        Walk.catchUp(walk.zk);
        walk.zk.exists("/sessions/a", walk.watcher("end"));
        walk.zk.getChildren("/sessions", walk.watcher("end"));
        owner.close();
        walk.check("told of the end", walk::events);
        walk.check("asked after its end", () -> owner.exists("/", false));
        walk.check("parent", () -> walk.stat(walk.zk.exists("/sessions", false)));
    }

    private static void chroot(Walk walk) throws Exception {
        ZooKeeper inside = Walk.connect(walk.servers[0] + "/sessions/root");
        walk.check("chroot that is not there", () -> inside.create("/a", Walk.NOTHING, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        walk.create("/sessions/root", CreateMode.PERSISTENT);
        walk.check("chroot", () -> inside.create("/a", Walk.NOTHING, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        walk.check("its root", () -> inside.getChildren("/", false));
        inside.exists("/a", walk.watcher("inside"));
        inside.getChildren("/", walk.watcher("inside"));
        inside.addWatch("/", walk.watcher("lasting"), org.apache.zookeeper.AddWatchMode.PERSISTENT_RECURSIVE);
        inside.create("/a/b", Walk.NOTHING, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        walk.check("its ephemerals", () -> inside.getEphemerals("/"));
        inside.delete("/a/b", -1);
        inside.delete("/a", -1);
        walk.check("its events", () -> Walk.sorted(java.util.Arrays.asList(walk.events(inside).replaceAll("[\\[\\]]", "").split(", "))));
        inside.close();
    }
}
