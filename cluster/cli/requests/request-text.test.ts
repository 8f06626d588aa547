import { expect, it } from 'vitest';
import { sampleRow } from '#api/testing/sample-requests.ts';
import type { RequestGap, RequestGroup, RequestRow } from '#api/traffic/requests.ts';
import { groupsText } from './groups.ts';
import { pageText } from './rows.ts';
import { traceText } from './trace.ts';

const noon = new Date(2026, 2, 1, 12).getTime();
const at = (ms: number) => ({ atMs: noon + ms, untilMs: noon + ms });
const gap: RequestGap = {
  kind: 'memberExited',
  member: 2,
  fromMs: noon + 5,
  toMs: noon + 210,
  text: 'It exited.',
};
const textOf = (rows: readonly RequestRow[], gaps: readonly RequestGap[] = []) =>
  pageText({ rows, gaps, hasMore: false, next: 0, omittedSums: 0 });

it('shows the operations of a multi, and marks counted rows and gaps', () => {
  const parts = [
    { operation: 'create', path: '/a', watch: false, result: 'noAuth', detail: 'ephemeral' },
  ] as const;
  const rows = [
    sampleRow({ ...at(0), watch: true }),
    sampleRow({ ...at(7), id: 2, operation: 'multi', path: '/a', result: 'noAuth', parts, partCount: 3 }),
    sampleRow({ ...at(9), id: 3, isListed: false, path: '/n*', count: 40, untilMs: noon + 1_000 }),
  ];
  expect(`\n${textOf(rows, [gap])}`).toMatchInlineSnapshot(`
    "
    id       time          client    member  operation             path     result                       duration  sent  received
    1        12:00:00.000  orders-2  1       getData (watch)       /config  OK                           2 ms      20 B  90 B
    -- gap from 12:00:00.005 to 12:00:00.210: It exited.
    2        12:00:00.007  orders-2  1       multi                 /a       NoAuth                       2 ms      20 B  90 B
                                               create (ephemeral)  /a       NoAuth
                                               and 2 more
    counted  12:00:00.009  orders-2  1       getData               /n*      OK, 40 times until 12:00:01  2 ms      20 B  90 B"
  `);
});

it("keeps a client's text on its line and away from the terminal", () => {
  const text = '\u001b[2J\n9\t\u009b\u202e';
  const client = { ...sampleRow().client, name: text, process: { pid: 1, program: text } };
  const row = sampleRow({ client, path: `/${text}` });
  const group = { ...row, failures: 0, perSecond: null };
  const view = { groups: [group], total: 1, gaps: [], clients: [], missed: [] };
  expect(textOf([row]).split('\n')).toHaveLength(2);
  for (const output of [textOf([row]), groupsText({ ...view, by: ['client', 'path'] })]) {
    expect(output).toContain(String.raw`\u001b[2J\u000a9\u0009\u009b\u202e`);
    expect(output).not.toMatch(/[^ -~\n]/);
  }
});

it('begins the groups with the missed changes, and then gives each client a block, the busiest first', () => {
  const { client } = sampleRow();
  const other = { ...client, id: 2, name: 'billing.py (pid 9)', process: { pid: 9, program: 'billing.py' } };
  const group = (changes: Partial<RequestGroup>): RequestGroup => ({
    ...sampleRow(at(0)),
    failures: 0,
    perSecond: null,
    ...changes,
  });
  const groups = [
    group({ count: 30, perSecond: 0.333 }),
    group({ client: other, count: 25, perSecond: 12.4, result: 'noNode' }),
    group({ client: other, count: 20, operation: 'exists', watch: true }),
  ];
  const text = 'not set again, has missed 1 change';
  const fired = {
    client,
    session: '7',
    path: '/config',
    kind: 'data',
    event: 'nodeDataChanged',
    text,
  } as const;
  const missed = [{ ...fired, firedAtMs: noon, setAgainAtMs: null, missed: 1, isLowerBound: false }];
  const by = ['client', 'path', 'operation', 'result'] as const;
  expect(
    `\n${groupsText({ groups, total: 5, gaps: [gap], by, clients: [], missed })}`,
  ).toMatchInlineSnapshot(`
    "
    Watches with missed changes:
      /config (data)
        orders-2: fired at 12:00:00, not set again, has missed 1 change

      count  rate    operation       path     result  mean  longest  sent  received  last

    billing.py (pid 9)
      25     12/s    getData         /config  NoNode  2 ms  2 ms     20 B  90 B      12:00:00
      20     -       exists (watch)  /config  OK      2 ms  2 ms     20 B  90 B      12:00:00

    orders-2 (orders.py, pid 52)
      30     0.33/s  getData         /config  OK      2 ms  2 ms     20 B  90 B      12:00:00

    2 smaller groups are not shown. Raise --count.
    -- gap from 12:00:00.005 to 12:00:00.210: It exited."
  `);
});

it('orders the stages of a write by time, and shows its value before and after', () => {
  const write = sampleRow({ ...at(0), operation: 'setData', zxid: '42', durationMs: 9 });
  const members = [
    { member: 1, appendedMs: 0.1, storedMs: 4, committedMs: 8 },
    { member: 2, appendedMs: 1, storedMs: null, committedMs: null },
  ];
  const deliveries = [
    { client: write.client, member: 1, path: '/config', event: 'nodeDataChanged', sentMs: 8.5 },
  ];
  const to = { data: { base64: 'YQpi', length: 3 }, dataLength: 3, version: 0, modifiedAtMs: 0, acl: [] };
  const trace = { write, members, deliveries, deliveryCount: 3, notes: [] };
  expect(`\n${traceText(trace, [{ path: '/config', from: null, to }])}`).toMatchInlineSnapshot(`
    "
    setData /config: OK, zxid 0x2a
    Sent by orders-2 (orders.py, pid 52) at 12:00:00.000.

    Stages:
      +0.00 ms  member 1  received
      +0.10 ms  member 1  appended
      +1.00 ms  member 2  appended
      +4.00 ms  member 1  stored
      +8.00 ms  member 1  committed
      +8.50 ms  member 1  delivered to orders-2: NodeDataChanged /config
      +9.00 ms  member 1  answered
      not seen  member 2  stored
      not seen  member 2  committed
      and 2 more deliveries

    Values:
      /config
        before  does not exist
        after   version 0, 3 B: a\\u000ab"
  `);
});
