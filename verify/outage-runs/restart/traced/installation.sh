# Installs and runs a copy of a server in `folder`, with its own JDK and jars. Root runs these functions on its host.
PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
unit=muster-trial.service
home=$folder/zookeeper
tracer="$(command -v strace) -f -qq -z --seccomp-bpf -e trace=open,openat,execve -o $folder/logs/trace"

# copy_server PID takes the jars and the configuration of a running server. The copy uses the same data.
copy_server() {
  arguments=$(tr '\000' '\n' <"/proc/$1/cmdline")
  config=$(printf '%s\n' "$arguments" | tail -n 1)
  mkdir "$folder" && cd "$folder"
  mkdir -p release/bin release/lib release/conf jdk etc "etc/$unit.d"
  install -d -o "$user" logs
  ln -s release zookeeper && ln -s jdk java
  java=$(readlink -f "$(command -v java)")
  (cd "${java%/bin/java}" && find -L bin lib conf release -type f | tar -chT -) | tar -xC jdk
  for jar in $(printf '%s\n' "$arguments" | sed -n '/^-cp$/{n;p;}' | tr : ' '); do
    case $jar in *.jar) [ ! -f "$jar" ] || cp -L "$jar" release/lib ;; esac
  done
  find -L "${config%/*}" -maxdepth 1 -name 'log*' -type f -exec cp -L {} release/conf \;
  cp -L "$config" release/conf/zoo.cfg
  cp /usr/share/zookeeper/bin/zkServer.sh release/bin
  write_scripts
}

# Like those of Apache's archive, the scripts find their files beside themselves.
write_scripts() {
  cat >release/bin/zkEnv.sh <<'END'
ZOOCFGDIR=$ZOOBINDIR/../conf
ZOOCFG=$ZOOCFGDIR/zoo.cfg
for file in zookeeper-env.sh java.env; do if [ -f "$ZOOCFGDIR/$file" ]; then . "$ZOOCFGDIR/$file"; fi; done
JAVA=${JAVA_HOME:+$JAVA_HOME/bin/}java
CLASSPATH=$ZOOCFGDIR
for jar in "$ZOOBINDIR"/../lib/*.jar; do CLASSPATH=$CLASSPATH:$jar; done
END
  printf '%s\n' "ZOO_LOG_DIR=$folder/logs" JMXDISABLE=true >release/conf/zookeeper-env.sh
  printf '%s\n' ". $folder/etc/site.env" 'SERVER_JVMFLAGS="-Xmx256m $SITE_FLAGS"' >release/conf/java.env
  echo 'SITE_FLAGS="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData"' >etc/site.env
  if [ "$layout" = script ]; then echo "JAVA_HOME=$folder/java" >>etc/site.env; else write_unit; fi
}

write_unit() {
  printf '%s\n' '#!/bin/sh' "exec $home/bin/zkServer.sh start-foreground" >etc/run-server
  printf '%s\n' '#!/bin/sh' "test -d $folder/logs" >etc/check-host
  chmod +x etc/run-server etc/check-host
  echo "JAVA_HOME=$folder/java" >etc/variables
  printf '%s\n' '[Unit]' 'Description=ZooKeeper' StartLimitIntervalSec=0 '[Service]' "User=$user" \
    "ExecStartPre=$folder/etc/check-host" "ExecStart=$folder/etc/run-server" >"etc/$unit"
  printf '%s\n' '[Service]' "EnvironmentFile=$folder/etc/variables" >"etc/$unit.d/variables.conf"
  ln -s "$folder/etc/$unit" "$folder/etc/$unit.d" /etc/systemd/system
}

remove_copy() {
  stop_server
  rm -rf "$folder" "/etc/systemd/system/$unit" "/etc/systemd/system/$unit.d"
  reload
}

reload() { [ "$layout" = script ] || systemctl daemon-reload; }

server_pids() { pgrep -u "$user" -f "QuorumPeerMain $folder/" || :; }

# start_server [TRACER] returns at once.
start_server() {
  cd /
  if [ "$layout" = unit ]; then reload && systemctl start "$unit" && return; fi
  [ "$layout" = unit ] || setsid setpriv --reuid "$user" --regid "$(id -g "$user")" --clear-groups \
    env -i PATH="$PATH" USER="$user" ${1-} "$home/bin/zkServer.sh" start &
} </dev/null >"$folder/logs/start" 2>&1

start_traced() {
  [ "$layout" = unit ] || { start_server "$tracer" && return; }
  printf '%s\n' '[Service]' ExecStartPre= "ExecStartPre=$tracer.pre $folder/etc/check-host" \
    ExecStart= "ExecStart=$tracer $folder/etc/run-server" >"$folder/etc/$unit.d/trace.conf"
  start_server
  rm "$folder/etc/$unit.d/trace.conf"
}

stop_server() {
  # A unit whose file is broken cannot be stopped by name.
  if [ "$layout" = unit ]; then systemctl stop "$unit" 2>/dev/null || :; fi
  while pids=$(server_pids) && [ -n "$pids" ]; do kill -9 $pids 2>/dev/null || : && sleep 0.1; done
}

# Prints `follower`, `starting`, or `stopped` if neither the server nor one of its scripts runs.
server_state() {
  port=$(sed -n 's/^clientPort=//p' "$1") host=$(sed -n 's/^clientPortAddress=//p' "$1")
  if timeout 5 bash -c 'exec 3<>"/dev/tcp/$0/$1" && printf srvr >&3 && cat <&3' "${host:-localhost}" "$port" 2>/dev/null | grep -q '^Mode: follower'; then
    echo follower
  elif pgrep -u "$user" -f "$folder/" >/dev/null; then echo starting; else echo stopped; fi
}

# Prints the files in `folder` that the traced start has read, and the links that it has followed. systemd names its own.
read_inputs() {
  paths=$(sed -n 's/^[^"]*"\(\/[^"]*\)".*/\1/p' "$folder"/logs/trace*
    [ "$layout" = script ] || { reload && systemctl show -p FragmentPath,DropInPaths,EnvironmentFiles "$unit" | tr '= ' '\n\n' | grep '^/'; })
  {
    for link in $(find "$folder" -type l); do case $paths in *"$link/"*) echo "link $link" ;; esac; done
    for file in $(realpath -qm $paths | sort -u | grep "^$folder/" | grep -v "^$folder/logs/"); do
      if [ ! -f "$file" ]; then :; elif grep -Iq . "$file"; then echo "text $file"; else echo "binary $file"; fi
    done
  } | sed "s| $folder/| |"
}
