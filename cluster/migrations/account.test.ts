import { expect, it } from 'vitest';
import { recordedFailure } from '#api/history/accounts.ts';
import { accountMessages } from '#i18n/messages/account.en.ts';
import { migrateFailure, migrateLanes, withClientGroups } from './account.ts';
import type { Mapping } from './mapping.ts';

const migrate = (stored: unknown) =>
  recordedFailure.parse(withClientGroups(migrateFailure(stored) as Mapping));

const first = {
  id: 1,
  atMs: 100,
  sentences: ['Member 1 was killed.', 'Member 2 was elected.', 'Clients waited.'],
  isOver: false,
  diagram: { members: [1, 2, 3], rows: [], omitted: 0 },
};
const client = {
  session: '7',
  name: 'worker',
  role: 'application',
  firstMember: 1,
  lastMember: 2,
  reconnections: 1,
  withoutServiceMs: 900,
  isUpperBound: false,
  isWaiting: false,
  end: null,
  text: 'It moved.',
};
const lost = { kind: 'lost', count: 4, isLowerBound: false, member: null, text: '4 writes were lost.' };
const account = {
  endedAtMs: 900,
  answers: { service: 'Member 2 was elected.', data: accountMessages.notChecked, clients: 'Clients waited.' },
  events: [{ kind: 'data', atMs: 300, text: 'Member 1 caught up.' }],
  data: [{ ...lost, writes: [], index: 3, restore: null }],
  clients: [client],
  clientCount: 1,
  hasUndismissedLoss: true,
  isChanging: false,
};

it('keeps the three sentences of the first recordings, and claims no figure', () => {
  expect(migrate(first).account).toMatchObject({
    endedAtMs: null,
    summary: {
      headline: 'Member 1 was killed.',
      service: 'Member 2 was elected.',
      clients: 'Clients waited.',
      writesStopped: { isLowerBound: true },
      writesLost: { count: null },
      opening: { headline: 'Member 1 was killed.', isResolved: false },
    },
  });
});

it('makes each client of an earlier account a group of its own', () => {
  const { clientGroups, outstandingCount } = migrate({ ...first, account }).account;
  expect(clientGroups).toMatchObject([
    {
      session: '7',
      name: 'worker',
      count: 1,
      firstMembers: [1],
      lastMembers: [2],
      hasEnded: false,
      text: 'It moved.',
    },
  ]);
  expect(outstandingCount).toEqual({ count: 0, isLowerBound: true });
});

it('turns marks and the effects of the repair into events', () => {
  const marks = ['cause', 'election', 'repair'].map((kind, at) => ({ kind, atMs: 100 * (at + 1) }));
  const migrated = migrate({ ...first, isOver: true, answer: 'Yes.', marks, recovery: ['It caught up.'] });
  expect(migrated).toMatchObject({ answer: 'Yes.', account: { endedAtMs: 300 } });
  expect(migrated.account.events.map(({ atMs, text }) => `${atMs} ${text}`)).toEqual([
    '100 Member 1 was killed.',
    '200 Member 2 was elected.',
    '300 A repair was made.',
    '300 It caught up.',
  ]);
});

it('derives a missing summary from the data and the clients, and keeps messages translatable', () => {
  const migrated = migrate({ ...first, isOver: true, recovery: ['Member 1 caught up.'], account }).account;
  expect(migrated.summary.data).toBe(accountMessages.notChecked);
  expect(migrated).toMatchObject({
    events: account.events,
    clients: [{ outcome: 'It moved.' }],
    summary: { writesLost: { count: 4 }, opening: { severity: 'data', otherLosses: [lost.text] } },
  });
});

it('keeps a recorded summary and its opening', () => {
  const { service, data, clients, ...summary } = migrate({ ...first, account }).account.summary;
  const recorded = { ...summary, sessionsLost: 3, opening: { ...summary.opening, headline: 'Recorded.' } };
  const migrated = migrate({ ...first, account: { ...account, summary: recorded } });
  expect(migrated.account.summary).toEqual({ ...recorded, service, data, clients });
});

it.each([null, 'text', { id: 1 }, migrate(first)])('leaves anything else to the schema: %#', (value) => {
  expect(migrateFailure(value)).toBe(value);
});

it('gives lanes the engine of their report, unless they have one', () => {
  expect(migrateLanes({ fromMs: 1 }, 'paxos')).toEqual({ fromMs: 1, engine: 'paxos' });
  expect(migrateLanes({ engine: 'zookeeper' }, 'raft')).toEqual({ engine: 'zookeeper' });
  expect(migrateLanes(undefined, 'raft')).toBeUndefined();
});
