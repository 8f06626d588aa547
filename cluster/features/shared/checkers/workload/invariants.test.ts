/** Tests the session, watch, ephemeral, lock and balance checkers on valid and invalid histories. */
// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { checkBalances } from './balances.ts';
import { checkEphemerals } from './ephemerals.ts';
import { checkFencingTokens } from './fencing-tokens.ts';
import type { Note, WorkloadObservation } from './records.ts';
import { checkSessions } from './sessions.ts';
import { ScriptedHistory } from './testing/history.ts';
import { checkWatches } from './watches.ts';
import { writesByPath } from './writes.ts';

/** Creates sequential notes that follow the history's events. */
const notes = (observed: readonly WorkloadObservation[], history = new ScriptedHistory()): readonly Note[] =>
  observed.map((observation, at) => {
    const position = history.events.length + at;
    return {
      type: 'note',
      process: 'client',
      calledAt: position,
      at: position,
      timeMs: 0,
      observed: observation,
    };
  });

describe('sessions', () => {
  const twoWrites = () => new ScriptedHistory().create('/a', 'a1').set('/a', 'a2');
  const read = (seen: { serial: string; zxid: number } | null, zxid: number): WorkloadObservation => {
    return { f: 'read', key: '/a', seen, zxid, known: 2 };
  };
  const check = (history: ScriptedHistory, observed: readonly WorkloadObservation[]) =>
    checkSessions(
      { events: history.events, notes: notes(observed, history) },
      writesByPath(history.operations, []),
    ).map(String);

  it("accepts a read of the client's own write or a later one", () => {
    expect(
      check(twoWrites(), [read({ serial: 'a2', zxid: 2 }, 2), read({ serial: 'x', zxid: 3 }, 3)]),
    ).toEqual([]);
    expect(check(twoWrites().remove('/a', 'a3', 'info'), [read(null, 3)])).toEqual([]);
  });

  it('detects a read-your-writes violation', () => {
    expect(check(twoWrites(), [read({ serial: 'a1', zxid: 1 }, 2)])).toEqual([
      'client wrote /a at zxid 2, then read the older value from zxid 1',
    ]);
    expect(check(twoWrites(), [read(null, 2)])).toEqual(['client wrote /a at zxid 2, then found it missing']);
  });

  it('detects a non-monotonic read', () => {
    expect(check(new ScriptedHistory(), [read(null, 1)])).toEqual([
      'client read /a at zxid 1 after seeing zxid 2',
    ]);
  });

  it('detects zxids that contradict real-time order', () => {
    const swapped = twoWrites().events.map((event) =>
      event.type === 'ok' ? { ...event, value: { zxid: event.timeMs === 1.5 ? 9 : 8 } } : event,
    );
    expect(checkSessions({ events: swapped, notes: [] }, new Map())).toEqual([
      expect.stringContaining('a write got zxid 8 after 9 was seen'),
    ]);
  });
});

describe('watches', () => {
  const check = (observed: readonly WorkloadObservation[]) => {
    const history = new ScriptedHistory().create('/f/a', 'a1').set('/f/a', 'a2');
    return checkWatches({ events: [], notes: notes(observed) }, writesByPath(history.operations, [])).map(
      String,
    );
  };
  const watched = { f: 'watched', key: '/f/a', of: 'data', since: 1, known: 1 } as const;

  it('requires a notification before any newer response', () => {
    expect(check([watched, { ...watched, since: 2, known: 9 }])).toEqual([]);
    expect(check([{ ...watched, known: 2 }])).toEqual([
      expect.stringContaining('not notified of the change at 2'),
    ]);
  });

  it('checks child watches, including ephemeral children', () => {
    const children = { ...watched, key: '/f', of: 'children' } as const;
    expect(check([{ ...children, since: 0, known: 1 }])).toHaveLength(1);
    expect(check([{ ...children, known: 2 }])).toEqual([]);
    expect(
      check([
        { f: 'appeared', key: '/f/e', zxid: 5 },
        { ...children, known: 5 },
      ]),
    ).toHaveLength(1);
  });
});

describe('ephemeral znodes', () => {
  const ended = { f: 'ended', session: 7 } as const;
  const owned = { f: 'owned', key: '/e', owner: 7 } as const;
  const check = (observed: readonly WorkloadObservation[], owner = 8) =>
    checkEphemerals({ events: [], notes: notes(observed) }, [{ path: '/e', data: '', owner, zxid: 1 }]).map(
      String,
    );

  it('detects a znode that outlives its session', () => {
    expect(check([owned, ended])).toEqual([]);
    expect(check([ended, owned])).toEqual(['ephemeral znode /e was seen after session 7 ended']);
    expect(check([ended], 7)).toEqual(['ephemeral znode /e still exists although session 7 has ended']);
  });
});

describe('locks', () => {
  const fenced = (token: number, zxid: number) => ({ f: 'fenced', key: '/l', token, zxid }) as const;

  it('detects a write with a stale fencing token', () => {
    expect(
      checkFencingTokens({ events: [], notes: notes([fenced(5, 20), fenced(3, 10), fenced(5, 30)]) }),
    ).toEqual([]);
    expect(
      checkFencingTokens({ events: [], notes: notes([fenced(5, 10), fenced(3, 20)]) }).map(String),
    ).toEqual(['/l accepted fencing token 3 from client at zxid 20, after token 5']);
  });
});

describe('accounts', () => {
  const audited = (sum: number) => ({ f: 'audited', folder: '/accounts', sum, due: 200 }) as const;
  const account = (name: string, balance: number) => {
    return { path: `/accounts/${name}`, data: JSON.stringify({ balance }), owner: 0, zxid: 1 };
  };
  const check = (sum: number, finalBalance: number) =>
    checkBalances({ events: [], notes: notes([audited(sum)]) }, [
      account('a', 100),
      account('b', finalBalance),
    ]).map(String);

  it('detects a change in the total balance', () => {
    expect(check(200, 100)).toEqual([]);
    expect(check(190, 100)).toEqual(['the total balance in /accounts was 190, expected 200']);
    expect(check(200, 90)).toEqual(['the final total balance in /accounts is 190, expected 200']);
  });
});
