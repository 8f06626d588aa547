import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

/** Executes the lines of request-mix.ts with Apache's Java client. Usage: ScriptedClient CONNECT */
public final class ScriptedClient {
  private static final byte[] VALUE = "private-value".getBytes(StandardCharsets.UTF_8);
  private static final int TIMEOUT_MS = 20_000;

  public static void main(String[] args) throws Exception {
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    ZooKeeper client = null;
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      if (client == null || !client.getState().isAlive()) client = new ZooKeeper(args[0], TIMEOUT_MS, event -> {});
      String[] words = line.split(" ");
      try {
        execute(client, words[0], words[1], words[2]);
      } catch (KeeperException expected) {
        // The relay has recorded the result.
      }
    }
    if (client != null) client.close();
  }

  private static void execute(ZooKeeper client, String command, String path, String argument)
      throws KeeperException, InterruptedException {
    boolean watch = argument.equals("1");
    switch (command) {
      case "get" -> client.getData(path, watch, null);
      case "exists" -> client.exists(path, watch);
      case "children" -> client.getChildren(path, watch);
      case "sync" -> client.sync(path, (code, synced, context) -> {}, null);
      case "create" -> client.create(path, VALUE, Ids.OPEN_ACL_UNSAFE, CreateMode.fromFlag(Integer.parseInt(argument)));
      case "set" -> client.setData(path, VALUE, Integer.parseInt(argument));
      case "delete" -> client.delete(path, Integer.parseInt(argument));
      case "multi" -> client.multi(
          List.of(Op.setData(path, VALUE, -1), Op.create(argument, VALUE, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)));
      case "burst" -> burst(client, path, Integer.parseInt(argument));
      case "login" -> client.addAuthInfo("digest", argument.getBytes(StandardCharsets.UTF_8));
      case "print" -> System.out.println(argument);
      default -> throw new IllegalArgumentException("unknown command " + command);
    }
  }

  private static void burst(ZooKeeper client, String path, int count) throws InterruptedException {
    CountDownLatch replies = new CountDownLatch(count);
    for (int sent = 0; sent < count; sent++) {
      client.getData(path, false, (code, read, context, data, stat) -> replies.countDown(), null);
    }
    replies.await();
  }
}
