/** The ways in which the servers are broken. Each name begins with the cause that the doctor should report. */

import type { Settings } from '#client/testing/real-server.ts';
import { peerLine } from './ensemble.ts';
import { isAtLeast } from './releases.ts';
import { address, clientHost, restoreTraffic, restrictTraffic, userId } from './sandbox.ts';
import type { Scenario, Step } from './scenario.ts';
import * as step from './steps.ts';

const { form, start, startAll, startOthers, stop, restart, serving, write, inData, set, setAll, pause } =
  step;

const row = (
  name: string,
  shows: RegExp,
  steps: readonly Step[],
  rest: Partial<Scenario> = {},
): Scenario => ({ name, shows, steps, ...rest });
/** Changes a stopped follower of a working ensemble. */
const whileStopped = (...changes: Step[]) => [form, stop, ...changes, start];
const standalone = { size: 1 };
const resync = { repair: [stop, step.clearData, start] };
const newestLog = 'ls -t version-2/log.* | head -1';
const snapshots = 'ls version-2/snapshot.*';
const snapshotOften = setAll({ snapCount: 10 });
const httpRequest = 'GET /health HTTP/1.1\r\nHost: zookeeper\r\nAccept: */*\r\n\r\n';

const dataFiles = [
  row(
    'emptyTransactionLog',
    /EOFException[\s\S]{0,400}FileHeader/,
    whileStopped(inData(`truncate -s0 $(${newestLog})`)),
    { before: '3.8.1', ...resync },
  ),
  row(
    'emptyTransactionLog-standalone',
    /EOFException[\s\S]{0,400}FileHeader/,
    whileStopped(inData(`truncate -s0 $(${newestLog})`)),
    { before: '3.8.1', ...standalone },
  ),
  row(
    'corruptLog-checksum',
    /CRC check failed/,
    whileStopped(step.overwrite(newestLog, (bytes) => bytes.indexOf('/item-5') + 20)),
    resync,
  ),
  row('corruptLog-header', /invalid magic number/, whileStopped(step.overwrite(newestLog, () => 0))),
  row(
    'corruptLog-length',
    /Unreasonable length/,
    whileStopped(step.overwrite(newestLog, () => 24)),
    standalone,
  ),
  row('missingSnapshot', /No snapshot found/, whileStopped(inData(`rm $(${snapshots})`)), {
    since: '3.5',
    ...resync,
  }),
  row('missingSnapshot-standalone', /No snapshot found/, whileStopped(inData(`rm $(${snapshots})`)), {
    since: '3.5',
    ...standalone,
  }),
  row(
    'corruptSnapshot',
    /Not able to find valid snapshots/,
    [snapshotOften, ...whileStopped(step.overwrite(snapshots, (bytes) => bytes.indexOf('quota')))],
    resync,
  ),
  row(
    'corruptSnapshot-header',
    /mismatching magic/,
    [snapshotOften, ...whileStopped(step.overwrite(snapshots, () => 0))],
    standalone,
  ),
  row(
    'corruptSnapshot-truncated',
    /No snapshot found|valid snapshots/,
    [snapshotOften, ...whileStopped(inData(`truncate -s200 $(${snapshots})`))],
    { since: '3.5', ...standalone },
  ),
  row(
    'inconsistentEpochs-currentBelowZxid',
    /is older than the last zxid/,
    whileStopped(inData('printf 0 > version-2/currentEpoch')),
    resync,
  ),
  row(
    'inconsistentEpochs-acceptedBelowCurrent',
    /is less than the current epoch/,
    whileStopped(inData('printf 0 > version-2/acceptedEpoch')),
  ),
  row(
    'inconsistentEpochs-acceptedAboveLeader',
    /is less than accepted epoch/,
    whileStopped(inData('printf 9 > version-2/acceptedEpoch')),
    resync,
  ),
  row('inconsistentEpochs-emptyFile', /Found null in/, whileStopped(inData(': > version-2/currentEpoch'))),
];

const copyMyid: Step = async (zk) => {
  const copy = zk.others[0] ?? 0;
  zk.inData(zk.target, `echo ${copy} > myid`);
  await step.startElection(zk);
  zk.target = copy;
};
/** As when each server's list is generated from its `myid`. */
const swapOwnLine: Step = (zk) => {
  const [twin = 0] = zk.others;
  zk.configure([zk.target], {
    [`server.${twin}`]: peerLine(zk.target),
    [`server.${zk.target}`]: peerLine(twin),
  });
};
const withoutPeers: Step = (zk) =>
  zk.configure([zk.target], Object.fromEntries(zk.ids.map((id) => [`server.${id}`, null])));
const invalid = (variant: string, shows: RegExp, settings: Settings, rest: Partial<Scenario> = {}) =>
  row(`invalidConfiguration-${variant}`, shows, [set(settings), start], rest);

const configuration = [
  row('idNotInPeerList', /My id 7 not in the peer list/, [startOthers, inData('echo 7 > myid'), start], {
    member: 7,
    repair: [step.restoreMyid, restart],
  }),
  row(
    'idNotInPeerList-dynamic',
    /not in the peer list/,
    [(zk) => step.useDynamicFile(zk, zk.ids, zk.others), startOthers, start],
    { since: '3.5' },
  ),
  row('duplicateId-sharedList', /Address already in use/, [startOthers, copyMyid]),
  row('duplicateId-ownAddress', /New election/, [startOthers, swapOwnLine, copyMyid]),
  row('missingMyid', /myid file is missing/, whileStopped(inData('rm myid')), {
    repair: [step.restoreMyid, restart],
  }),
  row('missingMyid-alone', /myid file is missing/, [inData('rm myid'), start]),
  row(
    'serverListsDiffer-extraServers',
    /Cannot open channel to 5/,
    whileStopped(
      set({
        'server.4': peerLine(4),
        'server.5': peerLine(5),
        'server.6': '10.0.0.6:2888:3888',
        'server.7': '10.0.0.7:2888:3888',
      }),
    ),
  ),
  row(
    'serverListsDiffer-unknownServer',
    /New election/,
    [
      (zk) => {
        zk.target = 4;
        zk.configure(zk.others, { 'server.4': null });
      },
      startOthers,
      step.startElection,
    ],
    { size: 4 },
  ),
  row('serverListsDiffer-standalone', /running +in standalone mode/, [
    withoutPeers,
    startOthers,
    start,
    serving,
  ]),
  invalid(
    'serverLine',
    /does not have the form/,
    { 'server.2': 'zk-2' },
    { repair: [set({ 'server.2': peerLine(2) }), startOthers, restart] },
  ),
  invalid('noElectionPort', /does not have the form|Missing election port/, { 'server.2': 'zk-2:2888' }),
  invalid('number', /NumberFormatException/, { tickTime: '2000 # milliseconds' }),
  invalid('noDataDir', /dataDir is not set/, { dataDir: null }),
  invalid('noInitLimit', /initLimit is not set/, { initLimit: null }),
  invalid('peerType', /Unrecogni[sz]ed peertype/, { 'server.3': `${peerLine(3)}:voter` }),
  row('invalidConfiguration-myidText', /is not a number/, [inData('echo zk-1 > myid'), start]),
];

const portInUse = (variant: string, port: number, rest: Partial<Scenario> = {}, ...before: Step[]) =>
  row(
    `addressInUse-${variant}`,
    /Address already in use/,
    [...before, (zk) => zk.occupyPort(zk.target, port), start],
    rest,
  );
const freePort = { repair: [step.releaseAll, restart] };
const holdConnections: Step = async (zk) => {
  for (let count = 0; count < 10; count++) await zk.holdSession(zk.target);
};
const forget =
  (hosts: (zk: Parameters<Step>[0]) => readonly number[]): Step =>
  (zk) =>
    step.forgetName(zk, hosts(zk), zk.target);
const restoreNames: Step = (zk) => step.forgetName(zk, zk.ids, null);
const unresolved = /UnknownHostException|Unresolved address|Failed to resolve/;
const timedOut = /[Cc]onnect timed out/;

const network = [
  row('unresolvableHost-peer', unresolved, [forget((zk) => zk.others), startOthers]),
  row('unresolvableHost-own', unresolved, [startOthers, forget((zk) => [zk.target]), step.startElection], {
    repair: [restoreNames, restart],
  }),
  row(
    'unresolvableHost-allPeers',
    unresolved,
    [
      (zk) =>
        zk.writeConf(zk.target, 'hosts', `127.0.0.1 localhost\n${address(zk.target)} zk-${zk.target}\n`),
      start,
    ],
    { member: null },
  ),
  portInUse('clientPort', 2181, freePort, startOthers),
  portInUse('electionPort', 3888, freePort, startOthers),
  portInUse('adminPort', 8080, { since: '3.5', ...standalone }, set({ 'admin.enableServer': null })),
  portInUse('standalone', 2181, { ...standalone, ...freePort }),
  row('addressInUse-quorumPort', /Address already in use/, [
    (zk) => {
      zk.target = 3;
      return zk.occupyPort(3, 2888);
    },
    (zk) => zk.start(2, 3),
  ]),
  row('peerUnreachable-electionPort', timedOut, [startOthers, step.dropPort(3888), step.startElection], {
    repair: [restoreTraffic],
  }),
  row('peerUnreachable-quorumPort', timedOut, [startOthers, step.dropPort(2888), start], {
    repair: [restoreTraffic],
  }),
  row(
    'peerUnreachable-allElectionPorts',
    timedOut,
    [() => restrictTraffic(['dport 3888 0xffff']), startAll, pause(8)],
    { member: null },
  ),
  row(
    'tooManyConnections',
    /Too many connections/,
    [setAll({ maxClientCnxns: 10 }), form, holdConnections, step.client()],
    { repair: [step.releaseAll, step.stopClient] },
  ),
  row(
    'tooManyConnections-netty',
    /Too many connections/,
    [step.useNetty, set({ maxClientCnxns: 10 }), form, holdConnections, step.client()],
    { since: '3.5', ...standalone },
  ),
  row(
    'noQuorum-followersStopped',
    /Notification time out/,
    [form, step.targetLeader, (zk) => zk.stop(...zk.others), step.client(), pause(7)],
    { member: null, repair: [step.stopClient, (zk) => zk.start(...zk.others)] },
  ),
  row('noQuorum-leaderStopped', /Notification time out/, [form, (zk) => zk.stop(...zk.others), pause(4)], {
    member: null,
  }),
  row('noQuorum-onlyOneStarted', /Notification time out: [1-9]\d{3}/, [start, pause(5)], {
    member: null,
  }),
];

const bigCreate = step.client(`create /big ${'x'.repeat(1_100_000)}\n`);
const exhaustHeap: Step = (zk) => zk.tryWrite(zk.leader, { count: 40, dataBytes: 900_000 });
const smallLogs = step.flags('-Dzookeeper.preAllocSize=64');
const growLog: Step = (zk) => zk.tryWrite(zk.leader, { count: 30, dataBytes: 100_000 });
const noSpace = /No space left on device/;
const denied = /Permission denied|Cannot write to|Unable to create data directory/;
const restoreOwner: Step = (zk) => zk.inData(zk.target, `chown -R ${userId(zk.target)}:1000 .`);
const slowWrites: Step[] = [
  (zk) => zk.delaySyncs(zk.target, 2),
  (zk) => zk.tryWrite(zk.target, { count: 3 }),
];
const slowSync = /fsync-ing the write ahead log/;
const slowLink: Step = (zk) => restrictTraffic([`dst ${address(zk.target)}`, 'sport 2888 0xffff'], '1mbit');

const resources = [
  row('requestTooLarge', /Len error/, [form, bigCreate]),
  row('requestTooLarge-netty', /Len error/, [step.useNetty, form, bigCreate], {
    since: '3.5',
    ...standalone,
  }),
  row(
    'responseTooLarge',
    /Packet len ?\d+ is out of range/,
    [
      form,
      (zk) => zk.write(1, { count: isAtLeast(zk.release, '3.6') ? 300 : 1100, nameBytes: 4000 }),
      step.client('ls /\n'),
    ],
    standalone,
  ),
  row('outOfMemory-standalone', /OutOfMemoryError/, [step.flags('-Xmx24m'), form, exhaustHeap], {
    ...standalone,
    repair: [step.signal('SIGKILL'), step.flags(), restart],
  }),
  row('outOfMemory-follower', /OutOfMemoryError/, [
    ...whileStopped(step.flags('-Xmx24m')),
    serving,
    exhaustHeap,
  ]),
  row(
    'outOfMemory-atStart',
    /OutOfMemoryError/,
    [form, exhaustHeap, stop, step.flags('-Xmx24m'), start],
    standalone,
  ),
  row(
    'diskFull-writing',
    noSpace,
    [...whileStopped(step.clearData, smallLogs, step.resizeDisk('1m')), serving, growLog],
    { repair: [step.resizeDisk('512m'), restart] },
  ),
  row('diskFull-atStart', noSpace, [startOthers, step.resizeDisk('1m'), step.fillDisk, start], {
    repair: [inData('rm backup.tar'), restart],
  }),
  row('diskFull-standalone', noSpace, [smallLogs, step.resizeDisk('1m'), form, growLog], standalone),
  row('permissionDenied-directory', denied, whileStopped(inData('chown -R root:root version-2')), {
    repair: [restoreOwner, restart],
  }),
  row(
    'permissionDenied-files',
    denied,
    whileStopped(inData('chown root:root version-2/*; chmod 600 version-2/*')),
    standalone,
  ),
  row('permissionDenied-emptyVolume', denied, [inData('chown root:root .'), start]),
  row('permissionDenied-myid', denied, [inData('chmod 600 myid'), start]),
  row('diskSlow-leader', slowSync, [form, step.targetLeader, ...slowWrites]),
  row('diskSlow-standalone', slowSync, [form, ...slowWrites], standalone),
  row('diskSlow-followerDropped', slowSync, [form, (zk) => zk.delaySyncs(zk.target, 8), write]),
  row('syncTimeout-followerPaused', /Read timed out/, [form, step.signal('SIGSTOP')], {
    repair: [step.signal('SIGCONT'), pause(2)],
  }),
  row('syncTimeout-leaderPaused', /Read timed out/, [
    form,
    step.targetLeader,
    step.signal('SIGSTOP'),
    step.logged(/Read timed out/),
    step.othersServing,
  ]),
  row('syncTimeout-slowSnapshot', /Read timed out/, [
    setAll({ initLimit: 10 }),
    startOthers,
    (zk) => zk.write(zk.leader, { count: 600, dataBytes: 10_000 }),
    slowLink,
    start,
  ]),
  row(
    'zxidBehindClients',
    /has seen zxid/,
    [form, step.client('ls /\n'), step.logged(/item-0/), stop, step.clearData, start],
    { ...standalone, repair: [step.stopClient] },
  ),
  row(
    'zxidBehindClients-ensemble',
    /has seen zxid/,
    [
      form,
      (zk) => zk.startClient(zk.ids, 'ls /\n'),
      step.logged(/item-0/),
      (zk) => zk.stop(...zk.ids),
      (zk) => zk.ids.map((id) => zk.inData(id, 'rm -r version-2')),
      startAll,
    ],
    { member: null },
  ),
];

const tls = { since: '3.5' };
const handshake = /SSLHandshakeException|NotSslRecordException|Failed to verify/;
const tlsClient = [form, step.client('ls /\n', 2281)];
const saslFailed = /SaslException|SASL authentication failed/;

const security = [
  row(
    'tlsHandshake-peerUntrusted',
    handshake,
    [step.quorumTls({ authority: 'other-ca' }), startOthers, start],
    { ...tls, repair: [(zk) => step.issueCertificate(zk.target), restart] },
  ),
  row(
    'tlsHandshake-peerWrongName',
    /Failed to verify/,
    [step.quorumTls({ subject: 5 }), startOthers, start],
    tls,
  ),
  row('tlsHandshake-peerExpired', handshake, [step.quorumTls({ days: -1 }), startOthers, start], tls),
  row('tlsHandshake-clientUntrusted', handshake, [step.clientTls({ authority: 'other-ca' }), ...tlsClient], {
    ...tls,
    ...standalone,
  }),
  row('tlsHandshake-serverWrongName', handshake, [step.clientTls({}, { subject: 5 }), ...tlsClient], {
    ...tls,
    ...standalone,
  }),
  row('tlsHandshake-plaintextClient', handshake, [step.clientTls(null), ...tlsClient], {
    ...tls,
    ...standalone,
  }),
  row('authenticationFailed-peer', saslFailed, [step.quorumSasl('wrong'), startOthers, start], {
    repair: [step.quorumSasl('right'), restart],
  }),
  row(
    'authenticationFailed-clientPassword',
    saslFailed,
    [step.clientSasl('app', 'wrong'), form, step.client('ls /\n')],
    standalone,
  ),
  row(
    'authenticationFailed-clientUser',
    saslFailed,
    [step.clientSasl('nobody', 'right'), form, step.client('ls /\n')],
    standalone,
  ),
];

const elected = /LEADING - LEADER ELECTION TOOK/;
const session = /Established session|Session establishment complete/;
const rollingRestart: Step = async (zk) => {
  for (const id of zk.ids) {
    await zk.restart(id);
    await zk.untilServing();
    await zk.write(id);
  }
};
const killClient: Step[] = [step.logged(/Created \/lock/), (zk) => zk.signal(clientHost, 'SIGKILL')];

const healthy = [
  row('none-staggeredStart', elected, [
    setAll({ 'admin.enableServer': null }),
    (zk) => zk.ids.map((id) => zk.configure([id], { 'admin.serverAddress': address(id) })),
    start,
    step.logged(/Notification time out/),
    pause(3),
    startOthers,
    serving,
    write,
  ]),
  row('none-rollingRestart', elected, [
    form,
    (zk) => zk.startClient(zk.ids),
    step.logged(/Session establishment complete/),
    rollingRestart,
  ]),
  row('none-followerStopped', /GOODBYE/, [form, stop, write]),
  row('none-leaderKilled', /Exception when following/, [
    form,
    step.targetLeader,
    step.signal('SIGKILL'),
    pause(1),
    step.othersServing,
    write,
    start,
    serving,
  ]),
  row('none-clientPortProbes', /Len error/, [
    form,
    step.probe(2181),
    step.probe(2181, httpRequest),
    step.probe(2181, 'ruok'),
  ]),
  row('none-electionPortProbes', elected, [
    form,
    step.probe(3888),
    step.probe(3888, httpRequest),
    step.probe(3888),
  ]),
  row('none-standalone', /standalone mode/, [form, restart, serving, write], standalone),
  row(
    'none-clientsExit',
    /Expiring session/,
    [form, step.client('create /item-0 x\ndelete /absent\ncreate -e /lock x\n'), ...killClient],
    { ...standalone },
  ),
  row('none-dynamic', elected, [(zk) => step.useDynamicFile(zk, zk.ids, zk.ids), form], { since: '3.5' }),
  row('none-quorumTls', elected, [step.quorumTls({}), form, step.probe(3888)], tls),
  row(
    'none-sasl',
    session,
    [step.clientSasl('app', 'right'), form, step.client('ls /\n'), step.logged(/item-0/)],
    standalone,
  ),
];

export const scenarios: readonly Scenario[] = [
  ...dataFiles,
  ...configuration,
  ...network,
  ...resources,
  ...security,
  ...healthy,
];
