/** English fixes for the causes of an outage. */
import { defineMessages } from '../message.ts';

export const fixMessages = defineMessages('fix', {
  deletedFiles:
    'Keep the server running, and save its tree with `muster export`. Then follow the plan, which writes the tree to disk before any restart.',

  emptySnapshots:
    'Keep the server running, and enlarge the volume or remove files outside `version-2`. Do not purge until it has written a valid snapshot.',
  diskFull:
    'Enlarge the volume of `{dataDir}`, or remove files outside `version-2`. Once the server has written a valid snapshot, set `autopurge.purgeInterval=1` to remove old ones. Never delete transaction logs by hand.',
  orInodes:
    'If `df -h` shows free space, check the inodes with `df -i`. Docker Desktop has a disk limit of its own.',

  readOnlyMount:
    'Mount a writable volume at the folder of `{file}`. A ConfigMap and `readOnlyRootFilesystem` are read-only. If the volume was writable before, look for disk errors in `dmesg`.',
  logFolder:
    'Set `ZOO_LOG_DIR` (Kafka: `LOG_DIR`) to a folder that the server’s user can write, or make `{file}` writable for that user.',
  bitnamiVolume:
    'Give the mounted folder to the image’s user: `chown -R 1001:1001 FOLDER` on the host. With Helm, set `volumePermissions.enabled=true` or `fsGroup: 1001`.',
  failedChown:
    'The container may not change the owner of `{file}`. Run it as the volume’s owner (`user:` or `runAsUser`), or use a named volume. NFS needs the owner set on its server.',
  permissionDenied:
    'Let the server’s user write `{file}`, and give it the data folders with `chown -R`. Most images run as user 1000. In Kubernetes, set `securityContext.fsGroup`.',
  orDataPath:
    'The path may be wrong: check that `dataDir` exists and has no quotes or trailing space. On Windows, write it with forward slashes.',
  orIgnoredGroup:
    'NFS and `hostPath` volumes ignore `fsGroup`: check the owner with `ls -ln`, and change it on the host or in an init container.',
  orSelinux: 'SELinux may deny the access: if `getenforce` prints `Enforcing`, add `:Z` to the mount.',

  killedForMemory:
    'Raise the memory limit of the container or host, or lower `-Xmx` to about two thirds of it. A larger heap makes this worse.',
  hostOutOfMemory:
    'Lower `-Xms` and `-Xmx` in `JVMFLAGS` or `KAFKA_HEAP_OPTS` to fit the free memory that `free -m` shows, or add memory.',
  orSeccomp:
    'If the output mentions `pthread_create` or a thread, an old Docker blocks new threads: check `docker version`, and upgrade to 20.10.10 or newer.',
  threadLimit:
    'Raise the limit on threads: `ulimit -u`, systemd’s `TasksMax` or the container’s PID limit. Check with `ps -eLf` whether another process uses them up. A larger heap does not help.',
  otherMemory:
    'Raise `-XX:MaxDirectMemorySize` or `-XX:MaxMetaspaceSize`, whichever the error names, in the options of the JVM.',
  outOfMemory:
    'Raise `-Xmx` in `SERVER_JVMFLAGS` or `KAFKA_HEAP_OPTS` (Bitnami: `ZOO_HEAP_SIZE`) on every server, to several times the size of the newest snapshot. Keep it below the memory limit.',
  orGrowth: 'An application may be filling the tree: `muster du --dir COPY` shows the largest subtrees.',

  missingMyid:
    'Write the N of this host’s `server.N` line to `{dataDir}/myid`. If the server has run before, first check that its volume is mounted, or it would start empty.',
  orMyidElsewhere:
    'If the file exists, check that it is directly in `dataDir` and is not named `myid.txt`. On Windows, write `dataDir` with forward slashes.',
  orSingleServer:
    'An image writes the file from `ZOO_MY_ID`, `ZOO_SERVER_ID` or `ZOOKEEPER_SERVER_ID`, into its own data folder, which a mounted `zoo.cfg` must also use. Bitnami’s does so only if that folder is empty.',

  idNotInPeerList:
    'Make `{dataDir}/myid` match the `server.N` line of this host, or add that line if it is missing. In containers, check the id variable, `ZOO_SERVERS` and the replica count.',
  orDynamicList:
    'The volume may hold an old list: check that the file named by `dynamicConfigFile` has this server’s line.',

  duplicateId:
    'On each host, make `myid` the N of that host’s own `server.N` line. In containers, correct `ZOO_MY_ID` or `ZOO_SERVER_ID` too, and give each server its own volume.',
  orOwnAddress:
    'A peer’s line may lead back to this server: check for `0.0.0.0`, `localhost` or a load balancer in the other `server.N` lines.',

  invalidMyid:
    'Write only the N of this host’s `server.N` line to `{dataDir}/myid`, as plain ASCII without spaces or quotes. If the file was empty, check for a full disk.',
  foreignAddress:
    'Check that `myid` matches this host’s `server.N` line. If it does, and the address is a public, NAT or service address, set `quorumListenOnAllIPs=true`.',
  orStaleAddress:
    'The host’s address may have changed: compare `ip address` with its server line, `clientPortAddress` and `/etc/hosts`.',
  invalidPort:
    'Remove any space, comment or quote after the ports in `{config}`: `server.N=HOST:2888:3888`. Release 3.4 does not accept `;2181` either.',
  mistypedDataDir: 'Remove the comment or the quotes from the `dataDir` line of `{config}`.',
  unreadableKeyStore:
    'Correct the store’s `location`, `password` and `type` in the `ssl.` or `ssl.quorum.` settings. Test them with `keytool -list -keystore FILE`. The key needs the same password as its store.',
  foldersSwapped: 'Swap the values of `dataDir` and `dataLogDir` in `{config}`. No file needs to move.',
  logsInDataDir:
    'With the server stopped and its data copied, move the `log.*` files to `version-2` in `dataLogDir`.',
  snapshotsInLogDir:
    'With the server stopped and its data copied, move the snapshots and epoch files to `version-2` in `dataDir`.',
  filesInWrongFolder:
    'If the settings are swapped, swap them back. If both lead to one folder or volume, separate them. Then, after copying the data, move any misplaced `log.*` to `dataLogDir/version-2` and `snapshot.*` to `dataDir/version-2`. Overwrite nothing.',
  reusedPort:
    'Use three different ports: `clientPort=2181` and `server.N=HOST:2888:3888`. The two ports of a server line are only for the other servers.',
  anonymousLogin:
    'Set `ZOO_ENABLE_AUTH=yes` with `ZOO_SERVER_USERS` and `ZOO_SERVER_PASSWORDS` in the container’s environment. For development, set `ALLOW_ANONYMOUS_LOGIN=yes` instead, which lets anyone connect.',
  missingVariable:
    'Set or correct the variable `{variable}` in the container’s environment, as the quoted line says.',
  missingDynamicFile:
    'Point `dynamicConfigFile` in `{config}` to a file that exists, or restore it from a working member. Keep both files on a persistent volume.',
  missingConfiguration:
    'The file `{config}` does not exist. Pass the full path of your configuration, or for a new installation copy `conf/zoo_sample.cfg` to `conf/zoo.cfg`. On Windows, check for a hidden `.txt` extension.',
  extraArgument:
    'Pass only the configuration file, because with a second argument ZooKeeper reads the first as a port. On Windows, run `zkServer.cmd` without `start`. Quote a path that has spaces.',
  serverLine:
    'Write each server line as `server.N=HOST:2888:3888`, with `;2181` only from release 3.5 and IPv6 addresses in brackets. In a container, check the separators and quotes in `ZOO_SERVERS` or `ZOOKEEPER_SERVERS`.',
  serviceVariable:
    'Kubernetes has set a variable such as `ZOOKEEPER_PORT` to a Service’s URL. Set `enableServiceLinks: false` on the pod, or set that variable yourself.',
  notANumber:
    'Replace `{value}` in `{config}` with a plain number, without a unit, quotes, spaces or a comment on its line. Check that any variable in it is set.',
  wildcardAddress:
    'In `{config}`, replace `0.0.0.0` in the server’s own line with the name that its peers use, and set `quorumListenOnAllIPs=true`. A restart without this change does not help.',
  missingSetting:
    'Add `{setting}` to `{config}`. Every server needs `dataDir` and `clientPort`. An ensemble also needs limits such as `initLimit=10` and `syncLimit=5`.',
  backslashes: 'Write the paths in `{config}` with forward slashes, such as `dataDir=C:/zookeeper/data`.',
  needsNetty:
    'Add `serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory` to `{config}`, because `secureClientPort` needs it.',
  twoClientPorts:
    'Give the client port only once: remove `clientPort` and `clientPortAddress` from `{config}`, or make them match the part after `;` in this server’s line.',
  bitnamiServers:
    'Write Bitnami’s `ZOO_SERVERS` as `zk1:2888:3888,zk2:2888:3888`, without `server.N=`, `;2181` or quotes. For ids other than 1, 2, 3, append `::ID` to every entry.',
  emptyVariable:
    'A `ZOO_` variable that the enabled options need is empty, such as the file or password of a TLS store. Set it, or turn that option off.',
  bitnamiVariable:
    'Correct `{variable}` in the container’s environment, as the quoted line says. Commas, semicolons and spaces separate the items of a list, so a password cannot contain them.',
  dynamicFile:
    'With `dynamicConfigFile`, put the `server.`, `group.` and `weight.` lines only in that file, and all other settings only in `{config}`. Remove any `version` line.',
  peerType:
    'Use only `participant` or `observer` in `peerType` and after the two ports of a server line. A client port follows a semicolon: `HOST:2888:3888;2181`.',
  electionAlgorithm:
    'Remove `electionAlg` from `{config}` on all servers. From release 3.6, only the default, 3, exists.',
  noParticipants:
    'Add the voters’ `server.N` lines to `{config}`, or restore its dynamic file if that is empty. For a single server, remove `standaloneEnabled=false` and any observers instead.',
  serverGroups:
    'List each voter’s id in exactly one `group.N` line of `{config}`. If no server is meant to use hierarchical quorums, remove the `group.` and `weight.` lines.',
  samePorts:
    'Give the server line two different ports, as in `server.N=HOST:2888:3888`. These are the quorum and election ports, although ZooKeeper’s error calls the first a client port.',
  multiAddress:
    'Give each server line one address, or add `-Dzookeeper.multiAddress.enabled=true` to every server’s JVM options. All addresses of one server need the same role.',
  sessionTimeouts:
    'Set `maxSessionTimeout` to at least `minSessionTimeout` in `{config}`. Their defaults are 20 and 2 times `tickTime`.',
  quorumLogin:
    'Its peers require a SASL login, and it does not log in. Give it the same `quorum.auth.*` settings and JAAS file as the running servers have.',
  quorumSasl:
    'Enable `quorum.auth.enableSasl`, then `quorum.auth.learnerRequireSasl`, then `quorum.auth.serverRequireSasl`. Each needs the previous one, and a running ensemble needs a rolling restart after each.',
  authScheme:
    'Name a scheme such as `sasl` or `x509`, not a class, in `enforce.auth.schemes` or `ssl.authProvider`. Add its provider to `{config}` as `authProvider.SCHEME=CLASS`.',
  digestAlgorithm:
    'Set `DigestAuthenticationProvider.digestAlg` to an algorithm that this Java has, such as `SHA1` or `SHA-256`. Existing ACLs work only with the algorithm that created them.',
  metricsProvider:
    'Correct or remove the `metricsProvider.` settings in `{config}`. The Prometheus provider needs a free `metricsProvider.httpPort`, and the `zookeeper-prometheus-metrics` and `simpleclient` jars, which Kafka does not include.',
  largeId:
    'Give this server an id below 255, in `myid` and in every server list. `extendedTypesEnabled` reserves the higher ids.',
  valueTooLow:
    'Raise the setting to the minimum that the quoted line gives, or remove it from `{config}` and the JVM options.',
  missingFolder:
    'Check that `dataDir` and `dataLogDir` are correct and mounted. Only for a new server, create them with `zkServer-initialize.sh`. Do not force it, which deletes existing data.',
  storeType:
    'Set `keyStore.type` and `trustStore.type` in the `ssl.` or `ssl.quorum.` settings to `JKS`, `PKCS12` or `PEM`, whichever the file is.',
  passwordFile:
    'Point the store’s `passwordPath` setting to a file that exists and that the server’s user can read.',
  canonicalName:
    'Correct the quoted host name, or add it to DNS. With `kerberos.canonicalizeHostNames`, every name in the server lines must resolve at the start.',
  clientAddress:
    'Set `clientPortAddress` and `secureClientPortAddress` to an address or a resolvable name of this host, without a port. Without them, the server listens on all interfaces.',
  className:
    'Correct the quoted class name in `{config}` or the JVM options, or add its jars to the class path. Netty’s factory is `org.apache.zookeeper.server.NettyServerCnxnFactory`.',
  notABoolean:
    'Set the quoted setting in `{config}` to `true` or `false`, without quotes or a comment on its line.',
  portRange: 'Replace the quoted port in `{config}` with one from 1024 to 65535.',
  privilegedPort:
    'Use ports above 1023 in `{config}`. If they already are, SELinux or a port range that Windows reserves forbids the port: choose another.',
  orListPosition:
    'Confluent’s and Bitnami’s images number the entries of their server list from 1, so the id must be this server’s position in it.',
  invalidConfiguration:
    'Correct the setting in `{config}` that the last quoted line names. No comment may follow a value, and a server line has the form `server.N=HOST:2888:3888`.',

  emptyTransactionLog:
    'Move the empty `log.*` file out of `{dataLogDir}/version-2`, provided that it is the newest and has under 16 bytes. Keep all other files. Check `df -h`: a full disk often causes this.',

  damagedWhileServing:
    'Keep the server running, and follow the plan, which makes sure that its tree is on a disk before it restarts.',
  logGap:
    'Do not downgrade, which only hides the gap. If a serving quorum has all of this server’s writes, move its `version-2` folders aside, so that it resynchronizes. Otherwise, rebuild with `muster recover --from COPY`.',
  corruptLog:
    'If a serving quorum has all of this server’s writes, move its `version-2` folders aside, so that it resynchronizes. Otherwise, rebuild the data with `muster recover --from COPY`, which lists any loss.',
  orDisposable:
    'Only if this is a test installation whose znodes you can all lose, rename `version-2` in both data folders to start empty.',

  corruptSnapshot:
    'If a serving quorum has all of this server’s writes, move its `version-2` folders aside, so that it resynchronizes. Otherwise, combine its logs and a backup with `muster recover --from`.',

  upgradeWithoutSnapshot:
    'Add `snapshot.trust.empty=true` to `{config}`, and remove it once the server has written a snapshot. It needs release 3.5.6 or newer.',
  missingSnapshot:
    'If you have just upgraded from 3.4 and no files were deleted, set `snapshot.trust.empty=true` until a snapshot exists. Otherwise, restore or mount `dataDir`: both it and `dataLogDir` need persistent volumes.',
  orResynchronize:
    'If a serving quorum has all of this server’s writes, move its `version-2` folders aside, so that it resynchronizes.',

  epochAboveLeader:
    'Compare the data first, because the quorum may have started empty or stale. Only if it has all of this server’s writes, move this server’s `version-2` folders aside, so that it resynchronizes.',
  inconsistentEpochs:
    'After copying `{dataDir}/version-2`, correct its files: `currentEpoch` must reach the epoch of this server’s last zxid, and `acceptedEpoch` must reach `currentEpoch`. Raise them no further, or a stale server could become leader.',

  clientTooOldForJava:
    'Upgrade the application’s ZooKeeper library to a current release, or run it on Java 11 or 8.',
  newerClient:
    'Upgrade the servers, or use a client library of their version, which `srvr` shows. For 3.4 servers, use Curator 2, or Curator 4.2 with the ZooKeeper 3.4 jar.',
  orExtendedTypes: 'If only TTL znodes fail, set `extendedTypesEnabled=true` on the servers.',
  incompatibleClient:
    'Put exactly one matching version of `zookeeper`, `zookeeper-jute` and each Curator jar on the application’s class path. `mvn dependency:tree` shows which is missing or duplicated. Curator 5 needs ZooKeeper 3.5 or newer.',

  cannotResolve:
    'If `{host}` is a container or pod, check that it is running and on the same network. Otherwise, correct the name, or add it to DNS or `/etc/hosts`.',
  orConnectString:
    'The connection string may be malformed: check that it is `HOST:2181,HOST:2181`, without a scheme, quotes or spaces.',
  orClusterDns:
    'In Kubernetes, the Service name, namespace or cluster domain may differ, or CoreDNS may be unreachable: run `getent hosts kubernetes.default` in the pod.',
  orOldClient:
    'If the name does resolve, a 3.4 client library may be running on Java 14 or newer: upgrade the library.',
  leaderLookup:
    'If `getent hosts {host}` works on that server now, restart the server: before 3.8.4 and 3.9.2, a leader does not look up its own name again. `quorumListenOnAllIPs=true` avoids the look-up.',
  podName:
    'Check that the pod is running, and set `publishNotReadyAddresses: true` on the headless Service. The name `{host}` must match the StatefulSet’s `serviceName`, the namespace and the cluster domain.',
  unresolvableHost:
    'Correct `{host}` in the server lines, or add it to DNS or `/etc/hosts` on every server. A container has its name only while it is running on the same network.',
  resolvesNow:
    'Restart the server, so that it looks up `{host}` again. At boot, start it only after names resolve.',
  portFreeNow:
    'Start the server again. If the error returns, check that only one of its own settings names that port.',
  orEarlyLookup:
    'If `getent hosts {host}` works now, the server asked too early: set `electionPortBindRetry=0` or `quorumListenOnAllIPs=true`.',

  adminPort:
    'The AdminServer’s port {port} is taken. Set `admin.serverPort` to a free port in `{config}`, or set `admin.enableServer=false`.',
  agentPort:
    'The port of JMX or of the metrics exporter is taken. Give each process its own. Unset `JMX_PORT` or `JMXPORT` before you run another tool, and put an agent in `SERVER_JVMFLAGS`, not in `JVMFLAGS`.',
  metricsPort:
    'The port of the metrics provider, 7000 by default, is taken. Set `metricsProvider.httpPort` to a free port in `{config}`.',
  reservedPort:
    'Windows has reserved the port, as `netsh interface ipv4 show excludedportrange protocol=tcp` shows. Restart the `winnat` service, or publish another host port, such as `12181:2181`.',
  publishedPort:
    'Docker cannot publish the port. Find its user with `docker ps` or `sudo lsof -i :2181` and stop it, or publish another host port, such as `2182:2181`.',
  peerPort:
    'Give each server on this host its own two ports in its `server.N` line, both different from `clientPort`. If they already differ, find the process on port {port} with `ss -ltnp`.',
  addressInUse:
    'Find the process with `sudo lsof -i :{port}` (Windows: `netstat -ano`). It is usually a ZooKeeper that already runs as a service. Use that one, stop it, or change `clientPort` in `{config}`.',
  orReservedPort:
    'If no process has the port, check that it occurs only once among `clientPort`, `secureClientPort` and the ports of the server line.',

  stalePid:
    'Check `ps -p {pid}`. If that is not ZooKeeper, remove the stale PID file `{dataDir}/zookeeper_server.pid`. If it is, diagnose its log, because it is not serving.',
  openFileLimit:
    'Lower the container’s limit on open files: `--ulimit nofile=65536:65536`, or `ulimits` in Compose. More memory does not help.',
  blockedThreads:
    'The JVM may not create threads; memory is not short. Upgrade Docker to 20.10.10 or newer, or allow `clone3` in its seccomp profile. Outside a container, check `ulimit -u`.',
  nativeLibrary:
    'A native library does not load. Point `-Djava.io.tmpdir` to a writable folder without `noexec`, and use a Java and jars that were built for this processor and C library.',
  emulatedImage:
    'The image was built for another processor, and Java crashes or hangs under emulation. Use an image with a build for this one, such as a current official `zookeeper`.',
  scriptUsage:
    'Give the script its argument: `zkServer.sh start`, or for Kafka `zookeeper-server-start.sh config/zookeeper.properties`.',
  cgroups:
    'This Java cannot read the host’s cgroups. Use a newer image or Java, or add `-XX:-UseContainerSupport` and an explicit `-Xmx` to the options of the JVM.',
  oldJava:
    'This build needs a newer Java. Install one and point `JAVA_HOME` to it. Class file version 52 is Java 8, 55 is Java 11, and 61 is Java 17.',
  missingJar:
    'The jar with the quoted class is missing or has another version. Unpack the binary release into a new folder, unset `CLASSPATH`, and check `java -version`.',
  noKafkaScript:
    'Check the folder: on Windows, the scripts are in `bin\\windows`. From release 4.0, Kafka has no ZooKeeper and runs only in KRaft mode.',
  strayArgument:
    'Java takes the quoted word for its main class. Look for it in the installation’s path, `CLASSPATH` and the JVM options, and remove the space, quote or comment before it.',
  serverLibraries:
    'From release 3.6, a server also needs the jars `metrics-core` and `snappy-java`. An application that embeds it must add both as dependencies.',
  sourceArchive:
    'Install the binary release, `apache-zookeeper-VERSION-bin.tar.gz` or Kafka’s binary download, in a path without spaces. The source archive has the scripts but no jars.',
  orSpaces:
    'If the jars exist, check that `CLASSPATH` names them, and check it and `JVMFLAGS` for spaces or quotes. Run the scripts with `bash`, and on Windows use the `.cmd` or `.bat` ones.',
  jvmOption:
    'Remove `{value}` from `JVMFLAGS`, Kafka’s variables or the start script, or use the Java version that the script was written for. Old scripts need Java 8 or an upgrade.',
  ownHostName:
    'Add the name that `hostname` prints to `/etc/hosts`, with this host’s address. The JMX agent needs it.',
  javaAgent:
    'Correct the path, port or configuration of the `-javaagent` or JMX option in `JVMFLAGS` or `KAFKA_OPTS`, or remove the option. In a container, check that its files are mounted.',
  jvmSettings:
    'Correct the option that the JVM names, in `JVMFLAGS` or `KAFKA_HEAP_OPTS`. Heap sizes have the form `-Xmx512m` and must fit the memory. The folder of a GC log must be writable.',
  longPath:
    'Move the installation to a short path, such as `C:\\kafka`, and open a new terminal. The class path exceeds Windows’ limit on a command line.',
  notExecutable:
    'Check that the script’s path is right, and make it executable with `chmod +x`. A `noexec` mount or SELinux also prevents its execution.',
  architecture:
    'Use an image or a Java that was built for this processor, which `uname -m` shows. If the file is a script, its first line must be `#!/bin/bash`.',
  environmentFile:
    'Correct the quoted line of that file. It is a shell script, so a value with spaces needs a pair of quotes.',
  missingJava:
    'Install a JDK, and set `JAVA_HOME` to its folder, without `bin` or quotes. Check `$JAVA_HOME/bin/java -version` as the server’s user: services and `sudo` do not read your profile.',
  wrongShell:
    'Run the script with `bash`, not with `sh`. If it was edited or checked out on Windows, convert its line endings with `dos2unix`.',
  launchFailed:
    'Install the command or correct the path that the quoted line names. Check `JAVA_HOME` and `PATH`, and avoid spaces in the installation’s path.',
  orImage:
    'In a container, check that the image’s version fits the chart or command, and that no volume hides its files.',

  serverListsDiffer:
    'Give every server the same `server.N` lines, and restart them one at a time. If `srvr` shows two leaders or a standalone server, compare their data first, or one side loses its writes.',

  splitBrain:
    'Stop the applications that write, and do not restart any server. Follow the plan, which keeps one history and exports the changes of the other.',

  quorumLacksTransactions:
    'Do not start or restart the server that has these writes. Follow the plan, which brings them into the quorum first.',

  incompleteTree:
    'Compare the data of all servers. If a serving quorum has the correct tree and all of this server’s writes, move this server’s `version-2` folders aside, so that it resynchronizes.',

  certificateExpired:
    'Renew the certificate in the key store of each side that uses it. If the file is already new, restart the servers one at a time, so that they load it.',
  expiredInUse:
    'Renew the certificate in the key store of the client port, unless the file is already new. Then run `muster restart`, so that the servers load it.',
  certificateDates:
    'Compare both clocks with the dates that `keytool -list -v` shows, and renew any expired certificate. If the file is already new, restart the servers one at a time.',
  tlsOnPlainPort:
    'Point the client to the server’s `secureClientPort`, and configure that port if there is none.',
  certificateName:
    'Check the reverse DNS of the peer’s address with `getent hosts {host}`. It must give a name in the certificate. Correct the record, or add that name or address to the certificate.',
  plainOnTlsPort:
    'One side sends plain text to a TLS port. Use the plain port, or give the client `zookeeper.client.secure=true` (Kafka: `zookeeper.ssl.client.enable=true`), the Netty `zookeeper.clientCnxnSocket` and its stores. Servers must agree on `sslQuorum`.',
  emptyTrustStore:
    'Java finds no trusted certificate in the trust store. Check its path and password, and import the CA with `keytool -importcert`. Java ignores certificates in a PKCS12 file that OpenSSL wrote.',
  cipherSuites:
    'Check with `keytool -list` that the server’s key store has a `PrivateKeyEntry`. Then make `ssl.enabledProtocols` and `ssl.ciphersuites` overlap on both sides.',
  untrustedIssuer:
    'The side that logs `PKIX path building failed` does not trust the other side’s certificate. Add that certificate’s issuer to its trust store.',
  rejectedCertificate:
    'The other side has rejected the certificate, and only its log says why. Usually its trust store lacks the issuer, or the certificate lacks the name that reverse DNS gives for this host.',
  tlsHandshake:
    'Add the issuer of each side’s certificate to the other side’s trust store. A client needs a key store too, because ZooKeeper requires client certificates by default.',
  orCertificateDates:
    'A certificate may have expired, or lack the host’s name or the usage `clientAuth`: check with `keytool -list -v -keystore FILE`.',

  serverJaas:
    'Check that the JAAS file exists, is readable and has a `Server` section. A syntax error gives the same message: put a semicolon after each section’s last option and closing brace.',
  loginModule:
    'In the JAAS file, use `org.apache.zookeeper.server.auth.DigestLoginModule` for passwords or `com.sun.security.auth.module.Krb5LoginModule` for Kerberos. The quoted class is not on the class path.',
  jaasFile:
    'Correct the JAAS file that `-Djava.security.auth.login.config` names. It must exist and be readable, with quoted values and a semicolon after each section’s last option and closing brace.',
  jaasSection:
    'Add the missing section to the JAAS file that `-Djava.security.auth.login.config` names: `Server` on servers, `Client` on clients, and `QuorumServer` and `QuorumLearner` between servers.',
  noCredentials:
    'Give the client credentials for the scheme that the server requires. The servers need no change.',
  clockSkew:
    'Kerberos rejects clocks that differ by more than five minutes. Synchronize those of the client, the server and the KDC.',
  kerberosRealm:
    'Java does not know the Kerberos realm or its KDC. Check `default_realm` and `kdc` in `krb5.conf`, and pass that file with `-Djava.security.krb5.conf`.',
  kerberosRule:
    'No rule maps this principal to a user. Add one for its realm with `-Dzookeeper.security.auth_to_local`.',
  fipsMode:
    'FIPS mode disables DIGEST-MD5. Use Kerberos, or set `-Dzookeeper.fips-mode=false` on the servers and clients.',
  keytab:
    'Check that the `keyTab` in the JAAS file exists, that the process can read it, and that `klist -kt KEYTAB` lists exactly the configured principal.',
  outdatedKeytab:
    'The keytab lacks the principal’s current key: compare `klist -kte KEYTAB` with `kvno PRINCIPAL`. Install the current keytab, and restart the process. A new export with `ktadd` would invalidate all other copies.',
  unknownPrincipal:
    'The KDC does not know the `principal` in the JAAS file. Correct its host name and realm, or have the principal created. Test it with `kinit -kt KEYTAB PRINCIPAL`.',
  unreachableKdc:
    'The KDC does not respond. Check that it runs, that `kdc` in `krb5.conf` names it, and that its port, usually 88, is open for TCP and UDP.',
  kdcReply:
    'Java rejects the KDC’s reply, even if `kinit` accepts it. Remove `renew_lifetime` from `krb5.conf` or allow renewable tickets in the KDC, and check the case of the principal and its realm.',
  rejectedTicket:
    'The server has rejected the client’s Kerberos ticket, and only its log has the reason. Diagnose that log too. The server’s keytab may be out of date.',
  serverLogin:
    'The server cannot log in with the JAAS section `Server`. For Kerberos, check that the KDC is reachable: run `kinit -kt KEYTAB PRINCIPAL` as the server’s user, which prints the reason.',
  kerberos:
    'Connect by the full host name in the server’s principal, `zookeeper/HOST`, and check its reverse DNS. Set `zookeeper.sasl.client.username` for another service name. Test each keytab with `kinit -kt KEYTAB PRINCIPAL`.',
  orKerberosClock:
    'The clocks may differ by more than five minutes: compare `date` on both hosts and the KDC.',
  authenticationFailed:
    'Make the user and password in the JAAS section `Client` match a `user_NAME` entry of the server’s section `Server`, both with `DigestLoginModule`. Between servers, compare `QuorumLearner` with `QuorumServer`.',
  orServerSasl:
    'The server may not have SASL enabled: check that it has `-Djava.security.auth.login.config` and an `authProvider` setting.',
  orWithoutSasl:
    'If this ZooKeeper is not meant to use SASL, give the client `-Dzookeeper.sasl.client=false` (Confluent’s images: `ZOOKEEPER_SASL_ENABLED=false`).',

  lengthTooLarge:
    'Run `muster wal verify --dir {dataDir}`. Only if the record is valid, add `-Djute.maxbuffer={bytes}` to every server’s JVM options: with a corrupt length, that would silently drop the rest of the log.',
  recordTooLarge:
    'Add `-Djute.maxbuffer={bytes}` to the JVM options of every server. It has no effect in `zoo.cfg`.',
  requestTooLarge:
    'Add `-Djute.maxbuffer={bytes}` to the JVM options of all servers and clients, or make the application send less: smaller values, fewer operations in a multi, or fewer watches.',

  responseTooLarge:
    'Add `-Djute.maxbuffer={bytes}` to the client’s JVM options. Then find the znode with too many children: `muster du --connection {address}`.',

  zxidBehindClients:
    'If the data was reset or restored on purpose, restart the clients, so that they forget their zxid. Otherwise, first bring back the lost data: look for an unmounted or temporary `dataDir`.',

  orLaggingServer:
    'If `srvr` on the leader shows at least the clients’ zxid, only this server may be behind. Check its disk and its CPU limit, and look for a failed synchronization in its log.',
  tooManyConnections:
    'If the connections from `{host}` keep growing, restart that application and make it reuse one client. If many clients share that address, raise `maxClientCnxns` in `{config}`.',

  diskSlow:
    'Move other work off that disk, or move `dataLogDir` with its logs to a faster disk of its own. `iostat -dx 1` shows the load. Do not set `forceSync=no`, which can lose writes.',
  orLongerTimeouts:
    'If the delays cannot be avoided, raise `syncLimit` and the clients’ session timeouts above them.',

  listensOnLoopback:
    'On each server, remove the line of `/etc/hosts` that maps its name to a loopback address, or set `quorumListenOnAllIPs=true`.',
  peerRefuses:
    'Check its listening address with `ss -ltn`. Correct its name in `/etc/hosts`, or set `quorumListenOnAllIPs=true`.',
  peerUnreachable:
    'Allow the quorum and election ports, usually 2888 and 3888, between all servers in the firewall, security group or network policy. Test with `nc -zv {host} {port}`.',
  orFirewall: 'A firewall may block the ports 2888 and 3888: run `nc -zv HOST 3888` between the servers.',
  orMesh:
    'Behind NAT or a service mesh such as Istio, set `quorumListenOnAllIPs=true`, and check that both ports bypass the proxy.',

  syncTimeout:
    'If it fails while joining, raise `initLimit` on all servers, so that the snapshot can be transferred. Otherwise, look for long garbage collections, slow disks or packet loss, or raise `syncLimit`.',

  peerSilent:
    'Check that each server is running. If so, look for long garbage collections, slow disks or packet loss, and only then raise `syncLimit`.',
  notResponding:
    'Look for a suspended process, swapping or a long garbage collection. If it does not resume, restart it as the plan says.',
  noData:
    'Mount its data volume if that is missing. Otherwise, start it only after a server with the newest data, as the plan does.',
  notJoined:
    'Check that it reaches the quorum and election ports of the others, and restart it as the plan says.',
  serverDown:
    'Start it as the plan says. Look in `journalctl -k` and its supervisor’s log for what ended it.',

  noQuorum:
    'Check that a majority of the servers run, and diagnose any that stopped. If they run, they probably listen on the wrong address: remove their names from loopback lines in `/etc/hosts`, or set `quorumListenOnAllIPs=true`.',
  orDifferentIds:
    'The configurations may disagree: check that all have the same `server.N` lines, and that each `myid` matches its own line.',
  orStuckElection:
    'If `srvr` shows a leader that this server cannot join, replace any `0.0.0.0` in the server lines with the host’s name and `quorumListenOnAllIPs=true`. The leader needs a restart for that.',

  contradictoryEvidence: 'Collect all servers again into a new folder, and diagnose only that.',

  clusterId:
    'Check `zookeeper.connect`, and restore ZooKeeper’s earlier `dataDir` on a persistent volume outside `/tmp`. Only if you can lose all topics, remove `meta.properties` from Kafka’s `log.dirs` instead.',
  hbaseParent:
    'Check that the HBase master is running, and read its log. Give the client the master’s `zookeeper.znode.parent`, such as `/hbase` or `/hbase-unsecure`, and its `hbase.zookeeper.quorum`.',
  replicaMetadata:
    'Check that ClickHouse uses the right ensemble and path. If its znodes cannot be restored, run `SYSTEM RESTORE REPLICA` for each read-only table.',
  applicationStateMissing:
    'Check the hosts and chroot in the connection string. Only for a new installation, create the znodes with the application’s tool, such as `hdfs zkfc -formatZK`, `solr zk` or `bookkeeper shell initnewcluster`.',
  orLostTree:
    'If it worked before, ZooKeeper may have started empty: check whether `dataDir` is under `/tmp` or not mounted, and restore its files.',

  missingProvider:
    'Add the provider of that scheme to `{config}` on every server. For SASL, it is `authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider`.',
  invalidAcl:
    'Make the client authenticate before it sets an ACL: it needs a JAAS `Client` section, and the servers need `authProvider.1`. If you use no authentication, turn off the application’s ACLs (Kafka: `zookeeper.set.acl`).',
  accessDenied:
    'Give the client the credentials that created `{znode}`, with `-Djava.security.auth.login.config` or `addauth digest USER:PASSWORD`. `getAcl` on the znode and its parent shows the required identity.',
  orPrincipal:
    'If the ACL names another host’s Kerberos principal, use one principal for all, or set `kerberos.removeHostFromPrincipal` and `kerberos.removeRealmFromPrincipal` and update the ACL.',
  orSuperUser:
    'If those credentials are lost, correct the ACL with `setAcl` as the user of `DigestAuthenticationProvider.superDigest`.',

  ephemeralNodeExists:
    'Wait for the old session to expire, usually within 40 seconds, and start the application again. If the znode remains, another instance has the same id, such as `broker.id`: give each its own.',
  orStopOrder:
    'If it happens at every restart, stop the application before ZooKeeper, or give it a restart policy such as `restart: on-failure`.',

  blockedClient:
    'Open the client port in the server’s firewall, security group or network policy, and check that `{address}` is its current address. Test from the client: `printf srvr | nc {host} {port}`.',
  refusedLocally:
    'If ZooKeeper should run on this host, start it, or diagnose its log if it exits. Otherwise, replace `{address}`, usually a default, in the application’s settings. In a container, use ZooKeeper’s service name.',
  orIpv6: '`localhost` may resolve to IPv6: try `127.0.0.1`.',
  refusedClient:
    'Check that ZooKeeper is running at `{address}` before the application starts, and diagnose its log if it exits. If it runs, correct the host and port in the application’s connection string.',
  orClientPort:
    'The server may listen elsewhere: check `ss -ltn` there. It needs `clientPort`, or `;2181` after each entry of `ZOO_SERVERS`, and a container must publish the port.',
  orLocalhost:
    'The application may ignore your setting: check `connectString` in its log. In a container, `localhost` is that container.',
  closedByServer:
    'The server closes the connection, most often because it has no quorum. If `printf srvr | nc {host} {port}` shows no `Mode`, bring a majority of the servers up and diagnose their logs.',
  orConnectionLimit:
    'If the server logs `Too many connections`, close leaked clients or raise `maxClientCnxns`.',
  orTlsPort:
    'The port may need TLS, or belong to a proxy or another service: compare it with the server’s `clientPort`.',
  orNewerZxid:
    'If the server logs `Refusing session request` and its data was reset on purpose, restart the client.',
  orLargeRequest:
    'If the same request always fails and the server logs `Len error`, shrink the request or raise `jute.maxbuffer`.',
  clientCannotConnect:
    'Run `printf srvr | nc {host} {port}` from the client. Without a `Mode`, start ZooKeeper, or correct the address or firewall. With one, raise the client’s connection timeout (Kafka: `zookeeper.connection.timeout.ms`).',
  orSlowLookup:
    'A slow reverse DNS lookup can use up the timeout: if `getent hosts ADDRESS` takes seconds, add the server to the client’s hosts file.',

  xidOverflow:
    'The session has used up its request counter, which does not harm the servers. ClickHouse opens a new session: retry the query. If that happens often, send fewer and larger inserts.',
  sessionExpired:
    'Restart the application, or make it open a new session. Then look for long garbage collections or network interruptions on its host, or raise its session timeout and the servers’ `maxSessionTimeout`.',
  orSlowServers:
    'If several clients expired together, diagnose the servers’ logs for a slow disk or an election.',

  commandNotAllowed:
    'Add `{word}` to `4lw.commands.whitelist` in `{config}` on each server. Images take `ZOO_4LW_COMMANDS_WHITELIST`, or `-Dzookeeper.4lw.commands.whitelist` in `KAFKA_OPTS`.',

  failedSync:
    'Its log does not fit the leader’s. Check `dataLogDir`, and compare the servers’ data. Only if the quorum has all of its writes, move its `version-2` folders aside, so that it resynchronizes.',
  electionListener:
    'The server cannot bind its election port. Check that the host in its own server line resolves to this machine, or set `quorumListenOnAllIPs=true`. If DNS is late, set `electionPortBindRetry=0`.',
  jvmCrash:
    'The JVM has crashed. Use a current Java or image that was built for this processor. After `SIGBUS`, check for a full `/tmp`. The file `hs_err_pid*.log` has the details.',
  unreadableData:
    'Copy the data folders, check the copy with `muster wal verify --dir COPY`, and check `df -h`. Keep this release, because an older one may start with part of the data.',
  unwritableData:
    'Check that `{dataDir}` is the right path, and that the server’s user can create and write it. In a container, it must be a writable volume.',
  unreadConfiguration:
    'Check that `{config}` exists and that, in an ensemble, `dataDir` has a `myid` file. The `Caused by` line of the full log gives the reason.',
  hiddenError:
    'Read the error in `logs/*.out`, or with `zkServer.sh start-foreground`. The usual reasons are the source archive instead of the `-bin` one, a used port 8080 (`admin.serverPort`), and a missing `myid`.',
  unexplainedError:
    'Correct what the last quoted line names. If it only reports an exit, add the server’s standard error. Copy the data before you revert a change to the configuration, Java or the image.',
});
