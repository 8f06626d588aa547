/** The everyday English words for each cause. The words of its label count without being listed. */
import type { IncidentCause } from '#api/drills/incident-causes.ts';

const disk = 'disk, drive, volume, storage, ssd';
const network = 'network, link, switch, route, firewall, cable';
const slow = 'slow, latency, delay, lag, sluggish';
const damaged = 'corrupt, damage, broken, bad, torn, truncat, invalid, unreadable, garbled';
const removed = 'delet, remov, missing, gone, erase, wipe, rm';
const client = 'client, app, application';
const old = 'old, older, stale, outdated, earlier, obsolete';

/** A term of more than three letters also matches longer words, so "delet" matches "deletion". */
export const englishWords: Readonly<Record<IncidentCause, string>> = {
  processTerminated:
    'crash, kill, sigkill, die, died, dead, down, exit, stop, terminat, not running, offline, shut, reboot, restart, power, segfault, failure, leader fail, failed leader, failed server, failed member, proposal, uncommitted, never committed',
  processPaused:
    'pause, hung, hang, froze, freez, suspend, sigstop, stuck, unresponsive, not respond, gc, garbage',
  starved: 'starv, cpu, processor, memory, ram, swap, busy, throttl, resource',
  outOfMemory: 'oom, out of memory, outofmemory, heap, xmx, memory, java, jvm',
  plannedMaintenance: 'maintenance, planned, rolling, upgrade',
  failoverControllerDown: 'zkfc, failover, controller, namenode, standby',
  partition: `${network}, partition, isolat, cut, split, unreachable, not reach, disconnect, separat`,
  oneWayLink: `${network}, one way, direction, asymmetric, unidirectional`,
  partialLinks: `${network}, partial, each other, still reach, two members, one link, broken link`,
  slowLinks: `${network}, ${slow}, peer, ping, rtt, round trip, bandwidth`,
  unreliableLinks: `${network}, packet, loss, lossy, drop, flaky, flap, unreliable, unstable, intermittent`,
  clientLinks: `${network}, ${client}, ${slow}, connect, traffic`,
  unresolvableHost:
    'dns, resol, unresol, hostname, host name, unknownhost, unknown host, domain, subdomain, lookup, name',
  diskFull: `${disk}, full, fill, space, enospc, quota, capacity`,
  diskFailing: `${disk}, error, fail, faulty, eio, io, i/o, sector, hardware, bad, broken`,
  diskSlow: `${disk}, ${slow}, fsync, io, i/o, iops, write`,
  permissionDenied:
    'permission, denied, eacces, chmod, chown, owner, writable, writeable, not write, read only, readonly, access',
  corruptLog: `${damaged}, log, txnlog, wal, crc, checksum, bit, record, header`,
  corruptSnapshot: `${damaged}, snapshot, snap`,
  directoryLost: `${disk}, ${removed}, director, dir, datadir, folder, database, lost, lose, loss, empty, blank, destroy, format, replaced, rebuild, empty majority`,
  filesDeleted: `${removed}, file, log, txnlog, snapshot, cleanup, purge, in memory, open log`,
  writesLost: `${disk}, lost, lose, loss, write, fsync, persist, flush, cache, lie, lied, lying, ignor, acknowledg`,
  inconsistentEpochs: 'epoch, acceptedepoch, currentepoch, wins an election, win the election',
  oldBackup: `${old}, backup, image, restor, copy, rollback, rolled back`,
  staleQuorum: `${old}, quorum, majority, behind, wrong history, two histories`,
  clockSkew: 'clock, ntp, skew, drift, time, date, future',
  misconfiguration:
    'config, misconfig, cfg, setting, option, parameter, propert, typo, port, address, listen, bind, ip, id, myid, server list, wrong, peer list, start again',
  wrongMembership: 'membership, voter, learner, observer, reconfig, member list, server list',
  removedMemberRunning: `${old}, zombie, ghost, remov, decommission, retired, former, came back, still running, removed member, removed server`,
  zxidBehindClients: `${client}, zxid, seen, higher, newer, ahead, refus`,
  splitBrain:
    'brain, split, two leader, 2 leader, second leader, both lead, multiple leader, two quorum, dual, two histories, wrong history',
  applyStalled: 'apply, applied, applies, state machine, stall, stuck',
  divergence: 'diverg, differ, inconsisten, mismatch, digest, hash, out of sync, skip, disagree',
  overload: `${client}, overload, load, traffic, storm, retr, flood, herd, spike, surge, hammer, noisy, many request, qps`,
  tooManyConnections: 'connection, maxclientcnxns, cnxn, limit, many, max, socket',
  requestTooLarge:
    'large, big, bigger, huge, oversize, size, exceed, payload, maxbuffer, jute, mb, len error',
  deletedByClient: `${client}, ${removed}, znode, subtree, path, key, script, someone, accident, recursive, rmr`,
};
