// Queues Curator clients for locks and an election, prints who acquires them, and waits for the end of its input.
import java.util.concurrent.CountDownLatch;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessReadWriteLock;
import org.apache.curator.retry.RetryOneTime;

public final class Contenders {
    private interface Recipe {
        void acquire(CuratorFramework client, String path, String name) throws Exception;
    }

    private static String server;

    public static void main(String[] args) throws Exception {
        server = args[0];
        Recipe mutex = (client, path, name) -> new InterProcessMutex(client, path).acquire();
        Recipe read = (client, path, name) -> new InterProcessReadWriteLock(client, path).readLock().acquire();
        Recipe write = (client, path, name) -> new InterProcessReadWriteLock(client, path).writeLock().acquire();
        Recipe latch = (client, path, name) -> {
            LeaderLatch candidate = new LeaderLatch(client, path, name);
            candidate.start();
            candidate.await();
        };
        contend(mutex, "/curator/mutex", "a").await();
        contend(mutex, "/curator/mutex", "b");
        contend(mutex, "/curator/mutex", "c");
        contend(latch, "/curator/primary", "a").await();
        contend(latch, "/curator/primary", "b");
        contend(latch, "/curator/primary", "c");
        contend(read, "/curator/shared", "a").await();
        contend(read, "/curator/shared", "b").await();
        contend(write, "/curator/shared", "c");
        contend(read, "/curator/shared", "d");
        System.out.println("ready");
        System.in.read();
        System.exit(0);
    }

    private static CountDownLatch contend(Recipe recipe, String path, String name) throws Exception {
        CuratorFramework client = CuratorFrameworkFactory.builder()
                .connectString(server)
                .ensembleTracker(false)
                .retryPolicy(new RetryOneTime(100))
                .defaultData(name.getBytes())
                .build();
        client.start();
        client.createContainers(path);
        int before = client.getChildren().forPath(path).size();
        CountDownLatch held = new CountDownLatch(1);
        new Thread(() -> {
            try {
                recipe.acquire(client, path, name);
            } catch (Exception failure) {
                throw new IllegalStateException(failure);
            }
            System.out.println("holds " + path + " " + name);
            held.countDown();
        }).start();
        while (client.getChildren().forPath(path).size() == before) {
            Thread.sleep(10);
        }
        return held;
    }
}
