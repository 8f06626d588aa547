import { describe, expect, it } from 'vitest';
import { fault } from '#api/faults/faults.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import type { JournalCommand } from '#api/history/operator-journal.ts';
import { readExport } from '../drill-tree.ts';
import { activeFault, ensembleWith } from '../testing/sample.ts';
import { readDrill } from '../validation/read-drill.ts';
import { findHarm, listSubtrees, listZnodes } from './carried-tree.ts';
import { type FailureRecord, wasRefused } from './failure-record.ts';
import { type DrillChoices, writeDrill } from './write-drill.ts';

const digest = 'digest:admin:c2VjcmV0aGFzaA==:cdrwa';
const znodes = listZnodes({
  root: '/',
  znodes: [
    { path: '/' },
    { path: '/app', text: 'costs $price' },
    { path: '/app/open', text: 'public', acl: ['world:anyone:r', digest] },
    { path: '/app/vault', text: 'first secret', acl: [digest] },
    { path: '/app/vault/key', text: 'second secret' },
    { path: '/other', text: 'not chosen' },
    { path: '/shop' },
    { path: '/shop/run-by' },
    { path: '/zookeeper' },
  ],
});

const commandAt = (atMs: number, name: string, input: JournalCommand['input']): JournalCommand => ({
  name,
  input,
  atMs,
  endedAtMs: atMs + 10,
  before: ensembleWith(),
});

function save(failure: Partial<FailureRecord>, choices: Partial<DrillChoices> = {}) {
  const record: FailureRecord = {
    engine: 'raft',
    leader: 2,
    voters: [1, 2, 3],
    hadBackup: false,
    votersAfter: 3,
    faults: [activeFault(fault.parse({ kind: 'kill' }), [3])],
    commands: [commandAt(9_000, 'member.start', { member: 3 })],
    events: [],
    account: [],
    harm: [],
    olderTree: null,
    ...failure,
  };
  const written = writeDrill(record, znodes, {
    id: 'a',
    title: 'Costs $price',
    alert: 'a: b',
    subtrees: ['/app'],
    withProtected: false,
    ...choices,
  });
  const drill = readDrill(written.text ?? '', 'a.yaml');
  if (!drill.ok) throw new Error(drill.error.map(({ reason }) => reason).join());
  return { text: written.text, drill: drill.value, notCaptured: written.notCaptured.map(String) };
}

it('names the members by role in the fault, the diagnosis and the repair', () => {
  const { drill, notCaptured } = save({});
  expect(drill).toMatchObject({
    mode: 'manual',
    roles: { first: 'follower' },
    method: [{ fault: { kind: 'kill' }, target: '$first' }],
    diagnosis: { answer: { members: ['$first'], cause: 'processTerminated' } },
  });
  expect(drill.operators.reference.at(-1)).toMatchObject({
    command: 'member.start',
    with: { member: '$first' },
  });
  expect(notCaptured).toEqual([]);
});

it.each([
  [{ kind: 'flipBits', part: 'newestSnapshot' }, 1],
  [{ kind: 'deleteFiles', files: 'snapshots' }, 1],
  [{ kind: 'deleteFiles' }, 0],
])('prepares %j with %i snapshots', (request, count) => {
  const { drill } = save({ faults: [activeFault(fault.parse(request), [3])] });
  expect(drill.preparation).toMatchObject(Array(count).fill({ with: { action: { kind: 'snapshot' } } }));
});

it('knows a refused fault by its missing event, unless the events of that time were dropped', () => {
  const record = { ...activeFault(fault.parse({ kind: 'kill' }), [3]), id: 'f2', injectedAtMs: 50 };
  const injection = (id: string, atMs: number) =>
    ({ kind: 'faultInjected', atMs, facts: { id } }) as unknown as EnsembleEvent;
  expect(wasRefused(record, [injection('f1', 10), injection('f3', 60)])).toBe(true);
  expect(wasRefused(record, [injection('f1', 10), injection('f2', 55)])).toBe(false);
  expect(wasRefused(record, [injection('f3', 60)])).toBe(false);
});

describe('an edit of a server that names its ports or paths', () => {
  const set = (atMs: number, name: string, value: string) =>
    commandAt(atMs, 'serverFile.set', { member: 3, file: 'zoo.cfg', name, value });
  const commands = [
    set(9_000, 'server.1', '127.0.0.1:26484:29812'),
    set(9_100, 'server.2', '127.0.0.1:29625:26146'),
    set(9_200, 'initLimit', '20'),
  ];

  it('becomes one write of the file from before the fault', () => {
    const faults = [activeFault(fault.parse({ kind: 'misconfigure' }), [3])];
    const { drill, notCaptured } = save({ engine: 'zookeeper', faults, commands });
    const file = { member: '$first', path: 'conf/zoo.cfg' };
    expect(drill.preparation).toMatchObject([{ command: 'serverFile.read', with: file, as: 'firstZooCfg' }]);
    expect(drill.operators.reference.slice(3)).toMatchObject([
      { command: 'serverFile.write', with: { ...file, text: '$firstZooCfg.text' } },
      { command: 'serverFile.set', with: { name: 'initLimit', value: '20' } },
    ]);
    expect([drill.operators.extraActions, notCaptured]).toEqual([1, []]);
  });

  it.each([
    ['server.1', '127.0.0.1:26484:29812'],
    ['dataLogDir', '/srv/members/3/log'],
    ['dynamicConfigFile', '/srv/members/3/conf/zoo.cfg.dynamic'],
    ['ssl.keyStore.location', '/srv/members/3/conf/keys.p12'],
  ])('is not captured for %s if the server was not misconfigured', (name, value) => {
    const { text, notCaptured } = save({ engine: 'zookeeper', commands: [set(9_000, name, value)] });
    expect(text).not.toContain(value);
    expect(notCaptured).toContainEqual(expect.stringContaining('serverFile.set'));
  });
});

it('permits the loss that the choice of a survivor implies', () => {
  const { drill } = save({
    faults: [activeFault(fault.parse({ kind: 'deleteFiles' }), [2, 3])],
    commands: [commandAt(9_000, 'recovery.run', { survivor: 1, plan: 'of another ensemble' })],
  });
  expect(drill).toMatchObject({
    keywords: { en: expect.stringContaining('two disks'), zh: expect.stringContaining('两块磁盘') },
    diagnosis: { answer: { members: ['$leader', '$first'], cause: 'directoryLost' } },
    expectedLoss: { kind: 'survivors', of: ['$second'] },
  });
  expect(drill.operators.reference.at(-1)).toMatchObject({ with: { plan: '$preview.plan.id' } });
});

it('captures signals from outside, and names a cause that it cannot explain', () => {
  const cause = (member: number, atMs: number) =>
    ({ kind: 'cause', atMs, members: [member], text: `cause on ${member}` }) as const;
  const facts = { code: null, signal: null, exitCode: 0 };
  const { drill, notCaptured } = save({
    voters: [1, 2, 3, 4, 5],
    events: [{ sequence: 1, kind: 'memberCrashed', level: 'error', member: 2, atMs: 1_000, facts }],
    account: [cause(3, 0), cause(2, 1_000), { ...cause(1, 2_000), isPause: true }, cause(4, 3_000)],
  });
  expect(drill.method).toMatchObject([
    { fault: { kind: 'kill' } },
    { fault: { kind: 'stop' }, target: '$leader' },
    { fault: { kind: 'pause' } },
  ]);
  expect(notCaptured).toEqual([expect.stringContaining('cause on 4')]);
});

it('says which step it cannot capture', () => {
  const { notCaptured } = save({ commands: [commandAt(9_000, 'session.expire', { session: '7' })] });
  expect(notCaptured).toEqual([expect.stringContaining('session.expire')]);
});

describe('the tree of a saved drill', () => {
  const overwritten = findHarm(
    '/app',
    znodes,
    znodes.map((znode) => ({ ...znode, text: `new ${znode.text}` })),
  );
  const harm = [{ root: '/app', atMs: 0, ...overwritten }];

  it('has neither protected values nor ACLs by default, also not in its harmful writes', () => {
    const { text, drill } = save({ faults: [], commands: [], harm });
    expect(text).not.toMatch(/secret|c2VjcmV0|digest|not chosen/);
    expect(drill.tree.map(readExport)).toMatchObject([
      {
        value: {
          root: '/app',
          znodes: [{ text: 'costs $price' }, { text: 'public' }, { path: '/vault' }, { path: '/vault/key' }],
        },
      },
    ]);
  });

  it('has both on request', () => {
    const { text } = save({}, { withProtected: true });
    for (const part of ['first secret', 'second secret', digest]) expect(text).toContain(part);
  });

  it('is offered without the znodes of the workload and of the servers', () => {
    expect(listSubtrees(znodes, harm)).toMatchObject([
      { path: '/app', znodes: 4, protectedZnodes: 2, isRequired: true },
      { path: '/other', isRequired: false, isProposed: true },
    ]);
  });
});
