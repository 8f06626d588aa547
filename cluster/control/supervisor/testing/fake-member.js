// A fake member process for supervisor tests. It implements the IPC protocol, binds its ports and misbehaves
// according to its arguments. A shared file replaces consensus.
import { once } from 'node:events';
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { defaultReport } from './default-report.js';

/** The entry script to pass as `memberModule`. */
export const fakeMemberModule = fileURLToPath(import.meta.url);

/** @param {string} flag */
const hasFlag = (flag) => process.argv.includes(`--${flag}`);

/** @param {object} message */
const send = (message) => process.send?.(message);

/** @typedef {{ id: number, incarnation: string }} MemberIdentity */
/** @typedef {{ voters: MemberIdentity[], outgoing: MemberIdentity[], learners: MemberIdentity[], removed: MemberIdentity[] }} Membership */
/** @typedef {{ leader: number, term: number, index: number, membership: Membership }} SharedState */

/** @param {{ member: number, incarnation: number }} record @returns {MemberIdentity} */
const toIdentity = ({ member, incarnation }) => ({ id: member, incarnation: incarnation.toString(16) });

/** @param {any} configuration */
const stateFile = ({ dataFolder }) => join(dataFolder, '../../agreed.json');

/** @param {any} configuration @returns {SharedState} */
const readState = (configuration) => JSON.parse(readFileSync(stateFile(configuration), 'utf8'));

/** @param {any} configuration @param {SharedState} state */
function writeState(configuration, state) {
  writeAtomically(stateFile(configuration), { ...state, index: state.index + 1 });
}

/**
 * Other fake members may read the file concurrently.
 * @param {string} file @param {unknown} content
 */
function writeAtomically(file, content) {
  const tempFile = `${file}.${process.pid}`;
  writeFileSync(tempFile, JSON.stringify(content));
  renameSync(tempFile, file);
}

/** @param {any} configuration @returns {import('../../../api/ensemble/ensemble.ts').MemberReport} */
function report(configuration) {
  const { leader, term, index, membership } = readState(configuration);
  const others = [...membership.voters, ...membership.learners].filter(
    ({ id }) => id !== configuration.member,
  );
  const isLeader = leader === configuration.member;
  return {
    ...defaultReport,
    role: isLeader ? 'leader' : 'follower',
    term,
    leader,
    votedFor: leader,
    last: index,
    persisted: index,
    commit: index,
    applied: index,
    zxid: '4294967296',
    digest: '0',
    followers: isLeader
      ? others.map(({ id }) => ({ id, match: index, next: index + 1, silentMs: 0, mode: 'replicate' }))
      : [],
    links: others.map(({ id }) => ({ id, heardMsAgo: 0, roundTripMs: 1, losses: 0 })),
    wallMs: Date.now(),
    uptimeMs: 1,
    incarnation: configuration.directory.incarnation.toString(16),
    membership,
    membershipIndex: index,
    snapshots: snapshot === null ? [] : [snapshot],
  };
}

/** @type {{ index: number, term: number, sizeBytes: number, digest: string, zxid: string } | null} */
let snapshot = null;

/** @param {any} configuration @param {any} operation @returns {string | null} why it is refused */
function operate(configuration, operation) {
  const state = readState(configuration);
  const { voters, learners, removed } = state.membership;
  /** @param {number} id */
  const isTarget = (id) => operation.members?.includes(id) ?? false;
  const withLeader = (/** @type {number} */ leader) => ({ ...state, leader, term: state.term + 1 });
  if (operation.kind === 'snapshot') {
    snapshot = { index: state.index, term: state.term, sizeBytes: 10, digest: '0', zxid: '1' };
    return null;
  }
  if (operation.kind === 'campaign') {
    writeState(configuration, withLeader(configuration.member));
    return null;
  }
  if (state.leader !== configuration.member) return 'notLeader';
  if (hasFlag('loses-quorum')) return 'wouldLoseQuorum';
  if (hasFlag('lags')) return 'lagging';
  switch (operation.kind) {
    case 'transfer':
      writeState(configuration, withLeader(operation.to ?? voters.find(({ id }) => id !== state.leader)?.id));
      return null;
    case 'addLearner':
      state.membership.learners.push(toIdentity(operation.identity));
      break;
    case 'promote':
      voters.push(...learners.filter(({ id }) => isTarget(id)));
      voters.sort((a, b) => a.id - b.id);
      state.membership.learners = learners.filter(({ id }) => !isTarget(id));
      break;
    case 'remove':
      removed.push(...[...voters, ...learners].filter(({ id }) => isTarget(id)));
      state.membership.voters = voters.filter(({ id }) => !isTarget(id));
      state.membership.learners = learners.filter(({ id }) => !isTarget(id));
      break;
  }
  writeState(configuration, state);
  return null;
}

/** @param {number} port */
const listen = (port) =>
  once(createServer((socket) => socket.destroy()).listen(port, '127.0.0.1'), 'listening');

/** @param {any} configuration */
function openDirectory(configuration) {
  const { dataFolder, directory } = configuration;
  const file = join(dataFolder, 'identity');
  if (directory.kind === 'open') {
    const found = Number(readFileSync(file, 'utf8'));
    if (found !== directory.incarnation) throw new Error('incarnation mismatch');
    return;
  }
  mkdirSync(dataFolder, { recursive: true });
  writeFileSync(file, String(directory.incarnation));
  if (directory.kind === 'join') return;
  const voters = directory.initialVoters.map(toIdentity);
  writeState(configuration, {
    leader: voters[0].id,
    term: 1,
    index: 0,
    membership: { voters, outgoing: [], learners: [], removed: [] },
  });
}

function exitWithFatalError() {
  send({
    kind: 'fatal',
    reason: { code: 'damaged', what: 'Entry 7 is damaged.', meaning: 'It is lost.', todo: 'Restore it.' },
  });
  setTimeout(() => process.exit(65), 20);
}

function run() {
  /** @type {any} */
  let configuration = null;
  process.on('SIGINT', () => undefined);
  process.on('disconnect', () => process.exit(0));

  /** Like a real member, the process exits without sending `ready` if a port is in use. */
  const start = async () => {
    const { clientPort, peers, member } = configuration;
    const self = peers.find((/** @type {any} */ peer) => peer.member === member);
    await Promise.all([clientPort, self.peerPort].map(listen));
    const push = () => send({ kind: 'report', report: report(configuration) });
    push();
    setInterval(push, 100);
    send({ kind: 'ready' });
    if (hasFlag('nonsense')) send({ kind: 'song', verse: 1 });
  };
  const save = (/** @type {string} */ name, /** @type {unknown} */ content) =>
    writeAtomically(join(configuration.dataFolder, name), content);

  process.on('message', (/** @type {any} */ message) => {
    switch (message.kind) {
      case 'configure':
        configuration = message.configuration;
        if (hasFlag('refuse')) return exitWithFatalError();
        openDirectory(configuration);
        if (configuration.directory.kind === 'open') void start();
        else send({ kind: 'created', incarnation: configuration.directory.incarnation });
        break;
      case 'proceed':
        void start();
        break;
      case 'setFaults':
        save('faults', message.faults);
        if (!hasFlag('silent')) send({ kind: 'done', request: message.request });
        break;
      case 'setPeers':
        save('peers', message.peers);
        send({ kind: 'done', request: message.request });
        break;
      case 'probe':
        send({ kind: 'probed', request: message.request, wallMs: Date.now(), writeMs: 1, problem: null });
        break;
      case 'operate': {
        const refusal = operate(configuration, message.operation);
        const outcome = refusal === null ? { kind: 'accepted' } : { kind: 'refused', refusal };
        send({ kind: 'operated', request: message.request, outcome });
        break;
      }
      case 'stop':
        if (!hasFlag('stubborn')) process.exit(0);
        break;
    }
  });
}

if (process.argv[1] === fakeMemberModule) run();
