import java.util.concurrent.BlockingDeque;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;

/**
 * The baseline of the export benchmark: reads the data and ACL of every znode of a subtree with the asynchronous
 * API, and lists only the znodes that have children. Prints the number of znodes and its CPU time in milliseconds.
 *
 * <p>Usage: PipelinedWalk SERVERS PATH
 */
public final class PipelinedWalk {
  private static final int ZNODES_IN_FLIGHT = 1_000;
  private static final String END = "";

  private final BlockingDeque<String> paths = new LinkedBlockingDeque<>();
  private final Semaphore slots = new Semaphore(ZNODES_IN_FLIGHT);
  private final AtomicInteger unfinished = new AtomicInteger(1);
  private final ZooKeeper client;

  private PipelinedWalk(ZooKeeper client) {
    this.client = client;
  }

  public static void main(String[] args) throws Exception {
    CountDownLatch connected = new CountDownLatch(1);
    ZooKeeper client = new ZooKeeper(args[0], 40_000, event -> {
      if (event.getState() == KeeperState.SyncConnected) connected.countDown();
    });
    connected.await();
    int count = new PipelinedWalk(client).walk(args[1]);
    client.close();
    long cpuMs = ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis();
    System.out.println(count + " " + cpuMs);
  }

  private int walk(String root) throws InterruptedException {
    int count = 0;
    for (String path = root; !path.equals(END); path = paths.takeLast()) {
      slots.acquire();
      read(path);
      count++;
    }
    return count;
  }

  /** Responses arrive in request order, so a znode is complete with its last response. */
  private void read(String path) {
    client.getACL(path, null, (code, unused, context, acl, stat) -> check(code, path), null);
    client.getData(path, false, (code, unused, context, data, stat) -> {
      check(code, path);
      if (stat.getNumChildren() == 0) finish();
      else list(path);
    }, null);
  }

  private void list(String path) {
    client.getChildren(path, false, (code, unused, context, names) -> {
      check(code, path);
      unfinished.addAndGet(names.size());
      for (String name : names) paths.add(path + "/" + name);
      finish();
    }, null);
  }

  private void finish() {
    slots.release();
    if (unfinished.decrementAndGet() == 0) paths.add(END);
  }

  private static void check(int code, String path) {
    if (code == Code.OK.intValue()) return;
    System.err.println(path + ": " + Code.get(code));
    System.exit(1);
  }
}
