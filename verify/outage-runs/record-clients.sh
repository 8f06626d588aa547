#!/bin/bash
# Records the output of real clients and start scripts as CAUSE-VARIANT.log, in a private network namespace.
# Usage: unshare --net --pid --fork --mount-proc bash record-clients.sh OUTPUT KAFKA_JARS HADOOP_JARS
# The paths are absolute. It needs Java, gcc and Debian's zookeeper, libzookeeper-mt-dev and python3-kazoo.
# The recorded programs are meant to fail, so their exit codes are ignored.
set -u
output=$1 kafka=$2 hadoop=$3
mkdir -p "$output" && mount -t tmpfs none /srv && cd /srv && ip link set lo up || exit 1
ln -s "$kafka" kafka
ln -s "$hadoop" hadoop
record() { timeout 90 "${@:2}" 2>&1 | grep -v ' environment:' > "$output/$1.log"; }

cat > log4j.properties <<END
log4j.rootLogger=WARN,out
log4j.logger.org.apache.zookeeper=INFO
log4j.appender.out=org.apache.log4j.ConsoleAppender
log4j.appender.out.layout=org.apache.log4j.PatternLayout
log4j.appender.out.layout.ConversionPattern=[%d] %p %m (%c)%n
END
java=(java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dlog4j.configuration=file:log4j.properties)
server=(-cp 'kafka/*' org.apache.zookeeper.server.quorum.QuorumPeerMain zoo.cfg)
printf '%s\n' tickTime=200 maxSessionTimeout=60000 dataDir=/srv/data clientPort=2181 admin.enableServer=false > zoo.cfg

cat > client.c <<END
#include <unistd.h>
#include <zookeeper/zookeeper.h>
int main(int count, char **arguments) { if (zookeeper_init(arguments[1], 0, 1000, 0, 0, 0)) sleep(1); }
END
gcc -DTHREADED client.c -o client -lzookeeper_mt || exit 1
record clientCannotConnect-c ./client 127.0.0.1:2181
record unresolvableHost-c ./client zk.invalid:2181

kazoo() {
  record "$1" /usr/bin/python3 -c "
import logging, os, time
from kazoo.client import KazooClient
from kazoo.security import make_digest_acl
logging.basicConfig(level=logging.INFO)
zk = KazooClient('$2:2181', timeout=50)
$3"
}
kazoo clientCannotConnect-kazoo 127.0.0.1 'zk.start(1)'
kazoo unresolvableHost-kazoo zk.invalid 'zk.start(1)'
record launchFailed-option env SERVER_JVMFLAGS=-XX:+UseParNewGC /usr/share/zookeeper/bin/zkServer.sh start-foreground /srv/zoo.cfg
record launchFailed-mainClass java org.apache.zookeeper.server.quorum.QuorumPeerMain
record unexplainedError-zeroTimeout "${java[@]}" -Dzookeeper.nio.sessionlessCnxnTimeout=0 "${server[@]}"

"${java[@]}" "${server[@]}" > server.log 2>&1 &
kazoo none-kazooReconnected 127.0.0.1 'zk.start(60)'
record commandNotAllowed-ruok bash -c 'exec 3<>/dev/tcp/127.0.0.1/2181; echo ruok >&3; cat <&3'
kazoo accessDenied-kazoo 127.0.0.1 "zk.start(); zk.create('/private', acl=[make_digest_acl('a', 'b', all=True)]); zk.get('/private')"
record incompatibleClient-ttl "${java[@]}" -Dzookeeper.extendedTypesEnabled=true -cp 'kafka/*' \
  org.apache.zookeeper.ZooKeeperMain -server 127.0.0.1:2181 create -t 1000 /ttl

broker() {
  printf '%s\n' broker.id=1 log.dirs=/srv/broker listeners=PLAINTEXT://127.0.0.1:9092 log.cleaner.enable=false \
    zookeeper.connection.timeout.ms=3000 "zookeeper.connect=127.0.0.1:$2" > broker.properties
  record "$1" "${java[@]}" -cp 'kafka/*' kafka.Kafka broker.properties
}
kazoo none-kazoo 127.0.0.1 "zk.start(); zk.create('/brokers/ids/1', b'{\"version\":1,\"host\":\"localhost\",\"port\":9093,\"jmx_port\":-1}', ephemeral=True, makepath=True); os._exit(0)"
broker ephemeralNodeExists-kafka 2181
printf '%s\n' version=0 broker.id=1 cluster.id=AAAAAAAAAAAAAAAAAAAAAw > broker/meta.properties
broker applicationStateMissing-kafka 2181
broker clientCannotConnect-kafka 2182
record applicationStateMissing-hadoop "${java[@]}" -cp 'hadoop/*' org.apache.hadoop.hdfs.tools.DFSZKFailoverController \
  -Ddfs.nameservices=ns -Ddfs.ha.namenodes.ns=a,b -Ddfs.ha.namenode.id=a -Ddfs.ha.automatic-failover.enabled=true \
  -Ddfs.namenode.rpc-address.ns.a=127.0.0.1:8020 -Ddfs.namenode.rpc-address.ns.b=127.0.0.1:8021 \
  -Dha.zookeeper.quorum=127.0.0.1:2181

cat > Paused.java <<END
import org.apache.curator.framework.CuratorFrameworkFactory;
public class Paused {
  public static void main(String[] arguments) throws Exception {
    var client = CuratorFrameworkFactory.newClient("127.0.0.1:2181", 2000, 2000, new org.apache.curator.retry.RetryOneTime(1));
    client.start();
    client.blockUntilConnected();
    new ProcessBuilder("sh", "-c", "kill -STOP \$PPID; sleep 3; kill -CONT \$PPID").start().waitFor();
    Thread.sleep(4000);
  }
}
END
record none-curatorReconnected "${java[@]}" -cp 'hadoop/*' Paused.java
# The same log, collected before the client had a new session.
awk '/Session establishment complete/ && ++count == 2 { exit } 1' "$output/none-curatorReconnected.log" > "$output/sessionExpired-curator.log"
