/** English messages for monitoring remote ensembles. */
import { defineMessages } from '../message.ts';

export const monitoringMessages = defineMessages('monitoring', {
  invalidAdminPorts:
    'Invalid AdminServer port "{setting}". Use numbers from 1 to 65535, separated by commas.',
  adminPortCount:
    'Give one AdminServer port for all hosts, or one for each of the {servers} servers. Servers on the same host need different ports.',
  serverReadOnly: 'The server has no quorum and is in read-only mode.',
  httpStatus: 'HTTP status {status}',
  notAdminServer: 'the response is not from a ZooKeeper AdminServer',
  wordNotAllowed: 'the four-letter word {word} is not allowed',
  tooManyWatches: 'it has more than {max} watches',
  tooManyWatchesAdvice: 'Listing them could stall the server. The Metrics screen shows their number.',
  unreachable: 'No server is reachable',
  unreachableAdvice:
    'Check the network, VPN or tunnel from this machine first: the ensemble may still be running. If the servers are stopped, compare the data of all servers in a diagnosis before you start one.',
  noQuorum: 'No quorum: {working} of {total} voters running, {needed} needed',
  noQuorumAdvice: {
    one: 'The quorum needs one more voter. Before you start or clear any, compare the data of all servers in a diagnosis. Servers that this machine cannot observe may have a quorum of their own.',
    other:
      'The quorum needs {count} more voters. Before you start or clear any, compare the data of all servers in a diagnosis. Servers that this machine cannot observe may have a quorum of their own.',
  },
  quorumUnknown: '{unresponsive} of {total} voters are not responding, so the quorum cannot be confirmed',
  quorumUnknownAdvice:
    'They may have a quorum of their own. Check their load and the network before you restart or clear a server.',
  noLeader: 'The running servers have no leader',
  noLeaderAdvice:
    'An election usually takes a few seconds. If it does not finish, check that the servers can reach the quorum and election ports in `zoo.cfg`, and that `initLimit` allows enough time to synchronize.',
  noSession: 'Cannot open a session: {problem}',
  noSessionAdvice:
    "Check the connection's login and TLS settings, and `maxClientCnxns`. After an election or a restore, Muster reconnects automatically.",
  notBrowsable: 'Znodes cannot be read without quorum',
  notBrowsableAdvice:
    'A server without quorum serves reads only if it was started with `-Dreadonlymode.enabled=true`. Recent versions also need `localSessionsEnabled=true` in `zoo.cfg`.',
  multipleLeaders: 'Members {members} each report being leader or standalone',
  multipleLeadersAdvice:
    'If this lasts longer than `syncLimit`, each accepts writes of its own. If they should be one ensemble, stop the writers and compare the data of all servers in a diagnosis before you change a server list.',
  electionStorm: '{count} elections in the last {minutes} minutes',
  electionStormAdvice:
    'Find out from the server logs why followers leave the leader. Check garbage collection pauses, fsync warnings, `initLimit` and `syncLimit`.',
  votersNotSynced: {
    one: 'The leader reports one voter that is not synchronized',
    other: 'The leader reports {count} voters that are not synchronized',
  },
  votersNotSyncedAdvice:
    'Run `zkServer.sh status` on each voter, starting with any that the connection omits.',
  zxidDecreased: "The ensemble's last zxid went back from {from} to {to}",
  znodesDecreased: 'The ensemble had {from} znodes before the outage, and has come back with {to}',
  lossSince: '{what}. It had {count} znodes at {time}',
  lossOfConnection:
    'The connection {name} reports a loss of data after {time}, when the ensemble had {count} znodes. Compare the data with `muster recover` before you restart a server.',
  noSessionAfterLoss:
    'The servers refuse every session that has seen the newer data. Muster opens a new one when its own has expired.',
  historyReplaced: 'The ensemble is at zxid {to}, but no longer has the data that it had at {from}',
  recordUnusable: 'Muster cannot tell whether the data has gone back. {problem}',
  recordUnusableAdvice: 'Make that file and its folder usable, or delete the file.',
  restoredAdvice: 'Restart the clients that have seen newer data, because the servers refuse them.',
  zxidDecreasedAdvice:
    'The data was restored or lost, and a stopped server may still have it. Before you start one or restart the clients, compare the data of all servers in a diagnosis.',
  omittedServers: 'The connection omits configured servers: {servers}',
  omittedSomeServers: 'The connection omits {count} of these configured servers: {servers}',
  omittedServersAdvice:
    'Add them to the connection string to monitor them. Muster contacts only the servers that you name.',
  membershipUnknown:
    "The ensemble's configuration is unknown, so the number of voters is an estimate from the connection string",
  membershipUnknownAdvice:
    'Name every server in the connection string. Reading `/zookeeper/config` requires a session and ZooKeeper 3.5 or later.',
  evenVoters: '{voters} voters tolerate no more failures than {fewer}',
  evenVotersAdvice: 'Use an odd number of voters. An extra server can run as an observer.',
  mixedVersions: 'The servers run different versions: {versions}',
  mixedVersionsAdvice: 'Complete the rolling upgrade, one server at a time and the leader last.',
  adminServerFailed: {
    one: 'Cannot query the AdminServer of member {members}: {problem}',
    other: 'Cannot query the AdminServer of members {members}: {problem}',
  },
  adminServerFailedAdvice:
    "Check `admin.enableServer` and `admin.serverPort` in `zoo.cfg`, and the connection's AdminServer port. Muster uses HTTP and the default path, `/commands`.",
  wordsNotAllowed: {
    one: 'Member {members} does not allow {words}',
    other: 'Members {members} do not allow {words}',
  },
  whitelistAdvice:
    "For all charts, sessions and watches, add `mntr, conf, cons, dump, wchc` to `4lw.commands.whitelist` in `zoo.cfg` and restart the servers one at a time. Alternatively, set the connection's AdminServer port (ZooKeeper 3.5 and later).",
  findOwners:
    'Without any change to the servers, `muster find / --type ephemeral` lists the registrations, `muster stat PATH` shows the session of one, and `muster find / --owner SESSION` lists what a session owns.',
  keeperWhitelistAdvice:
    "For sessions and watches, add `mntr,conf,cons,dump,wchc` to `four_letter_word_white_list` in Keeper's configuration. Keeper also returns nothing for `wchc` if there are no watches.",
  memberUnreachable: 'Member {member} ({address}) is unreachable: {problem}',
  leaderUnreachable:
    'Member {member} ({address}) is probably the leader, so writes may be blocked. It is unreachable: {problem}',
  formerLeaderUnreachable:
    'Member {member} ({address}) was the leader when it last responded. It is unreachable: {problem}',
  refusedAdvice:
    'If it is running, check its `clientPort`. Otherwise, compare the data of all servers in a diagnosis, which also reads its log, before you start it.',
  noHostAdvice: 'Check the host name and the DNS settings of this machine.',
  silentAdvice:
    'Check the host, the network and firewalls. If the process is running, look for a long garbage collection pause or swapping.',
  closedAdvice:
    'Check that this is a client port, whether it requires TLS, and whether this machine has reached `maxClientCnxns`.',
  tlsAdvice:
    "Compare the connection's TLS settings with the server's `secureClientPort`, key store and trust store.",
  memberReadOnly: 'Member {member} ({address}) is in read-only mode',
  memberReadOnlyAdvice:
    'It cannot reach a quorum, and its data may be out of date. It rejoins automatically when it can.',
  memberNotServing: 'Member {member} ({address}) is running but has not joined the quorum',
  memberNotServingAdvice:
    "Wait while it synchronizes. If that does not finish, read its log, check that it can reach the leader's quorum and election ports, and raise `initLimit` for a large snapshot.",
  memberLagging: 'Member {member} is {behind} transactions behind the leader',
  memberLaggingAdvice: 'Check its disk latency, its garbage collection and its link to the leader.',
  diverged: 'Member {member} has reported a digest mismatch',
  divergedAdvice:
    "Its data may differ from the leader's, and either may be wrong. Before you clear or restart a server, compare the data of all servers in a diagnosis.",
  overload: 'Member {member} has {outstanding} outstanding requests',
  overloadAdvice:
    'Find the busiest clients on the Clients screen or with `cons`, and check the fsync time of the transaction log.',
  fileDescriptors: 'Member {member} uses {open} of {max} file descriptors',
  fileDescriptorsAdvice:
    'Look for clients that leak connections, and raise the limit with `ulimit -n` or `LimitNOFILE`.',
  noChroot: 'The chroot {chroot} does not exist, so clients with this connection string find no znodes',
  noChrootAdvice:
    'Check its spelling. If it is right, connect without the chroot, and create the znode or find out why it is missing.',
  sessionRefused: 'Member {member} ({address}) answers `srvr`, but no session can be opened on it: {problem}',
  treesDiffer:
    'The data has diverged: members have different numbers of znodes after the same transactions ({counts})',
  standalone: 'Member {member} ({address}) runs standalone, with data of its own',
  standaloneAdvice:
    'Clients that connect to it make writes that the other servers never see. Remove it from connection strings. If it should be a member, stop it and compare the data of all servers in a diagnosis, whose plan saves those writes.',
  otherEnsemble:
    'Member {member} ({address}) does not have the same transactions as the others, so it belongs to another ensemble',
  otherEnsembleAdvice:
    'Clients see different data depending on the server that they reach. Compare the connection string with the server lines in each `zoo.cfg`.',
  duplicate: 'Member {member} ({address}) is the same server as member {original}, and is counted once',
  duplicateAdvice:
    'Name each server once in the connection string. If these are two processes, they have the same `myid`; give each its own.',
  voterIsObserver: 'Member {member} ({address}) is configured as a voter, but runs as an observer',
  followerIsNoVoter:
    "Member {member} ({address}) is a follower, but the ensemble's configuration does not list it as a voter",
  serverListDiffers:
    'Member {member} ({address}) is configured with the voters {listed}, and the ensemble with {expected}',
  serverListAdvice:
    'Check `myid` and `peerType`, and list the same servers with the same roles in every `zoo.cfg`. Then restart the changed servers one at a time.',
  probableLeader:
    'Member {member} ({address}) serves no clients and is probably the leader, because the other running voters are followers',
  probableLeaderAdvice:
    'This is normal with `leaderServes=no`. Its data cannot be compared with that of the followers.',
  idUnknown: 'The id of member {member} ({address}) is unknown, so it is not confirmed as a distinct server',
  idUnknownAdvice:
    "Allow the four-letter word `conf`, or use the host name from the ensemble's configuration.",
});
