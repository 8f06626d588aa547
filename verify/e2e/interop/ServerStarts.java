import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import org.apache.zookeeper.util.ServiceUtils;

/**
 * Starts ensembles of one server in this JVM, through QuorumPeerMain. Each input line is "write" or "read", a tab and
 * the path of a zoo.cfg. Each output line is "result", that path, and either "refused" and the exception, or
 * "started", the zxid that the server loaded and the znodes that a client reads, all separated by tabs.
 */
public class ServerStarts extends QuorumPeerMain {
  private final CompletableFuture<Long> loaded = new CompletableFuture<>();

  public static void main(String[] args) {
    ServiceUtils.setSystemExitProcedure(ServiceUtils.LOG_ONLY);
    // Most of a start is spent waiting for the election.
    ExecutorService pool = Executors.newFixedThreadPool(8);
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    input.lines().forEach(line -> {
      String[] fields = line.split("\t");
      pool.execute(() -> {
        try {
          String result = new ServerStarts().run(fields[1], fields[0].equals("write"));
          System.out.println("result\t" + fields[1] + "\t" + result);
        } catch (Exception failure) {
          failure.printStackTrace();
          System.exit(1);
        }
      });
    });
    System.exit(0);
  }

  @Override
  protected QuorumPeer getQuorumPeer() throws javax.security.sasl.SaslException {
    return new QuorumPeer() {
      @Override
      public synchronized void startLeaderElection() {
        loaded.complete(getLastLoggedZxid());
        super.startLeaderElection();
      }
    };
  }

  private String run(String file, boolean writes) throws Exception {
    Thread main = new Thread(() -> {
      try {
        QuorumPeerConfig config = new QuorumPeerConfig();
        config.parse(file);
        runFromConfig(config);
      } catch (Exception failure) {
        loaded.completeExceptionally(failure);
      }
    });
    main.start();
    Throwable refusal = loaded.handle((zxid, failure) -> failure).get(100, TimeUnit.SECONDS);
    if (refusal != null) return "refused\t" + (refusal.getCause() == null ? refusal : refusal.getCause());
    ZooKeeperServer server = awaitServing();
    ZooKeeper client = new ZooKeeper("127.0.0.1:" + quorumPeer.getClientPort(), 100_000, event -> {});
    if (writes) write(client, server);
    List<String> znodes = new ArrayList<>();
    for (String name : client.getChildren("/", false)) {
      if (name.equals("zookeeper")) continue;
      Stat stat = new Stat();
      byte[] data = client.getData("/" + name, false, stat);
      znodes.add(name + "=" + new String(data, StandardCharsets.UTF_8) + "@" + stat.getMzxid());
    }
    client.close();
    quorumPeer.shutdown();
    main.join();
    Collections.sort(znodes);
    return "started\t" + loaded.get() + "\t" + String.join(" ", znodes);
  }

  private ZooKeeperServer awaitServing() throws InterruptedException {
    for (int attempt = 0; attempt < 10_000; attempt++) {
      ZooKeeperServer server = quorumPeer.getActiveServer();
      if (server != null && server.isRunning() && quorumPeer.getZabState() == QuorumPeer.ZabState.BROADCAST) return server;
      Thread.sleep(10);
    }
    throw new IllegalStateException("the server loaded its data but does not serve");
  }

  /** Writes three logs. Each creates znodes and changes the value of one that all of them share. */
  private static void write(ZooKeeper client, ZooKeeperServer server) throws Exception {
    byte[] value = "value".getBytes(StandardCharsets.UTF_8);
    if (client.exists("/shared", false) == null)
      client.create("/shared", value, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    for (int index = 0; index < 9; index++) {
      if (index > 0 && index % 3 == 0) server.getZKDatabase().rollLog();
      String path = client.create("/n", value, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
      client.setData("/shared", path.getBytes(StandardCharsets.UTF_8), -1);
    }
  }
}
