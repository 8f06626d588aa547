/** Recognizes which kind of program wrote a log entry. */

export const serverCode =
  /zookeeper\.server\.|\b[oa]\.z\.s(?:erver)?\.|\bo\.apache\.zookeeper\.s|\[myid[:=]\d+\]|QuorumPeer|QuorumCnxManager|NIOServerC|ZooKeeperServer(?:Main)?\b|SyncThread:/;

/** The Java client, Curator, ZkClient, Kafka, the C client, kazoo and ClickHouse. */
export const clientCode =
  /ClientCnxn|-SendThread\(|StaticHostProvider|org\.apache\.(?:zookeeper|curator)\.|I0Itec\.zkclient|kafka\.z(?:k|ookeeper)\.|ZOO_(?:INFO|WARN|ERROR)@|\bkazoo[./]|Coordination::|zkutil::/;

/** The frames of the Java runtime and of ZooKeeper's libraries do not show which program failed. */
export const foreignFrame =
  /\bat (?![\w.@]*\/*(?:java|javax|jdk|sun|com\.sun|io\.netty|io\.prometheus|org\.eclipse\.jetty|org\.apache\.jute|org\.apache\.zookeeper\.(?:common|data|proto|txn))\.)[\w.$/@]+\(/;

/** Apache's and Kafka's scripts, the entry points of the images, and a shell error about one of ZooKeeper's files. */
export const startScript =
  /JMX enabled by default|Using config: .*\.cfg|Starting [Zz]oo[Kk]eeper|\bzk(?:Server|Env)\.(?:sh|cmd)|zookeeper-server-start|zookeeperStart\.sh|Bitnami zookeeper|^zookeeper [\d:.]{11} |\/zookeeper\/\w+ (?:is )?writable|ZOOKEEPER_(?:CLIENT_PORT|SERVER_ID)|Client port not found|Detected Zookeeper ID|^\s*[^\s:]+: .*\/(?:zookeeper\b.*|myid\S*|zoo\.cfg\S*): /;

/** The name of a container or file, such as `demo-zookeeper-1`, `zk0` or `zookeeper.out`. */
export const serverName = /(?:^|[-_/:])(?:zookeeper|zoo|zk)[-_\d]*(?:(?:-\w+-server-[^/]*)?\.out)?$/i;

/** The code that loads, stores or applies data. The constructor of `FileTxnSnapLog` only checks the folders. */
export const dataCode =
  /Unable to load database|\bat [\w.]*\b(?:FileTxnSnapLog\.(?!<init>)|(?:FileTxnLog|FileSnap|SnapStream|ZKDatabase|DataTree|SerializeUtils|SyncRequestProcessor)[.$]|\w+\.(?:loadData|loadDataBase|processTxn|applyRequest|syncWithLeader)\()/;
