// Runs the Apache lock, queue and election recipes with several clients.
import java.util.Collections;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.recipes.leader.LeaderElectionSupport;
import org.apache.zookeeper.recipes.lock.LockListener;
import org.apache.zookeeper.recipes.lock.WriteLock;
import org.apache.zookeeper.recipes.queue.DistributedQueue;

public final class Recipes {
    private static final int TIMEOUT_S = 20;
    private static final int CONTENDERS = 4;

    public static void main(String[] servers) throws Exception {
        ZooKeeper first = connect(servers[0]);
        ZooKeeper second = connect(servers[1]);
        for (String folder : new String[] {"/lock", "/queue", "/election"}) {
            first.create(folder, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
        // The recipes assume that their server already has the parent znodes.
        catchUp(second);
        lock(servers);
        queue(first, second);
        election(first, second);
        first.close();
        second.close();
    }

    private static void lock(String[] servers) throws Exception {
        List<String> order = Collections.synchronizedList(new ArrayList<>());
        Semaphore acquired = new Semaphore(0);
        List<WriteLock> locks = new ArrayList<>();
        for (int i = 0; i < CONTENDERS; i++) {
            String name = "contender " + i;
            // WriteLock identifies contenders by session, so each needs its own client.
            ZooKeeper client = connect(servers[i % servers.length]);
            catchUp(client);
            WriteLock lock = new WriteLock(client, "/lock", Ids.OPEN_ACL_UNSAFE);
            lock.setLockListener(new LockListener() {
                @Override
                public void lockAcquired() {
                    order.add(name);
                    acquired.release();
                }

                @Override
                public void lockReleased() { }
            });
            lock.lock();
            locks.add(lock);
        }
        for (WriteLock lock : locks) {
            if (!acquired.tryAcquire(TIMEOUT_S, TimeUnit.SECONDS)) order.add("nobody");
            lock.unlock();
            lock.getZookeeper().close();
        }
        System.out.println("lock => " + order);
    }

    private static void queue(ZooKeeper first, ZooKeeper second) throws Exception {
        DistributedQueue producer = new DistributedQueue(first, "/queue", Ids.OPEN_ACL_UNSAFE);
        DistributedQueue consumer = new DistributedQueue(second, "/queue", Ids.OPEN_ACL_UNSAFE);
        Thread producerThread = new Thread(() -> {
            try {
                for (String item : new String[] {"a", "b", "c"}) producer.offer(item.getBytes());
            } catch (Exception failure) {
                System.out.println("queue, offer => " + failure);
            }
        });
        producerThread.start();
        StringBuilder taken = new StringBuilder();
        for (int i = 0; i < 3; i++) taken.append(new String(consumer.take()));
        producerThread.join();
        System.out.println("queue, taken => " + taken);
        System.out.println("queue, polled when empty => " + consumer.poll());
        try {
            consumer.remove();
        } catch (NoSuchElementException failure) {
            System.out.println("queue, removed when empty => refused");
        }
    }

    private static void election(ZooKeeper first, ZooKeeper second) throws Exception {
        CountDownLatch isReady = new CountDownLatch(1);
        CountDownLatch isSecondElected = new CountDownLatch(1);
        LeaderElectionSupport one = candidate(first, "one");
        one.start();
        LeaderElectionSupport two = candidate(second, "two");
        two.addListener(event -> {
            if (event == LeaderElectionSupport.EventType.READY_COMPLETE) isReady.countDown();
            if (event == LeaderElectionSupport.EventType.ELECTED_COMPLETE) isSecondElected.countDown();
        });
        two.start();
        isReady.await(TIMEOUT_S, TimeUnit.SECONDS);
        System.out.println("election, leader => " + two.getLeaderHostName());
        one.stop();
        System.out.println("election, takes over => " + isSecondElected.await(TIMEOUT_S, TimeUnit.SECONDS));
        System.out.println("election, next leader => " + two.getLeaderHostName());
        two.stop();
    }

    private static LeaderElectionSupport candidate(ZooKeeper zk, String name) {
        LeaderElectionSupport candidate = new LeaderElectionSupport();
        candidate.setZooKeeper(zk);
        candidate.setRootNodeName("/election");
        candidate.setHostName(name);
        return candidate;
    }

    private static void catchUp(ZooKeeper zk) throws Exception {
        CountDownLatch synced = new CountDownLatch(1);
        zk.sync("/", (code, path, context) -> synced.countDown(), null);
        synced.await(TIMEOUT_S, TimeUnit.SECONDS);
    }

    private static ZooKeeper connect(String server) throws Exception {
        CountDownLatch connected = new CountDownLatch(1);
        ZooKeeper client = new ZooKeeper(server, 10000, event -> {
            if (event.getState() == Watcher.Event.KeeperState.SyncConnected) connected.countDown();
        });
        connected.await(TIMEOUT_S, TimeUnit.SECONDS);
        return client;
    }
}
