import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** A service that opens a new client after each expiry. `testing/recovery-programs/variants.ts` gives its steps. */
public final class RecoveringService {
  private interface Request {
    void send() throws KeeperException, InterruptedException;
  }

  private static volatile ZooKeeper current;
  private static int pauseMinMs;
  private static int pauseMaxMs;
  private static boolean isVersioned;

  public static void main(String[] args) throws Exception {
    pauseMinMs = Integer.parseInt(args[2]);
    pauseMaxMs = Integer.parseInt(args[3]);
    isVersioned = Boolean.parseBoolean(args[4]);
    String ownWord = randomWord();
    for (int expiries = 0; ; expiries++) {
      CountDownLatch expired = new CountDownLatch(1);
      current = new ZooKeeper(args[0], 4000, event -> {
        if (event.getState() == Watcher.Event.KeeperState.Expired) expired.countDown();
      });
      String suffix = switch (args[1]) {
        case "pid" -> String.valueOf(ProcessHandle.current().pid());
        case "perProcess" -> ownWord;
        case "perSession" -> randomWord();
        default -> "main";
      };
      for (String step : List.of(args).subList(5, args.length)) {
        String[] fields = step.split(":");
        if (Integer.parseInt(fields[2]) <= expiries && expiries <= Integer.parseInt(fields[3]))
          runStep(current, fields[0], fields[1], "worker-" + suffix);
      }
      System.out.println("READY " + expiries);
      expired.await();
      current.close();
    }
  }

  private static void runStep(ZooKeeper client, String action, String path, String name) {
    for (int end = 1; end <= path.length(); end++)
      if (end == path.length() || path.charAt(end) == '/') create(client, path.substring(0, end), CreateMode.PERSISTENT);
    switch (action) {
      case "register" -> create(client, path + "/" + name, CreateMode.EPHEMERAL);
      case "registerAgain" -> create(client, path + "/" + name + "-" + randomWord(), CreateMode.EPHEMERAL);
      case "registerPersistent" -> create(client, path + "/" + name, CreateMode.PERSISTENT);
      case "watchData", "watchChildren" -> follow(client, path, action.equals("watchData"));
      default -> new Thread(() -> repeat(client, action, path)).start();
    }
  }

  private static void create(ZooKeeper client, String path, CreateMode mode) {
    retry(() -> client.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, mode));
  }

  private static void follow(ZooKeeper client, String path, boolean isData) {
    Watcher again = event -> {
      if (event.getType() != Watcher.Event.EventType.None) follow(client, path, isData);
    };
    retry(() -> System.out.println(isData
        ? "setting " + new String(client.getData(path, again, null), StandardCharsets.UTF_8)
        : "list " + client.getChildren(path, again)));
  }

  private static void repeat(ZooKeeper owner, String action, String path) {
    Integer version = null;
    for (;;) {
      pause(ThreadLocalRandom.current().nextInt(pauseMinMs, pauseMaxMs + 1));
      if (current != owner && !action.equals("writeForEver")) return;
      try {
        if (action.equals("read")) {
          current.getData(path, false, null);
          continue;
        }
        if (version == null) version = isVersioned ? current.exists(path, false).getVersion() : -1;
        int written = current.setData(path, new byte[] {1}, version).getVersion();
        version = isVersioned ? written : -1;
      } catch (KeeperException failure) {
        if (failure.code() == KeeperException.Code.BADVERSION) System.out.println("conflict");
        version = null;
      } catch (InterruptedException failure) {
        throw new IllegalStateException(failure);
      }
    }
  }

  /** After an expiry, the next session repeats every step. */
  private static void retry(Request request) {
    for (;; pause(300)) {
      try {
        request.send();
        return;
      } catch (KeeperException.NodeExistsException | KeeperException.SessionExpiredException ended) {
        return;
      } catch (KeeperException.ConnectionLossException failure) {
        System.out.println("connection lost");
      } catch (KeeperException | InterruptedException failure) {
        throw new IllegalStateException(failure);
      }
    }
  }

  private static void pause(int durationMs) {
    try {
      Thread.sleep(durationMs);
    } catch (InterruptedException failure) {
      throw new IllegalStateException(failure);
    }
  }

  private static String randomWord() {
    return new String(ThreadLocalRandom.current().ints(7, 'a', 'z' + 1).toArray(), 0, 7);
  }
}
