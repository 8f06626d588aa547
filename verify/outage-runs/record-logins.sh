#!/bin/bash
# Records how the SASL logins of a real server and zkCli fail, as FIX-VARIANT.log. FIX is the name of the needed fix.
# Usage: unshare --net --pid --fork --mount-proc bash record-logins.sh OUTPUT JARS LIBFAKETIME
# The paths are absolute. JARS is a folder with ZooKeeper 3.9.6, its libraries and Logback. MIT's KDC must be installed.
set -u
output=$1 libfaketime=$3
mkdir -p "$output" && mount -t tmpfs none /srv && cd /srv && ip link set lo up && ln -s "$2" lib || exit 1
cat > logback.xml <<END
<configuration>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n</pattern></encoder>
  </appender>
  <root level="INFO"><appender-ref ref="out"/></root>
</configuration>
END
printf '%s\n' dataDir=/srv/data clientPort=2181 admin.enableServer=false \
  authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider > zoo.cfg

# Takes the name of the file, the line of the KDC and the largest request that is sent by UDP.
write_realm() {
  printf '%s\n' '[libdefaults]' default_realm=EXAMPLE.COM dns_lookup_kdc=false "udp_preference_limit=$3" \
    '[realms]' 'EXAMPLE.COM={' "$2" database_name=/srv/principals key_stash_file=/srv/stash '}' > "$1.conf"
}
write_realm krb5 kdc=127.0.0.1:88 1
write_realm no-kdc '' 1
write_realm closed-tcp kdc=127.0.0.1:89 1
write_realm closed-udp kdc=127.0.0.1:89 1465
export KRB5_CONFIG=/srv/krb5.conf KRB5_KDC_PROFILE=/srv/krb5.conf
kdb5_util create -s -P example || exit 1
for name in zookeeper/localhost app deleted; do
  kadmin.local addprinc +requires_preauth -randkey "$name"
  # Each export changes the key, which invalidates the previous keytab.
  kadmin.local ktadd -k old.keytab "$name"
  kadmin.local ktadd -k new.keytab "$name"
done
kadmin.local delprinc deleted
krb5kdc || exit 1
# The JVM hangs if its monotonic clock is changed too.
export FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0

# Takes the name of the log, the JAAS section, its principal and the arguments of Java.
# The variables `principal`, `keytab`, `login`, `module`, `realm` and `clock` change the login.
record() {
  local kerberos="com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true"
  kerberos+=" keyTab=\"/srv/${keytab:-new}.keytab\" principal=\"${principal:-$3}\""
  echo "$2 { ${module:-$kerberos} ${login:-}; };" > "$2.jaas"
  timeout -k 5 300 env ${clock:+"LD_PRELOAD=$libfaketime" "FAKETIME=$clock"} \
    java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp '.:lib/*' "-Djava.security.krb5.conf=${realm:-krb5}.conf" \
    "-Djava.security.auth.login.config=$2.jaas" "${@:4}" > "$1.log" 2>&1
}
server() { record "$1" Server zookeeper/localhost org.apache.zookeeper.server.quorum.QuorumPeerMain /srv/zoo.cfg; }
client() { record "$1" Client app "${@:2}" org.apache.zookeeper.ZooKeeperMain -server localhost:2181 ls /; }
start_server() {
  server "$1" &
  timeout 60 sh -c "until grep -qs checkIntervalMs $1.log; do sleep 1; done" || exit 1
}
stop_server() { pkill -P $! && wait; }

failed_logins() {
  realm=no-kdc "$1" "kerberosRealm-$1"
  realm=closed-tcp "$1" "unreachableKdc-$1"
  clock=+1h "$1" "clockSkew-$1"
  keytab=old "$1" "outdatedKeytab-$1"
  keytab=missing "$1" "keytab-$1"
  principal=deleted "$1" "unknownPrincipal-$1"
}
failed_logins server
realm=closed-udp server serverLogin-udp

start_server working
failed_logins client
realm=closed-udp client unreachableKdc-udp
client kerberos-service -Dzookeeper.sasl.client.username=other
stop_server

keytab=old login=isInitiator=false start_server outdatedKeytab-ticket
client rejectedTicket-client
stop_server

module='org.apache.zookeeper.server.auth.DigestLoginModule required'
login='user_app="example"' start_server fipsMode-server
login='username="app" password="example"'
client fipsMode-client
client rejected -Dzookeeper.fips-mode=false
stop_server

# Apart from the release, the logged environment describes only the recording host.
for log in *-*.log; do sed '/ environment:/{/zookeeper.version/!d}' "$log" > "$output/$log"; done
