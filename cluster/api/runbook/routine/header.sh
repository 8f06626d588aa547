# shellcheck shell=sh
# Each command is a subshell, so that it changes nothing in your shell. Every supported shell has the tests -ef and -O.
# shellcheck disable=SC2030,SC2031,SC3013,SC3067
#
# The commands of Muster's routine for an outage of ZooKeeper ("muster runbook zookeeper-routine").
# Load this file into a root shell (bash or sh) on every server:   . ./zk-routine.sh
#
# The commands observe, copy and act. They answer four questions with yes, no or unknown:
#   zk_ask     Does this server serve?
#   zk_last    Can its logs be read without a gap?
#   zk_find    Does the leader have a given transaction?
#   zk_check   Do the serving trees agree? It also repeats the first and the third question for every server.
# Every other judgement of the files is left to "muster recover".
#
# Why the routine is safe: a server gives up transactions only when it is cleared or when it joins a leader. zk_clear
# and zk_start therefore need a copy of its present files, every copy and every zk_last leaves a note of the last
# transaction, and zk_check succeeds only if the leader has every noted transaction of every server. A command that
# changed data without such a note would break this.
#
# A command prints the tools that it runs after "+". Its exit code is 0 for yes, 1 for no or unknown, and 2 after
# "FAILED", which means that it has refused or lacks a setting. It needs Bash, Java, ZooKeeper 3.4.13 or later, and a
# client port without TLS.
#
# Settings. Assign them in the shell, before or after you load this file. Debian's package needs none.
#   CONF      zoo.cfg or zookeeper.properties. Default: the file of the running process. For a stopped server: the
#             file of its last process, or the only one in the usual places that is in use and that START belongs to.
#   JARS      ZooKeeper's class path. Default: the installation that contains CONF, or Debian's jar.
#   HOST      The address of this server's client port, if its process does not show it. Default: from CONF.
#   PORT      Its client port, likewise.
#   PEERS     The client ports of the others, as '2=zk-2:2181 3=zk-3:2181'. Default: the server list, or PORT.
#   VOTERS    The ids with which the running servers have started, as '1 2 3'. Only release 3.4 cannot report them.
#   COPY      The folder for copies and notes. Default: /var/tmp.
#   START     The command that starts the server. Default: systemctl, or /etc/init.d/zookeeper.
#   STOP      The command that stops it. It is not run while other servers run on this host, because it may end them.
#   OWN_STOP  A command that stops this server and no other. It takes the place of STOP.
#   FSTAB     The list of volumes that must be mounted. Default: /etc/fstab.
# Two functions can be replaced: zk_text prints the server's log, and zk_pid prints its process id.
#
# An ID names the last transaction of one server: ZXID/SESSION/CXID@SERVER/EPOCH/TIME. A zxid alone would not do,
# because two histories can use the same one. EPOCH is the server's currentEpoch. If no log has the transaction, the ID
# has no session and no cxid, and TIME is when the server had it at the latest. The ID of an empty server has the zxid
# 0x0. "/partial" follows if ZooKeeper's tool cannot read the newest log to its end.

if [ -n "${ZSH_VERSION:-}" ]; then
  echo 'FAILED: This script does not work in zsh. Type "bash", and load it there.' >&2
  return 2
fi

zkr_fail() { printf 'FAILED: %s\n' "$*" >&2; exit 2; }
zkr_show() { printf '+ %s\n' "$*" >&2; }
zkr_run() { zkr_show "$@"; "$@"; }

# Older versions of Bash write a here-document to a file, which fails on a full disk. This script therefore has none.
# The shells differ in what their "echo" does with a backslash.
zkr_print() { printf '%s\n' "$@"; }

# zkr_has PATTERN TEXT
zkr_has() { zkr_print "$2" | grep -qE "$1"; }

# zkr_answer yes|no|unknown REASON: ends the command.
zkr_answer() {
  zkr_print "Answer: $1 ($2)"
  [ "$1" = yes ]
  exit
}

zkr_is_function() { [ "$(command -v "$1")" = "$1" ]; }

# Call it only in a subshell. The text tools of macOS fail at bytes that are invalid in the user's locale.
# shellcheck disable=SC2317 # The other functions call these.
zkr_prepare_shell() {
  set +efu
  awk() { LC_ALL=C command awk "$@"; }
  sed() { LC_ALL=C command sed "$@"; }
  tr() { LC_ALL=C command tr "$@"; }
}

# Every command begins by saying where it runs.
zkr_begin() {
  zkr_prepare_shell
  # Without a working awk, a server would seem to have no logs.
  [ "$(zkr_awk 'BEGIN { print counter("0x100000010") }')" = 16 ] || zkr_fail 'awk does not work. Check the PATH.'
  zkr_find_server
  zkr_read_mode
  zkr_print "Server ${id:-without an id} on $(uname -n) ($mode)"
  [ -n "$CONF" ] || zkr_print "Configuration: $conf"
}
