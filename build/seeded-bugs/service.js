// Seeded bugs above consensus: the store, sessions, watches and forwarding.

const origins = 'cluster/engine/store/origins.ts';
const intake = 'cluster/engine/replica/forwarding/intake.ts';

/** @type {readonly import('./mutation.js').SeededBug[]} */
export const service = [
  {
    name: 'applied-twice-on-resend',
    breaks: 'a command sent again is applied once',
    edits: [
      {
        file: origins,
        original: 'if (sequence !== stream.lastSequence + 1) return null;',
        replacement: 'if (sequence > stream.lastSequence + 1) return null;',
      },
      {
        file: intake,
        original: 'next: this.#store.lastSequence(origin) + 1 };',
        replacement: 'next: Math.max(1, this.#store.lastSequence(origin)) };',
      },
    ],
    caughtBy: ['exactly once', 'assertion'],
    seeds: 100,
    profile: 'slowDisks',
  },
  {
    name: 'forward-gap-accepted',
    breaks: 'commands of one member are applied in their order, none left out',
    edits: [
      {
        file: origins,
        original: 'if (sequence !== stream.lastSequence + 1) return null;',
        replacement: 'if (sequence <= stream.lastSequence) return null;',
      },
      { file: intake, original: 'if (first > progress.next) {', replacement: 'if (first < 0) {' },
      {
        file: intake,
        original: 'commands.slice(progress.next - first)',
        replacement: 'commands.slice(Math.max(0, progress.next - first))',
      },
    ],
    caughtBy: ['assertion', 'no acknowledged write is lost'],
    seeds: 100,
    profile: 'badNetwork',
  },
  {
    name: 'apply-not-deterministic',
    breaks: 'applying an entry depends on nothing but the log',
    edits: [
      {
        file: 'cluster/engine/store/apply-command.ts',
        original: 'const stamp = { zxid: state.zxid, timeMs };',
        replacement:
          'globalThis.applies = (globalThis.applies ?? 0) + 1; const stamp = { zxid: state.zxid, timeMs: timeMs + Number(globalThis.applies % 97 === 0) };',
      },
    ],
    caughtBy: ['same digest'],
    seeds: 5,
    profile: 'crashes',
  },
  {
    name: 'own-writes-lost-on-reconnect',
    breaks: 'a session reads its own writes, also from another member',
    edits: [
      {
        file: 'cluster/engine/replica/requests/client-connection.ts',
        original: "this.#phase = { kind: 'joining', session: decoded.value.sessionId, submittedAtMs };",
        replacement:
          "if (this.#host.store.session(decoded.value.sessionId) !== undefined) { const { timeoutMs, sessionId, password } = decoded.value; this.#open({ timeoutMs, sessionId, password, readOnly: false }, false, { submittedAtMs }); return; } this.#phase = { kind: 'joining', session: decoded.value.sessionId, submittedAtMs };",
      },
      {
        file: 'cluster/engine/store/apply-command.ts',
        original: 'return isSameOrigin(session.owner, origin) ? null : failures.sessionMoved;',
        replacement: 'return null;',
      },
    ],
    caughtBy: [
      'zxid never falls',
      'reads show the log',
      'watches tell what happened',
      'watches are not missed',
    ],
    seeds: 100,
    profile: 'sessions',
  },
  {
    name: 'session-lost-on-failover',
    breaks: 'a session survives a change of leader',
    edits: [
      {
        file: 'cluster/engine/store/apply-session.ts',
        original: 'return context.term === term ? applyCloseSession(context, body)',
        replacement: 'return term > 0 ? applyCloseSession(context, body)',
      },
    ],
    caughtBy: ['sessions are kept', 'ephemerals stay with their session'],
    seeds: 100,
    profile: 'sessions',
  },
  {
    name: 'lease-never-lapses',
    breaks: 'a member disconnects a client before a leader can expire its session',
    edits: [
      {
        file: 'cluster/engine/replica/sessions/session-lease.ts',
        original: "? 'lapsed' : 'renew'",
        replacement: "? 'renew' : 'renew'",
      },
    ],
    caughtBy: ['a lock has one holder'],
    seeds: 50,
    profile: 'idleSessions',
  },
  {
    name: 'expiry-without-grace',
    breaks: 'a new leader grants every session its full timeout',
    edits: [
      {
        file: 'cluster/engine/replica/sessions/session-tracker.ts',
        original:
          'this.#deadlines.clear();\n    for (const session of sessions) this.opened(session.id, session.timeoutMs);',
        replacement:
          'this.#deadlines.clear();\n    for (const session of sessions) this.opened(session.id, session.timeoutMs / 100);',
      },
    ],
    caughtBy: ['sessions are kept', 'ephemerals stay with their session'],
    seeds: 100,
    profile: 'sessions',
  },
  {
    name: 'ephemerals-survive',
    breaks: 'an ephemeral znode ends with its session',
    edits: [
      {
        file: 'cluster/engine/store/apply-session.ts',
        original: 'for (const path of inHashOrder(paths)) {',
        replacement: 'for (const path of inHashOrder(paths).slice(1)) {',
      },
    ],
    caughtBy: ['ephemerals go with their session'],
    seeds: 100,
    profile: 'sessions',
  },
  {
    name: 'answers-out-of-turn',
    breaks: 'a session reads its own writes',
    edits: [
      {
        file: 'cluster/engine/replica/requests/response-queue.ts',
        original: 'if (this.length === 0 && this.#canRespond()) {',
        replacement: 'if (this.#canRespond()) {',
      },
    ],
    caughtBy: ['reads its own writes', 'answers in order'],
    seeds: 10,
    profile: 'badNetwork',
  },
  {
    name: 'multi-not-rolled-back',
    breaks: 'a multi takes effect as a whole or not at all',
    edits: [
      {
        file: 'cluster/engine/store/apply-write.ts',
        original: 'tree.rollBackJournal();',
        replacement: 'tree.commitJournal();',
      },
    ],
    caughtBy: ['multi is atomic', 'no phantom'],
    seeds: 100,
    profile: 'sessions',
  },
  {
    name: 'watch-dropped',
    breaks: 'a watch fires when its znode changes',
    edits: [
      {
        file: 'cluster/engine/store/watch-table.ts',
        original: "case 'nodeDataChanged':\n          return data.fire(path);",
        replacement: "case 'nodeDataChanged':\n          return data.fire(path).slice(1);",
      },
    ],
    caughtBy: ['watches fire once', 'watches are not missed', 'watches tell what happened'],
    seeds: 100,
    profile: 'sessions',
  },
  {
    name: 'watch-fired-twice',
    breaks: 'a watch fires once',
    edits: [
      {
        file: 'cluster/engine/store/watch-index.ts',
        original: 'return [...watchers.keys()];',
        replacement: 'return [...watchers.keys(), ...watchers.keys()];',
      },
    ],
    caughtBy: ['watches fire once', 'watches are not missed', 'watches tell what happened'],
    seeds: 100,
    profile: 'sessions',
  },
  {
    name: 'lasting-watch-used-up',
    breaks: 'a persistent watch stays when it has fired',
    edits: [
      {
        file: 'cluster/engine/store/watch-index.ts',
        original: 'const remaining = modes & ~watchModes.standard;',
        replacement: 'const remaining = 0;',
      },
    ],
    caughtBy: ['watches are not missed', 'watches last until they are removed'],
    seeds: 100,
    profile: 'sessions',
  },
  {
    name: 'recursive-watch-blind',
    breaks: 'a recursive watch fires for descendants',
    edits: [
      {
        file: 'cluster/engine/store/watch-index.ts',
        original: 'return this.#recursive === 0 ? direct : union(direct, this.#recursiveWatchers(path));',
        replacement: 'return direct;',
      },
    ],
    caughtBy: ['watches are not missed'],
    seeds: 100,
    profile: 'sessions',
  },
  {
    name: 'watch-missed-while-away',
    breaks: 'a reconnecting client is notified of the changes it missed',
    edits: [
      {
        file: 'cluster/engine/store/set-watches.ts',
        original: 'else if (stat.mzxid > request.relativeZxid) notify(',
        replacement: 'else if (stat.mzxid > request.relativeZxid + 2 ** 40) notify(',
      },
    ],
    caughtBy: ['watches fire once', 'watches are not missed', 'watches tell what happened'],
    seeds: 100,
    profile: 'sessions',
  },
];
