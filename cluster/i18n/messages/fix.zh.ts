/** Chinese fixes for the causes of an outage. */
import type { Translation } from '../template.ts';
import type { fixMessages } from './fix.en.ts';

export const fix: Translation<typeof fixMessages> = {
  deletedFiles:
    '保持服务器运行，并用 `muster export` 保存它的树。然后按计划操作，计划会在任何重启之前把树写入磁盘。',

  emptySnapshots: '保持服务器运行，扩大存储卷或删除 `version-2` 之外的文件。在它写出有效快照之前不要清理。',
  diskFull:
    '扩大 `{dataDir}` 所在的存储卷，或删除 `version-2` 之外的文件。服务器写出有效快照后，设置 `autopurge.purgeInterval=1` 来清除旧快照。切勿手动删除事务日志。',
  orInodes: '如果 `df -h` 显示仍有空间，请用 `df -i` 检查 inode。Docker Desktop 另有自己的磁盘上限。',

  readOnlyMount:
    '在 `{file}` 所在目录挂载可写的存储卷。ConfigMap 和 `readOnlyRootFilesystem` 都是只读的。如果该卷以前可写，请在 `dmesg` 中查找磁盘错误。',
  logFolder: '将 `ZOO_LOG_DIR`（Kafka 为 `LOG_DIR`）设为服务器用户可写的目录，或让该用户可以写入 `{file}`。',
  bitnamiVolume:
    '把挂载的目录交给镜像的用户：在主机上运行 `chown -R 1001:1001 FOLDER`。使用 Helm 时，设置 `volumePermissions.enabled=true` 或 `fsGroup: 1001`。',
  failedChown:
    '容器无权更改 `{file}` 的属主。请以存储卷属主的身份运行容器（`user:` 或 `runAsUser`），或使用命名卷。NFS 需要在其服务器上设置属主。',
  permissionDenied:
    '让服务器的用户可以写入 `{file}`，并用 `chown -R` 把数据目录交给该用户。多数镜像以用户 1000 运行。在 Kubernetes 中请设置 `securityContext.fsGroup`。',
  orDataPath: '路径可能有误：检查 `dataDir` 是否存在，且不含引号或行尾空格。在 Windows 上请使用正斜杠。',
  orIgnoredGroup:
    'NFS 和 `hostPath` 卷会忽略 `fsGroup`：用 `ls -ln` 检查属主，并在主机上或 init 容器中更改。',
  orSelinux: 'SELinux 可能拒绝了访问：如果 `getenforce` 输出 `Enforcing`，请给挂载加上 `:Z`。',

  killedForMemory: '提高容器或主机的内存上限，或把 `-Xmx` 降到上限的三分之二左右。增大堆会使情况更糟。',
  hostOutOfMemory:
    '调低 `JVMFLAGS` 或 `KAFKA_HEAP_OPTS` 中的 `-Xms` 和 `-Xmx`，使其不超过 `free -m` 显示的空闲内存，或增加内存。',
  orSeccomp:
    '如果输出提到 `pthread_create` 或线程，说明旧版 Docker 阻止了创建线程：检查 `docker version`，并升级到 20.10.10 或更高版本。',
  threadLimit:
    '提高线程数上限：`ulimit -u`、systemd 的 `TasksMax` 或容器的 PID 上限。用 `ps -eLf` 检查是否有其他进程耗尽了线程。增大堆没有帮助。',
  otherMemory: '根据错误所指，在 JVM 选项中调高 `-XX:MaxDirectMemorySize` 或 `-XX:MaxMetaspaceSize`。',
  outOfMemory:
    '在每台服务器上把 `SERVER_JVMFLAGS` 或 `KAFKA_HEAP_OPTS` 中的 `-Xmx`（Bitnami 为 `ZOO_HEAP_SIZE`）调到最新快照大小的数倍，并保持低于内存上限。',
  orGrowth: '可能有应用在不断写入：`muster du --dir COPY` 会显示最大的子树。',

  missingMyid:
    '把本主机 `server.N` 行中的 N 写入 `{dataDir}/myid`。如果该服务器以前运行过，请先确认其存储卷已挂载，否则它会以空数据启动。',
  orMyidElsewhere:
    '如果文件已存在，请检查它是否直接位于 `dataDir` 下，且没有被命名为 `myid.txt`。在 Windows 上，`dataDir` 请使用正斜杠。',
  orSingleServer:
    '镜像根据 `ZOO_MY_ID`、`ZOO_SERVER_ID` 或 `ZOOKEEPER_SERVER_ID` 把该文件写入它自己的数据文件夹，挂载的 `zoo.cfg` 也必须使用该文件夹。Bitnami 镜像仅在该文件夹为空时才写入。',

  idNotInPeerList:
    '使 `{dataDir}/myid` 与本主机的 `server.N` 行一致；如果缺少该行，请添加。在容器中，请检查 ID 变量、`ZOO_SERVERS` 和副本数。',
  orDynamicList: '存储卷上可能留有旧的列表：检查 `dynamicConfigFile` 所指的文件是否包含本服务器的行。',

  duplicateId:
    '在每台主机上，把 `myid` 设为该主机自己的 `server.N` 行中的 N。在容器中还要更正 `ZOO_MY_ID` 或 `ZOO_SERVER_ID`，并让每台服务器使用各自的存储卷。',
  orOwnAddress:
    '对等服务器的行可能指回了本服务器：检查其他 `server.N` 行中是否有 `0.0.0.0`、`localhost` 或负载均衡器。',

  invalidMyid:
    '在 `{dataDir}/myid` 中只写入本主机 `server.N` 行中的 N，使用纯 ASCII，不带空格或引号。如果文件为空，请检查磁盘是否已满。',
  foreignAddress:
    '检查 `myid` 是否与本主机的 `server.N` 行一致。如果一致，且该地址是公网、NAT 或 Service 地址，请设置 `quorumListenOnAllIPs=true`。',
  orStaleAddress:
    '主机地址可能已改变：将 `ip address` 与它的 server 行、`clientPortAddress` 和 `/etc/hosts` 比较。',
  invalidPort:
    '删除 `{config}` 中端口之后的空格、注释或引号：`server.N=HOST:2888:3888`。3.4 版本也不接受 `;2181`。',
  mistypedDataDir: '删除 `{config}` 的 `dataDir` 行中的注释或引号。',
  unreadableKeyStore:
    '更正 `ssl.` 或 `ssl.quorum.` 设置中该库的 `location`、`password` 和 `type`，并用 `keytool -list -keystore FILE` 测试。密钥的密码必须与密钥库相同。',
  foldersSwapped: '对调 `{config}` 中 `dataDir` 和 `dataLogDir` 的值，无需移动文件。',
  logsInDataDir: '停止服务器并复制数据后，把 `log.*` 文件移到 `dataLogDir` 下的 `version-2`。',
  snapshotsInLogDir: '停止服务器并复制数据后，把快照和纪元文件移到 `dataDir` 下的 `version-2`。',
  filesInWrongFolder:
    '如果两个设置写反了，请换回来。如果两者指向同一个文件夹或存储卷，请把它们分开。然后先复制数据，再把放错位置的 `log.*` 移到 `dataLogDir/version-2`，`snapshot.*` 移到 `dataDir/version-2`。不要覆盖任何文件。',
  reusedPort:
    '使用三个不同的端口：`clientPort=2181` 和 `server.N=HOST:2888:3888`。server 行中的两个端口只供其他服务器使用。',
  anonymousLogin:
    '在容器环境中设置 `ZOO_ENABLE_AUTH=yes`、`ZOO_SERVER_USERS` 和 `ZOO_SERVER_PASSWORDS`。开发环境可改设 `ALLOW_ANONYMOUS_LOGIN=yes`，这会允许任何人连接。',
  missingVariable: '按所引用的行，在容器环境中设置或更正变量 `{variable}`。',
  missingDynamicFile:
    '让 `{config}` 中的 `dynamicConfigFile` 指向存在的文件，或从正常的成员恢复该文件。请把两个文件都放在持久存储卷上。',
  missingConfiguration:
    '文件 `{config}` 不存在。请传入配置文件的完整路径；如果是全新安装，把 `conf/zoo_sample.cfg` 复制为 `conf/zoo.cfg`。在 Windows 上请检查是否有隐藏的 `.txt` 扩展名。',
  extraArgument:
    '只传入配置文件，因为有第二个参数时 ZooKeeper 会把第一个当作端口。在 Windows 上运行 `zkServer.cmd` 时不要加 `start`。含空格的路径请加引号。',
  serverLine:
    '每个 server 行应写成 `server.N=HOST:2888:3888`；`;2181` 仅适用于 3.5 及以上版本，IPv6 地址要加方括号。在容器中，请检查 `ZOO_SERVERS` 或 `ZOOKEEPER_SERVERS` 的分隔符和引号。',
  serviceVariable:
    'Kubernetes 把 `ZOOKEEPER_PORT` 之类的变量设成了 Service 的 URL。请在 Pod 上设置 `enableServiceLinks: false`，或自行设置该变量。',
  notANumber:
    '把 `{config}` 中的 `{value}` 改为纯数字，不带单位、引号、空格或行内注释，并检查其中用到的变量是否已设置。',
  wildcardAddress:
    '在 `{config}` 中，把该服务器自己那一行的 `0.0.0.0` 替换为对等服务器使用的名称，并设置 `quorumListenOnAllIPs=true`。不做此修改，重启不起作用。',
  missingSetting:
    '在 `{config}` 中添加 `{setting}`。每台服务器都需要 `dataDir` 和 `clientPort`；集群还需要 `initLimit=10` 和 `syncLimit=5` 之类的时限。',
  backslashes: '`{config}` 中的路径请使用正斜杠，例如 `dataDir=C:/zookeeper/data`。',
  needsNetty:
    '在 `{config}` 中添加 `serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory`，`secureClientPort` 需要它。',
  twoClientPorts:
    '客户端端口只应指定一次：从 `{config}` 中删除 `clientPort` 和 `clientPortAddress`，或使其与本服务器行中 `;` 之后的部分一致。',
  bitnamiServers:
    '把 Bitnami 的 `ZOO_SERVERS` 写成 `zk1:2888:3888,zk2:2888:3888`，不要带 `server.N=`、`;2181` 或引号。如果 ID 不是 1、2、3，请在每一项后加上 `::ID`。',
  emptyVariable:
    '已启用的选项所需的某个 `ZOO_` 变量为空，例如 TLS 密钥库的文件或密码。请设置它，或关闭该选项。',
  bitnamiVariable:
    '按引用行的说明更正容器环境中的 `{variable}`。逗号、分号和空格用于分隔列表项，因此密码不能包含它们。',
  dynamicFile:
    '使用 `dynamicConfigFile` 时，`server.`、`group.` 和 `weight.` 行只能放在该文件中，其他设置只能放在 `{config}` 中。删除所有 `version` 行。',
  peerType:
    '`peerType` 以及服务器行的两个端口之后只能是 `participant` 或 `observer`。客户端端口写在分号之后：`HOST:2888:3888;2181`。',
  electionAlgorithm: '在所有服务器的 `{config}` 中删除 `electionAlg`。从 3.6 版起只有默认值 3。',
  noParticipants:
    '把投票成员的 `server.N` 行加入 `{config}`；如果动态配置文件为空，请恢复它。若只有一台服务器，则删除 `standaloneEnabled=false` 和所有观察者。',
  serverGroups:
    '每个投票成员的 ID 必须恰好出现在 `{config}` 的一个 `group.N` 行中。如果所有服务器都不使用分层法定人数，请删除 `group.` 和 `weight.` 行。',
  samePorts:
    '为该服务器行使用两个不同的端口，例如 `server.N=HOST:2888:3888`。它们是法定人数端口和选举端口，尽管 ZooKeeper 的错误信息把前者称为客户端端口。',
  multiAddress:
    '每个服务器行只写一个地址，或在每台服务器的 JVM 选项中加入 `-Dzookeeper.multiAddress.enabled=true`。同一服务器的所有地址必须角色相同。',
  sessionTimeouts:
    '在 `{config}` 中把 `maxSessionTimeout` 设为不小于 `minSessionTimeout`。它们的默认值分别是 `tickTime` 的 20 倍和 2 倍。',
  quorumLogin:
    '其他服务器要求 SASL 登录，而它没有登录。请为它配置与运行中的服务器相同的 `quorum.auth.*` 设置和 JAAS 文件。',
  quorumSasl:
    '依次启用 `quorum.auth.enableSasl`、`quorum.auth.learnerRequireSasl` 和 `quorum.auth.serverRequireSasl`。每一项都依赖前一项，运行中的集群在每一步之后都需要滚动重启。',
  authScheme:
    '在 `enforce.auth.schemes` 或 `ssl.authProvider` 中填写 `sasl`、`x509` 等方案名，而不是类名。并以 `authProvider.SCHEME=CLASS` 的形式把它的提供者加入 `{config}`。',
  digestAlgorithm:
    '把 `DigestAuthenticationProvider.digestAlg` 设为此 Java 支持的算法，例如 `SHA1` 或 `SHA-256`。已有的 ACL 只能配合创建它们时的算法使用。',
  metricsProvider:
    '更正或删除 `{config}` 中的 `metricsProvider.` 设置。Prometheus 提供者需要空闲的 `metricsProvider.httpPort`，以及 Kafka 未附带的 `zookeeper-prometheus-metrics` 和 `simpleclient` jar。',
  largeId:
    '在 `myid` 和每份服务器列表中为此服务器使用小于 255 的 ID。`extendedTypesEnabled` 保留了更大的 ID。',
  valueTooLow: '把该设置提高到引用行给出的最小值，或从 `{config}` 和 JVM 选项中删除它。',
  missingFolder:
    '检查 `dataDir` 和 `dataLogDir` 是否正确且已挂载。仅对新服务器，用 `zkServer-initialize.sh` 创建它们。不要强制执行，那会删除已有数据。',
  storeType:
    '按文件的实际格式，把 `ssl.` 或 `ssl.quorum.` 设置中的 `keyStore.type` 和 `trustStore.type` 设为 `JKS`、`PKCS12` 或 `PEM`。',
  passwordFile: '让该密钥库的 `passwordPath` 设置指向一个存在且服务器用户可读的文件。',
  canonicalName:
    '更正引用的主机名，或把它加入 DNS。使用 `kerberos.canonicalizeHostNames` 时，服务器行中的每个名称在启动时都必须能解析。',
  clientAddress:
    '把 `clientPortAddress` 和 `secureClientPortAddress` 设为本机的地址或可解析的名称，不带端口。不设置它们时，服务器监听所有网络接口。',
  className:
    '更正 `{config}` 或 JVM 选项中被引用的类名，或把它的 jar 加入类路径。Netty 的工厂类是 `org.apache.zookeeper.server.NettyServerCnxnFactory`。',
  notABoolean: '把 `{config}` 中被引用的设置设为 `true` 或 `false`，该行不要带引号或注释。',
  portRange: '把 `{config}` 中被引用的端口换成 1024 到 65535 之间的端口。',
  privilegedPort:
    '在 `{config}` 中使用大于 1023 的端口。如果已经如此，则是 SELinux 或 Windows 的保留端口范围禁止了该端口：请另选一个。',
  orListPosition:
    'Confluent 和 Bitnami 镜像从 1 开始为服务器列表中的各项编号，因此 ID 必须是此服务器在列表中的位置。',
  invalidConfiguration:
    '更正 `{config}` 中最后一条引用行所指的设置。值的后面不能有注释，server 行的格式为 `server.N=HOST:2888:3888`。',

  emptyTransactionLog:
    '如果空的 `log.*` 文件是最新的且不足 16 字节，就把它移出 `{dataLogDir}/version-2`，其他文件全部保留。请检查 `df -h`：这通常由磁盘写满引起。',

  damagedWhileServing: '保持服务器运行并按计划操作，计划会确保重启前它的树已写入磁盘。',
  logGap:
    '不要降级，降级只会掩盖缺口。如果正在服务的法定人数拥有该服务器的全部写入，就把它的 `version-2` 目录移开，让它重新同步。否则用 `muster recover --from COPY` 重建数据。',
  corruptLog:
    '如果正在服务的法定人数拥有该服务器的全部写入，就把它的 `version-2` 目录移开，让它重新同步。否则用 `muster recover --from COPY` 重建数据，该命令会列出所有损失。',
  orDisposable:
    '仅当这是测试环境且可以丢弃全部 znode 时，才可重命名两个数据目录中的 `version-2`，以空数据启动。',

  corruptSnapshot:
    '如果正在服务的法定人数拥有该服务器的全部写入，就把它的 `version-2` 目录移开，让它重新同步。否则用 `muster recover --from` 合并它的日志和备份。',

  upgradeWithoutSnapshot:
    '在 `{config}` 中添加 `snapshot.trust.empty=true`，待服务器写出快照后再删除。此设置需要 3.5.6 或更高版本。',
  missingSnapshot:
    '如果刚从 3.4 升级且没有删除过文件，请设置 `snapshot.trust.empty=true`，直到出现快照。否则请恢复或挂载 `dataDir`：它和 `dataLogDir` 都需要持久存储卷。',
  orResynchronize:
    '如果正在服务的法定人数拥有该服务器的全部写入，就把它的 `version-2` 目录移开，让它重新同步。',

  epochAboveLeader:
    '请先比较数据，因为法定人数可能是以空数据或旧数据启动的。仅当它拥有该服务器的全部写入时，才把该服务器的 `version-2` 目录移开，让它重新同步。',
  inconsistentEpochs:
    '先复制 `{dataDir}/version-2`，再更正其中的文件：`currentEpoch` 须达到本服务器最后一个 zxid 的纪元，`acceptedEpoch` 须达到 `currentEpoch`。不要调得更高，否则数据过旧的服务器可能成为领导者。',

  clientTooOldForJava: '把应用的 ZooKeeper 库升级到当前版本，或改用 Java 11 或 8 运行。',
  newerClient:
    '升级服务器，或使用与其版本（见 `srvr`）相同的客户端库。对于 3.4 服务器，请使用 Curator 2，或 Curator 4.2 加 ZooKeeper 3.4 的 jar。',
  orExtendedTypes: '如果只有 TTL znode 失败，请在服务器上设置 `extendedTypesEnabled=true`。',
  incompatibleClient:
    '应用的类路径上，`zookeeper`、`zookeeper-jute` 和各 Curator jar 都应只有一个相互匹配的版本。`mvn dependency:tree` 可显示缺失或重复的项。Curator 5 需要 ZooKeeper 3.5 或更高版本。',

  cannotResolve:
    '如果 `{host}` 是容器或 Pod，请检查它是否在运行且位于同一网络。否则请更正该名称，或把它加入 DNS 或 `/etc/hosts`。',
  orConnectString: '连接字符串的格式可能有误：检查它是否为 `HOST:2181,HOST:2181`，不带协议前缀、引号或空格。',
  orClusterDns:
    '在 Kubernetes 中，Service 名称、命名空间或集群域可能不同，也可能无法访问 CoreDNS：请在 Pod 中运行 `getent hosts kubernetes.default`。',
  orOldClient: '如果该名称能够解析，可能是 3.4 客户端库运行在 Java 14 或更高版本上：请升级该库。',
  leaderLookup:
    '如果 `getent hosts {host}` 现在能在该服务器上成功，请重启该服务器：在 3.8.4 和 3.9.2 之前，领导者不会重新解析自己的名称。设置 `quorumListenOnAllIPs=true` 可以避免这次解析。',
  podName:
    '检查该 Pod 是否在运行，并在无头 Service 上设置 `publishNotReadyAddresses: true`。名称 `{host}` 必须与 StatefulSet 的 `serviceName`、命名空间和集群域一致。',
  unresolvableHost:
    '更正 server 行中的 `{host}`，或在每台服务器上把它加入 DNS 或 `/etc/hosts`。容器只有在同一网络中运行时，其名称才能解析。',
  resolvesNow: '请重启该服务器，使其重新解析 `{host}`。开机时，请在名称可以解析之后再启动它。',
  portFreeNow: '请重新启动该服务器。如果错误再次出现，请确认它自己的设置中只有一项使用该端口。',
  orEarlyLookup:
    '如果 `getent hosts {host}` 现在能成功，说明服务器查询得太早：请设置 `electionPortBindRetry=0` 或 `quorumListenOnAllIPs=true`。',

  adminPort:
    'AdminServer 的端口 {port} 已被占用。请在 `{config}` 中把 `admin.serverPort` 设为空闲端口，或设置 `admin.enableServer=false`。',
  agentPort:
    'JMX 或指标导出器的端口已被占用。请为每个进程分配各自的端口。运行其他工具前请取消 `JMX_PORT` 或 `JMXPORT`，并把代理放在 `SERVER_JVMFLAGS` 而不是 `JVMFLAGS` 中。',
  metricsPort:
    '指标提供者的端口（默认为 7000）已被占用。请在 `{config}` 中把 `metricsProvider.httpPort` 设为空闲端口。',
  reservedPort:
    'Windows 保留了该端口，可用 `netsh interface ipv4 show excludedportrange protocol=tcp` 查看。请重启 `winnat` 服务，或发布另一个主机端口，例如 `12181:2181`。',
  publishedPort:
    'Docker 无法发布该端口。用 `docker ps` 或 `sudo lsof -i :2181` 找到占用者并停止它，或发布另一个主机端口，例如 `2182:2181`。',
  peerPort:
    '为本主机上的每台服务器在其 `server.N` 行中分配各自的两个端口，且都不同于 `clientPort`。如果已经不同，请用 `ss -ltnp` 查找占用端口 {port} 的进程。',
  addressInUse:
    '用 `sudo lsof -i :{port}`（Windows 为 `netstat -ano`）查找该进程。它通常是已作为服务运行的 ZooKeeper。请直接使用它、停止它，或更改 `{config}` 中的 `clientPort`。',
  orReservedPort:
    '如果没有进程占用该端口，请检查它在 `clientPort`、`secureClientPort` 和 server 行的端口中是否只出现一次。',

  stalePid:
    '检查 `ps -p {pid}`。如果它不是 ZooKeeper，请删除过期的 PID 文件 `{dataDir}/zookeeper_server.pid`。如果是，它并未提供服务，请诊断它的日志。',
  openFileLimit:
    '调低容器的打开文件数上限：`--ulimit nofile=65536:65536`，或 Compose 中的 `ulimits`。增加内存没有帮助。',
  blockedThreads:
    'JVM 无权创建线程，并非内存不足。请把 Docker 升级到 20.10.10 或更新版本，或在其 seccomp 配置中允许 `clone3`。不在容器中时，请检查 `ulimit -u`。',
  nativeLibrary:
    '本地库无法加载。请让 `-Djava.io.tmpdir` 指向可写且未设 `noexec` 的文件夹，并使用为此处理器和 C 库构建的 Java 和 jar。',
  emulatedImage:
    '该镜像是为另一种处理器构建的，Java 在模拟环境下会崩溃或挂起。请使用支持此处理器的镜像，例如当前的官方 `zookeeper` 镜像。',
  scriptUsage:
    '为脚本提供参数：`zkServer.sh start`；Kafka 则是 `zookeeper-server-start.sh config/zookeeper.properties`。',
  cgroups:
    '此 Java 无法读取主机的 cgroup。请使用更新的镜像或 Java，或在 JVM 选项中加入 `-XX:-UseContainerSupport` 和明确的 `-Xmx`。',
  oldJava:
    '此构建需要更新的 Java。请安装并让 `JAVA_HOME` 指向它。类文件版本 52 对应 Java 8，55 对应 Java 11，61 对应 Java 17。',
  missingJar:
    '包含所引用类的 jar 缺失或版本不符。请把二进制发行包解压到新目录，取消 `CLASSPATH`，并检查 `java -version`。',
  noKafkaScript:
    '请检查文件夹：在 Windows 上，脚本位于 `bin\\windows`。从 4.0 版本起，Kafka 不再包含 ZooKeeper，只能以 KRaft 模式运行。',
  strayArgument:
    'Java 把所引用的词当成了主类。请在安装路径、`CLASSPATH` 和 JVM 选项中查找它，并去掉它前面的空格、引号或注释。',
  serverLibraries:
    '从 3.6 版本起，服务器还需要 `metrics-core` 和 `snappy-java` 这两个 jar。内嵌服务器的应用必须把两者都添加为依赖。',
  sourceArchive:
    '请把二进制发行包（`apache-zookeeper-VERSION-bin.tar.gz` 或 Kafka 的二进制包）安装到不含空格的路径。源码包只有脚本，没有 jar。',
  orSpaces:
    '如果 jar 存在，请检查 `CLASSPATH` 是否包含它们，以及它和 `JVMFLAGS` 中是否有空格或引号。请用 `bash` 运行脚本；在 Windows 上请使用 `.cmd` 或 `.bat` 脚本。',
  jvmOption:
    '从 `JVMFLAGS`、Kafka 的变量或启动脚本中删除 `{value}`，或使用该脚本所针对的 Java 版本。旧脚本需要 Java 8，否则应升级。',
  ownHostName: '把 `hostname` 输出的名称连同本主机地址加入 `/etc/hosts`，JMX 代理需要它。',
  javaAgent:
    '更正 `JVMFLAGS` 或 `KAFKA_OPTS` 中 `-javaagent` 或 JMX 选项的路径、端口或配置，或删除该选项。在容器中，请检查其文件是否已挂载。',
  jvmSettings:
    '在 `JVMFLAGS` 或 `KAFKA_HEAP_OPTS` 中更正 JVM 指出的选项。堆大小的格式为 `-Xmx512m`，且不能超过内存。GC 日志的目录必须可写。',
  longPath:
    '把安装目录移到较短的路径（如 `C:\\kafka`），并打开新的终端。类路径超过了 Windows 的命令行长度上限。',
  notExecutable: '检查脚本路径是否正确，并用 `chmod +x` 使其可执行。`noexec` 挂载或 SELinux 也会阻止执行。',
  architecture:
    '使用为本处理器（见 `uname -m`）构建的镜像或 Java。如果该文件是脚本，其首行必须是 `#!/bin/bash`。',
  environmentFile: '更正该文件中所引用的行。它是 shell 脚本，含空格的值需要成对的引号。',
  missingJava:
    '安装 JDK，并把 `JAVA_HOME` 设为其目录，不带 `bin` 或引号。以服务器用户身份检查 `$JAVA_HOME/bin/java -version`：服务和 `sudo` 不会读取你的 profile。',
  wrongShell:
    '请用 `bash` 而不是 `sh` 运行脚本。如果脚本在 Windows 上编辑或检出过，请用 `dos2unix` 转换换行符。',
  launchFailed:
    '安装所引用行中提到的命令，或更正其中的路径。检查 `JAVA_HOME` 和 `PATH`，安装路径中不要有空格。',
  orImage: '在容器中，请检查镜像版本是否与 chart 或命令匹配，且没有存储卷遮盖镜像中的文件。',

  serverListsDiffer:
    '让每台服务器使用相同的 `server.N` 行，并逐台重启。如果 `srvr` 显示有两个领导者或单机服务器，请先比较数据，否则一方的写入会丢失。',

  splitBrain: '停止执行写入的应用，不要重启任何服务器。按计划操作，计划会保留一段历史并导出另一段的更改。',

  quorumLacksTransactions: '不要启动或重启拥有这些写入的服务器。按计划操作，计划会先把它们并入法定人数。',

  incompleteTree:
    '比较所有服务器的数据。如果正在服务的法定人数拥有正确的树和该服务器的全部写入，就把该服务器的 `version-2` 目录移开，让它重新同步。',

  certificateExpired:
    '在使用该证书的每一方的密钥库中更新证书。如果文件已经是新的，请逐台重启服务器，使其加载新证书。',
  expiredInUse:
    '请续期客户端端口密钥库中的证书，除非该文件已经是新的。然后运行 `muster restart`，让服务器加载它。',
  certificateDates:
    '把双方的时钟与 `keytool -list -v` 显示的日期比较，并更新已过期的证书。如果文件已经是新的，请逐台重启服务器。',
  tlsOnPlainPort: '让客户端连接服务器的 `secureClientPort`；如果没有该端口，请先配置。',
  certificateName:
    '用 `getent hosts {host}` 检查对端地址的反向 DNS，其结果必须是证书中的名称。请更正该记录，或把该名称或地址加入证书。',
  plainOnTlsPort:
    '有一方向 TLS 端口发送明文。请改用明文端口，或为客户端配置 `zookeeper.client.secure=true`（Kafka 为 `zookeeper.ssl.client.enable=true`）、Netty 的 `zookeeper.clientCnxnSocket` 及证书库。各服务器的 `sslQuorum` 必须一致。',
  emptyTrustStore:
    'Java 在信任库中找不到受信任的证书。请检查其路径和密码，并用 `keytool -importcert` 导入 CA。Java 会忽略 OpenSSL 写入的 PKCS12 文件中的证书。',
  cipherSuites:
    '用 `keytool -list` 检查服务器的密钥库是否含有 `PrivateKeyEntry`，然后使双方的 `ssl.enabledProtocols` 和 `ssl.ciphersuites` 有交集。',
  untrustedIssuer:
    '记录 `PKIX path building failed` 的一方不信任对方的证书。请把该证书的颁发者加入它的信任库。',
  rejectedCertificate:
    '对方拒绝了证书，原因只记录在对方的日志中。通常是对方的信任库缺少颁发者，或者证书中没有反向 DNS 为本主机给出的名称。',
  tlsHandshake:
    '把每一方证书的颁发者加入另一方的信任库。客户端也需要密钥库，因为 ZooKeeper 默认要求客户端证书。',
  orCertificateDates:
    '证书可能已过期，或缺少主机名或 `clientAuth` 用途：请用 `keytool -list -v -keystore FILE` 检查。',

  serverJaas:
    '检查 JAAS 文件是否存在、可读且包含 `Server` 节。语法错误也会产生同样的消息：每一节的最后一个选项和右花括号之后都要有分号。',
  loginModule:
    '在 JAAS 文件中，密码认证使用 `org.apache.zookeeper.server.auth.DigestLoginModule`，Kerberos 使用 `com.sun.security.auth.module.Krb5LoginModule`。引用的类不在类路径中。',
  jaasFile:
    '更正 `-Djava.security.auth.login.config` 所指的 JAAS 文件。它必须存在且可读，值要加引号，每节的最后一个选项和右花括号之后都要有分号。',
  jaasSection:
    '在 `-Djava.security.auth.login.config` 所指的 JAAS 文件中补上缺少的节：服务器为 `Server`，客户端为 `Client`，服务器之间为 `QuorumServer` 和 `QuorumLearner`。',
  noCredentials: '为客户端提供服务器所要求的认证方案的凭据。服务器无需更改。',
  clockSkew: 'Kerberos 不接受超过五分钟的时钟偏差。请同步客户端、服务器和 KDC 的时钟。',
  kerberosRealm:
    'Java 不知道 Kerberos 的领域或其 KDC。请检查 `krb5.conf` 中的 `default_realm` 和 `kdc`，并用 `-Djava.security.krb5.conf` 指定该文件。',
  kerberosRule: '没有规则能把该主体映射为用户。请用 `-Dzookeeper.security.auth_to_local` 为其领域添加规则。',
  fipsMode:
    'FIPS 模式会禁用 DIGEST-MD5。请改用 Kerberos，或在服务器和客户端上设置 `-Dzookeeper.fips-mode=false`。',
  keytab:
    '检查 JAAS 文件中的 `keyTab` 是否存在、进程是否可读，以及 `klist -kt KEYTAB` 列出的主体是否与配置完全一致。',
  outdatedKeytab:
    'keytab 中没有该主体的当前密钥：请比较 `klist -kte KEYTAB` 和 `kvno PRINCIPAL` 的输出。安装当前的 keytab 并重启进程。用 `ktadd` 重新导出会使其他所有副本失效。',
  unknownPrincipal:
    'KDC 中没有 JAAS 文件所指定的 `principal`。请更正其主机名和领域，或创建该主体。用 `kinit -kt KEYTAB PRINCIPAL` 进行测试。',
  unreachableKdc:
    'KDC 没有响应。请检查它是否在运行、`krb5.conf` 中的 `kdc` 是否指向它，以及其端口（通常为 88）是否对 TCP 和 UDP 开放。',
  kdcReply:
    '即使 `kinit` 接受 KDC 的应答，Java 也会拒绝它。请从 `krb5.conf` 中删除 `renew_lifetime`，或在 KDC 中允许可续期的票据，并检查主体及其领域的大小写。',
  rejectedTicket:
    '服务器拒绝了客户端的 Kerberos 票据，原因只记录在服务器的日志中。请一并诊断该日志。服务器的 keytab 可能已过时。',
  serverLogin:
    '服务器无法使用 JAAS 的 `Server` 节登录。如果使用 Kerberos，请检查 KDC 是否可达：以服务器的用户身份运行 `kinit -kt KEYTAB PRINCIPAL`，它会输出原因。',
  kerberos:
    '使用服务器主体 `zookeeper/HOST` 中的完整主机名连接，并检查其反向 DNS。服务名不同时请设置 `zookeeper.sasl.client.username`。用 `kinit -kt KEYTAB PRINCIPAL` 测试每个 keytab。',
  orKerberosClock: '时钟偏差可能超过五分钟：请比较两台主机和 KDC 上的 `date`。',
  authenticationFailed:
    '使 JAAS 的 `Client` 节中的用户和密码与服务器 `Server` 节中的某个 `user_NAME` 条目一致，两者都使用 `DigestLoginModule`。服务器之间请比较 `QuorumLearner` 和 `QuorumServer`。',
  orServerSasl:
    '服务器可能未启用 SASL：检查它是否有 `-Djava.security.auth.login.config` 和 `authProvider` 设置。',
  orWithoutSasl:
    '如果此 ZooKeeper 本就不使用 SASL，请为客户端设置 `-Dzookeeper.sasl.client=false`（Confluent 镜像为 `ZOOKEEPER_SASL_ENABLED=false`）。',

  lengthTooLarge:
    '运行 `muster wal verify --dir {dataDir}`。仅当该记录有效时，才在每台服务器的 JVM 选项中加入 `-Djute.maxbuffer={bytes}`：如果长度已损坏，这会悄悄丢弃日志的其余部分。',
  recordTooLarge: '在每台服务器的 JVM 选项中加入 `-Djute.maxbuffer={bytes}`。写在 `zoo.cfg` 中无效。',
  requestTooLarge:
    '在所有服务器和客户端的 JVM 选项中加入 `-Djute.maxbuffer={bytes}`，或让应用少发送数据：更小的值、更少的 multi 操作或更少的监视。',

  responseTooLarge:
    '在客户端的 JVM 选项中加入 `-Djute.maxbuffer={bytes}`，然后找出子节点过多的 znode：`muster du --connection {address}`。',

  zxidBehindClients:
    '如果数据是有意重置或恢复的，请重启客户端，使其忘记原来的 zxid。否则请先找回丢失的数据：检查 `dataDir` 是否未挂载或位于临时目录。',

  orLaggingServer:
    '如果领导者的 `srvr` 显示的 zxid 不低于客户端见过的 zxid，则可能只是这台服务器落后了。请检查它的磁盘是否缓慢、CPU 是否受限，以及日志中是否有同步失败。',
  tooManyConnections:
    '如果来自 `{host}` 的连接不断增加，请重启该应用并让它复用一个客户端。如果许多客户端共用该地址，请调高 `{config}` 中的 `maxClientCnxns`。',

  diskSlow:
    '把其他负载移出该磁盘，或把 `dataLogDir` 连同日志移到更快的专用磁盘。`iostat -dx 1` 可显示负载。不要设置 `forceSync=no`，它可能丢失写入。',
  orLongerTimeouts: '如果延迟无法避免，请把 `syncLimit` 和客户端的会话超时调到高于该延迟。',

  listensOnLoopback:
    '在每台服务器上，删除 `/etc/hosts` 中把其名称映射到回环地址的行，或设置 `quorumListenOnAllIPs=true`。',
  peerRefuses:
    '用 `ss -ltn` 检查它的监听地址。更正 `/etc/hosts` 中它的名称，或设置 `quorumListenOnAllIPs=true`。',
  peerUnreachable:
    '在防火墙、安全组或网络策略中放行所有服务器之间的法定人数端口和选举端口（通常为 2888 和 3888），并用 `nc -zv {host} {port}` 测试。',
  orFirewall: '防火墙可能阻断了端口 2888 和 3888：请在服务器之间运行 `nc -zv HOST 3888`。',
  orMesh: '在 NAT 或 Istio 等服务网格之后，请设置 `quorumListenOnAllIPs=true`，并检查两个端口是否绕过代理。',

  syncTimeout:
    '如果是在加入时失败，请在所有服务器上调高 `initLimit`，使快照能传输完毕。否则请排查长时间垃圾回收、慢磁盘或丢包，或调高 `syncLimit`。',

  peerSilent:
    '检查每台服务器的主机和进程是否在运行。如果都在运行，请排查长时间的垃圾回收、磁盘缓慢或丢包，之后才考虑调高 `syncLimit`。',
  notResponding:
    '检查进程是否被挂起、是否在使用交换空间或进行长时间的垃圾回收。如果它没有恢复，请按计划重启。',
  noData: '如果数据卷未挂载，请挂载。否则按计划，等拥有最新数据的服务器启动后再启动它。',
  notJoined: '检查它能否访问其他服务器的法定人数端口和选举端口，并按计划重启。',
  serverDown: '按计划启动它，并在 `journalctl -k` 和其进程管理器的日志中查找它退出的原因。',

  noQuorum:
    '检查是否有多数服务器在运行，并诊断已停止的服务器。如果都在运行，它们很可能监听了错误的地址：请从 `/etc/hosts` 的回环地址行中删除其名称，或设置 `quorumListenOnAllIPs=true`。',
  orDifferentIds: '配置可能不一致：检查各服务器的 `server.N` 行是否相同，且每个 `myid` 都与自己的行对应。',
  orStuckElection:
    '如果 `srvr` 显示已有领导者而本服务器无法加入，请把 server 行中的 `0.0.0.0` 换成主机名并设置 `quorumListenOnAllIPs=true`。领导者需要重启才能生效。',

  contradictoryEvidence: '把所有服务器重新收集到一个新目录，并只诊断该目录。',

  clusterId:
    '检查 `zookeeper.connect`，并把 ZooKeeper 原来的 `dataDir` 恢复到 `/tmp` 之外的持久存储卷。仅当可以丢弃全部主题时，才可改为删除 Kafka `log.dirs` 中的 `meta.properties`。',
  hbaseParent:
    '检查 HBase master 是否在运行并阅读其日志。让客户端使用与 master 相同的 `zookeeper.znode.parent`（如 `/hbase` 或 `/hbase-unsecure`）和 `hbase.zookeeper.quorum`。',
  replicaMetadata:
    '检查 ClickHouse 使用的集群和路径是否正确。如果其 znode 无法恢复，请对每个只读表运行 `SYSTEM RESTORE REPLICA`。',
  applicationStateMissing:
    '检查连接字符串中的主机和 chroot。仅在全新安装时，才用应用自带的工具创建 znode，例如 `hdfs zkfc -formatZK`、`solr zk` 或 `bookkeeper shell initnewcluster`。',
  orLostTree:
    '如果以前正常，ZooKeeper 可能以空数据启动了：检查 `dataDir` 是否位于 `/tmp` 下或未挂载，并恢复其文件。',

  missingProvider:
    '在每台服务器的 `{config}` 中添加该方案的提供程序。SASL 对应 `authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider`。',
  invalidAcl:
    '让客户端在设置 ACL 之前先认证：它需要 JAAS 的 `Client` 节，服务器需要 `authProvider.1`。如果不使用认证，请关闭应用的 ACL（Kafka 为 `zookeeper.set.acl`）。',
  accessDenied:
    '通过 `-Djava.security.auth.login.config` 或 `addauth digest USER:PASSWORD`，让客户端使用创建 `{znode}` 时的凭据。对该 znode 及其父节点运行 `getAcl` 可查看所需的身份。',
  orPrincipal:
    '如果 ACL 中是另一台主机的 Kerberos 主体，请统一使用一个主体，或设置 `kerberos.removeHostFromPrincipal` 和 `kerberos.removeRealmFromPrincipal` 并更新 ACL。',
  orSuperUser:
    '如果凭据已丢失，请以 `DigestAuthenticationProvider.superDigest` 的用户身份用 `setAcl` 更正 ACL。',

  ephemeralNodeExists:
    '等待旧会话过期（通常在 40 秒内），再重新启动应用。如果 znode 仍然存在，说明另一个实例使用了相同的 ID（如 `broker.id`）：请为各实例分配不同的 ID。',
  orStopOrder:
    '如果每次重启都会发生，请先停止应用再停止 ZooKeeper，或为应用设置 `restart: on-failure` 之类的重启策略。',

  blockedClient:
    '在服务器的防火墙、安全组或网络策略中放行客户端端口，并检查 `{address}` 是否为其当前地址。在客户端测试：`printf srvr | nc {host} {port}`。',
  refusedLocally:
    '如果 ZooKeeper 应在本主机运行，请启动它；若它退出，请诊断其日志。否则请在应用的设置中替换 `{address}`（通常是默认值）。在容器中请使用 ZooKeeper 的服务名。',
  orIpv6: '`localhost` 可能解析为 IPv6：请尝试 `127.0.0.1`。',
  refusedClient:
    '检查应用启动前 ZooKeeper 是否已在 `{address}` 运行；若它退出，请诊断其日志。如果它在运行，请更正应用连接字符串中的主机和端口。',
  orClientPort:
    '服务器可能监听在别处：请在其上检查 `ss -ltn`。它需要 `clientPort`，或在 `ZOO_SERVERS` 的每一项后加 `;2181`；容器还必须发布该端口。',
  orLocalhost:
    '应用可能没有采用你的设置：请检查其日志中的 `connectString`。在容器中，`localhost` 指该容器自身。',
  closedByServer:
    '服务器关闭了连接，最常见的原因是没有法定人数。如果 `printf srvr | nc {host} {port}` 没有显示 `Mode`，请让多数服务器运行起来并诊断其日志。',
  orConnectionLimit: '如果服务器记录了 `Too many connections`，请关闭泄漏的客户端或调高 `maxClientCnxns`。',
  orTlsPort: '该端口可能需要 TLS，或属于代理或其他服务：请与服务器的 `clientPort` 比较。',
  orNewerZxid: '如果服务器记录了 `Refusing session request`，且其数据是有意重置的，请重启客户端。',
  orLargeRequest: '如果总是同一个请求失败，且服务器记录了 `Len error`，请缩小请求或调高 `jute.maxbuffer`。',
  clientCannotConnect:
    '在客户端运行 `printf srvr | nc {host} {port}`。如果没有 `Mode`，请启动 ZooKeeper，或更正地址或防火墙。如果有，请调高客户端的连接超时（Kafka 为 `zookeeper.connection.timeout.ms`）。',
  orSlowLookup:
    '缓慢的反向 DNS 查询可能耗尽超时：如果 `getent hosts ADDRESS` 需要数秒，请把服务器加入客户端的 hosts 文件。',

  xidOverflow:
    '该会话的请求计数器已用尽，这不会损害服务器。ClickHouse 会建立新会话：请重试查询。如果经常发生，请减少插入次数并增大每次插入的数据量。',
  sessionExpired:
    '重启应用，或让它建立新会话。然后排查其主机上的长时间垃圾回收或网络中断，或调高它的会话超时和服务器的 `maxSessionTimeout`。',
  orSlowServers: '如果多个客户端同时过期，请诊断服务器日志，查看是否有慢磁盘或选举。',

  commandNotAllowed:
    '在每台服务器的 `{config}` 中把 `{word}` 加入 `4lw.commands.whitelist`。镜像可使用 `ZOO_4LW_COMMANDS_WHITELIST`，或 `KAFKA_OPTS` 中的 `-Dzookeeper.4lw.commands.whitelist`。',

  failedSync:
    '它的日志与领导者的不一致。请检查 `dataLogDir` 并比较各服务器的数据。仅当法定人数拥有它的全部写入时，才把它的 `version-2` 文件夹移开，使其重新同步。',
  electionListener:
    '服务器无法绑定选举端口。检查它自己的服务器行中的主机是否解析到本机，或设置 `quorumListenOnAllIPs=true`。如果 DNS 生效较晚，请设置 `electionPortBindRetry=0`。',
  jvmCrash:
    'JVM 已崩溃。请使用为此处理器构建的当前版本的 Java 或镜像。若是 `SIGBUS`，请检查 `/tmp` 是否已满。详情见 `hs_err_pid*.log`。',
  unreadableData:
    '请复制数据目录，用 `muster wal verify --dir COPY` 校验副本，并检查 `df -h`。请保持当前版本，因为旧版本可能只带着部分数据启动。',
  unwritableData:
    '请检查 `{dataDir}` 是否为正确的路径，以及服务器的用户能否创建和写入它。在容器中，它必须是可写的卷。',
  unreadConfiguration:
    '检查 `{config}` 是否存在；如果是集群，还要检查 `dataDir` 中是否有 `myid` 文件。完整日志中的 `Caused by` 行会给出原因。',
  hiddenError:
    '在 `logs/*.out` 中或通过 `zkServer.sh start-foreground` 查看错误。常见原因有：下载的是源码包而非 `-bin` 包、端口 8080 被占用（`admin.serverPort`），以及缺少 `myid`。',
  unexplainedError:
    '请更正最后一条引用行所指的问题。如果它只报告了退出，请补充服务器的标准错误输出。在还原对配置、Java 或镜像的更改之前，请先复制数据。',
};
