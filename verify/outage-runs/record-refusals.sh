#!/bin/bash
# Records how a real server refuses to start, as FIX-VARIANT.log and FIX-VARIANT.cfg. FIX is the name of the fix that
# the error needs.
# Usage: unshare --net --pid --fork --mount-proc bash record-refusals.sh OUTPUT JARS
# The paths are absolute. JARS is a folder with one release of ZooKeeper, its libraries and Log4j 1.
set -u
output=$1
mkdir -p "$output" && mount -t tmpfs none /srv && cd /srv && ip link set lo up && ln -s "$2" lib || exit 1
cat > log4j.properties <<END
log4j.rootLogger=WARN,out
log4j.appender.out=org.apache.log4j.ConsoleAppender
log4j.appender.out.layout=org.apache.log4j.PatternLayout
log4j.appender.out.layout.ConversionPattern=%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n
END

java=(java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp '.:lib/*')
main=org.apache.zookeeper.server.quorum.QuorumPeerMain

# Takes the name and the lines of zoo.cfg. The variables `id`, `option` and `argument` change the start.
record() {
  rm -rf data && mkdir data && echo "${id:-1}" > data/myid
  printf '%s\n' admin.enableServer=false "${@:2}" > zoo.cfg
  start "$1"
}
start() {
  cp zoo.cfg "$output/$1.cfg"
  timeout 8 "${java[@]}" ${option:+"$option"} "$main" /srv/zoo.cfg ${argument:+"$argument"} > "$output/$1.log" 2>&1
  if [ $? = 124 ]; then
    echo "This release did not exit: $1"
    rm "$output/$1".{log,cfg}
  fi
}
base=(dataDir=/srv/data clientPort=2181)
peers=(server.{1=127.0.0.1,2=127.0.0.2,3=127.0.0.3}:2888:3888)
single() { record "$1" "${base[@]}" initLimit=5 syncLimit=2 "${@:2}"; }
member() { single "$1" "${peers[@]}" "${@:2}"; }

record missingSetting-dataDir clientPort=2181
record missingSetting-clientPort dataDir=/srv/data clientPortAddress=127.0.0.1
record missingSetting-initLimit "${base[@]}" "${peers[@]}"
record missingSetting-syncLimit "${base[@]}" "${peers[@]}" initLimit=5
single missingSetting-tickTime tickTime=0
single missingSetting-securePort secureClientPortAddress=127.0.0.1
single notANumber-unit tickTime=2s
single notABoolean-word standaloneEnabled=no
single portRange-client clientPort=70000
single backslashes-path 'dataLogDir=C:\users'
single sessionTimeouts-order minSessionTimeout=9000 maxSessionTimeout=4000
single peerType-setting peerType=follower
single noParticipants-none standaloneEnabled=false
single noParticipants-observer server.1=127.0.0.1:2888:3888:observer
single noParticipants-one server.1=127.0.0.1:2888:3888 server.2=127.0.0.2:2888:3888:observer
single quorumSasl-disabled quorum.auth.serverRequireSasl=true
single quorumSasl-learner quorum.auth.enableSasl=true quorum.auth.serverRequireSasl=true
single metricsProvider-class metricsProvider.className=example.Missing
single metricsProvider-boot metricsProvider.className=java.lang.Void
single className-factory serverCnxnFactory=example.Missing
single className-watches watchManagerName=example.Missing
single needsNetty-port secureClientPort=2281
single authScheme-tls secureClientPort=2281 ssl.authProvider=other
single authScheme-none enforce.auth.enabled=true
single authScheme-unknown enforce.auth.enabled=true enforce.auth.schemes=other
single digestAlgorithm-name DigestAuthenticationProvider.digestAlg=other enforce.auth.enabled=true enforce.auth.schemes=digest
single valueTooLow-selectors nio.numSelectorThreads=0
single valueTooLow-buffer intBufferStartingSizeBytes=1
single missingFolder-data datadir.autocreate=false
single permissionDenied-create dataDir=/proc/data
single foreignAddress-client clientPortAddress=192.0.2.1
single clientAddress-name clientPortAddress=zk.invalid
single missingDynamicFile-path dynamicConfigFile=/srv/zoo.cfg.dynamic
echo version=1 > version.dynamic
single dynamicFile-version dynamicConfigFile=/srv/version.dynamic
echo tickTime=1 > other.dynamic
single dynamicFile-setting dynamicConfigFile=/srv/other.dynamic
member dynamicFile-static dynamicConfigFile=/srv/other.dynamic
member electionAlgorithm-old electionAlg=1
member peerType-line server.3=127.0.0.3:2888:3888:follower
member serverLine-onePort server.3=127.0.0.3:2888
member serverLine-noPort server.3=127.0.0.3
member serverLine-bracket 'server.3=[::1:2888:3888'
member serverLine-colon 'server.3=[::1]:'
member invalidPort-comment 'server.3=127.0.0.3:2888:3888 # third'
member samePorts-line server.3=127.0.0.3:2888:2888
member multiAddress-disabled 'server.3=127.0.0.3:2888:3888|127.0.0.4:2888:3888'
member twoClientPorts-line 'server.1=127.0.0.1:2888:3888;2182'
member serverGroups-twice group.1=1:2 group.2=2:3
member serverGroups-none group.1=1:2
member missingMyid-folder dataDir=/srv/empty
member jaasSection-quorum quorum.auth.enableSasl=true
id=one member invalidMyid-word
id=4 member idNotInPeerList-unlisted

# Each start begins a new log. The second log and all snapshots but the first are then removed.
rm -rf data && printf '%s\n' admin.enableServer=false "${base[@]}" > zoo.cfg
for znode in /a /b /c; do
  "${java[@]}" "$main" /srv/zoo.cfg > /dev/null 2>&1 &
  for _ in {1..10}; do
    "${java[@]}" org.apache.zookeeper.ZooKeeperMain -server 127.0.0.1:2181 create $znode data > /dev/null 2>&1 && break
  done
  kill $! && wait $!
done
logs=(data/version-2/log.*)
rm "${logs[1]}" data/version-2/snapshot.[1-9a-f]*
start logGap-middle

argument=start single extraArgument-start
option=-Dzookeeper.kerberos.canonicalizeHostNames=true member canonicalName-peer server.3=zk.invalid:2888:3888
option=-Djava.security.auth.login.config=/srv/jaas.conf
single serverJaas-missing
echo 'Server { example.Module required }' > jaas.conf
single serverJaas-syntax
echo 'Server { example.Module required; };' > jaas.conf
single loginModule-class
echo 'Server { com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true keyTab="/none" principal="a@B"; };' > jaas.conf
single keytab-missing
