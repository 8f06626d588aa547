// @module-tag slow-file
import { act, cleanup, fireEvent, render, screen, within } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { CommandName, CommandOutput } from '#api/commands.ts';
import type { RequestRow, WriteTrace } from '#api/traffic/requests.ts';
import { noon } from '#renderer/store/testing/samples.ts';
import { sessionList } from '#renderer/testing/session-list.ts';
import { orders, sampleClient, sampleFiredWatch, sampleRequest } from '../testing/client-samples.ts';
import { ScriptedConsole } from '../testing/scripted-console.tsx';
import './trace/write-values.tsx';

let scripted: ScriptedConsole;

beforeEach(() => {
  scripted = new ScriptedConsole();
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  respond('session.list', sessionList(0));
});

afterEach(() => {
  cleanup();
  vi.useRealTimers();
  scripted.close();
});

function respond<Name extends CommandName>(name: Name, output: CommandOutput<Name>): void {
  scripted.server.responses.set(name, output);
}

function respondWithRows(
  rows: readonly RequestRow[],
  others: Partial<CommandOutput<'request.list'>> = {},
): void {
  respond('request.list', { rows, hasMore: false, next: 99, omittedSums: 0, gaps: [], ...others });
}

async function settle(): Promise<void> {
  for (let step = 0; step < 3; step += 1) await scripted.advance(0);
}

async function open(hash: string): Promise<void> {
  render(scripted.open(hash));
  await settle();
}

async function click(role: string, name: string | RegExp): Promise<void> {
  fireEvent.click(screen.getByRole(role, { name }));
  await settle();
}

async function poll(): Promise<void> {
  act(() => void vi.advanceTimersByTime(1_000));
  await settle();
}

const inputsOf = (wanted: CommandName) =>
  scripted.server.commands.filter(({ name }) => name === wanted).map(({ input }) => input);
const rows = () =>
  within(screen.getByRole('grid'))
    .getAllByRole('row')
    .slice(1)
    .map((row) => [...row.children].map((cell) => cell.textContent.trim()));

describe('the list of clients', () => {
  const ended = { count: 44, lifetimeMs: 12, lastSession: '9', atMs: noon, text: 'It closed its session.' };
  const withoutSession = { sessions: [], process: null, ended };

  it('groups the present clients by process, and lists the ended ones after them', async () => {
    const clients = [
      sampleClient({
        ...withoutSession,
        id: 4,
        name: 'import.py',
        state: 'exited',
        perSecond: 1,
        failures: 2,
      }),
      sampleClient({ perSecond: 0.3, locks: [{ path: '/locks/stock', isHeld: true }] }),
      sampleClient({ ...withoutSession, id: 2, name: 'cron', state: 'ended', perSecond: 6 }),
      sampleClient({ id: 3, name: 'orders-3', perSecond: 20, failures: 7 }),
    ];
    respond('client.list', { clients, total: 4, unobserved: 0 });
    respond('watch.fired', { watches: [sampleFiredWatch()], total: 1 });
    await open('#/clients');
    expect(rows()).toEqual([
      ['orders.py (pid 5293)', '2 clients', '20', '7', '0', '1', '0', ''],
      ['orders-2', 'connected Member 1', '0.3', '0', '0', '1', '0', 'holds /locks/stock'],
      ['orders-3', 'connected Member 1', '20', '7', '0', '0', '0', ''],
      ['cron', 'no session 44 ended, mean 12 ms', '6', '0', '0', '0', '0', ''],
      ['import.py', 'exited 44 ended, mean 12 ms', '1', '2', '0', '0', '0', ''],
    ]);
    expect(screen.getByRole('row', { name: /^import/ }).querySelector('.text-bad')).toBeNull();
    for (let clicks = 0; clicks < 2; clicks += 1) await click('button', 'Requests/s');
    expect(rows().map(([name]) => name)).toEqual([
      'import.py',
      'cron',
      'orders.py (pid 5293)',
      'orders-2',
      'orders-3',
    ]);
  });

  it('marks a session that the record does not have', async () => {
    respond('session.list', sessionList(2));
    respond('client.list', { clients: [sampleClient()], total: 1, unobserved: 0 });
    await open('#/clients');
    expect(rows().map((cells) => cells.slice(0, 2))).toEqual([
      ['orders-2 orders.py (pid 5293)', 'connected Member 1'],
      ['0x100000000', expect.stringMatching(/not recorded$/)],
    ]);
  });

  it("opens a client's groups and fired watches, and then the rows of a group", async () => {
    const group = {
      ...sampleRequest(1),
      client: null,
      path: '/confg',
      result: 'noNode',
      count: 40,
      failures: 40,
      perSecond: 0.5,
    };
    respond('client.list', { clients: [sampleClient()], total: 1, unobserved: 0 });
    respond('watch.fired', { watches: [sampleFiredWatch()], total: 1 });
    respond('request.groups', { groups: [group], total: 1, gaps: [] });
    await open('#/clients');
    await click('row', /^orders-2/);
    expect(inputsOf('request.groups')).toMatchObject([{ client: '#1', by: ['path', 'operation', 'result'] }]);
    expect(rows()[0]?.slice(0, 5)).toEqual(['getData', '/confg', 'NoNode', '40', '0.5']);
    within(screen.getByRole('complementary', { name: 'orders-2' })).getByText(
      /^fired at .*, not set again, has missed 1 change$/,
    );
    await click('row', /confg/);
    expect(location.hash).toBe('#/clients/%231?path=%2Fconfg&operation=getData&result=noNode&by=none');
    expect(inputsOf('request.list')).toMatchObject([{ client: '#1', path: '/confg', result: 'noNode' }]);
  });
});

describe('the list of requests', () => {
  it('marks the counted rows and the gaps at their times', async () => {
    const gap = {
      kind: 'memberExited',
      member: 2,
      fromMs: noon + 1_200,
      toMs: noon + 1_500,
      text: 'Member 2 exited.',
    } as const;
    respondWithRows(
      [sampleRequest(1, { watch: true }), sampleRequest(2, { isListed: false, count: 9_000, path: '/a/*' })],
      { gaps: [gap] },
    );
    await open('#/clients/requests');
    expect(rows().map((cells) => cells.slice(-7, -3))).toEqual([
      ['orders-2', '1', 'getData', '9,000 counted/a/*'],
      [],
      ['orders-2', '1', 'getData watch', '/config'],
    ]);
    expect(rows()[1]).toEqual([expect.stringMatching(/^Gap from .*200 to .*500: Member 2 exited\.$/)]);
  });

  it('keeps its filters and its period in the route', async () => {
    await open(`#/clients/requests?from=${noon}&path=config/`);
    expect(inputsOf('request.list')).toMatchObject([
      { withConsole: false, path: '/config', fromMs: noon, toMs: null },
    ]);
    await click('switch', 'Console');
    fireEvent.change(screen.getByRole('combobox', { name: 'Result' }), { target: { value: 'failed' } });
    await settle();
    expect(inputsOf('request.list').at(-1)).toMatchObject({
      withConsole: true,
      result: 'failed',
      fromMs: noon,
    });
    await click('button', 'Client');
    expect(location.hash).toBe('#/clients/requests?path=config%2F&result=failed&console=shown&by=client');
  });

  it('polls only while it is visible and not paused', async () => {
    await open('#/clients/requests');
    await poll();
    expect(inputsOf('request.list')).toHaveLength(2);
    await click('button', 'Pause');
    await poll();
    expect(inputsOf('request.list')).toHaveLength(2);
    await click('button', 'Resume');
    const hidden = vi.spyOn(document, 'hidden', 'get').mockReturnValue(true);
    onTestFinished(() => hidden.mockRestore());
    fireEvent(document, new Event('visibilitychange'));
    await poll();
    expect(inputsOf('request.list')).toHaveLength(3);
  });

  it('adds older rows until it is resumed', async () => {
    respondWithRows([sampleRequest(7), sampleRequest(8)], { hasMore: true });
    await open('#/clients/requests');
    respondWithRows([sampleRequest(0, { isListed: false }), sampleRequest(6)]);
    await click('button', 'Older rows');
    expect(inputsOf('request.list').at(-1)).toMatchObject({ before: 7 });
    expect(rows()).toHaveLength(4);
    expect(screen.queryByRole('button', { name: 'Older rows' })).toBeNull();
    respondWithRows([sampleRequest(9)]);
    await click('button', 'Resume');
    expect(rows()).toHaveLength(1);
  });

  it('exports the rows and the gaps, the oldest first', async () => {
    const save = vi.spyOn(URL, 'createObjectURL').mockReturnValue('#saved');
    const download = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue();
    onTestFinished(() => {
      save.mockRestore();
      download.mockRestore();
    });
    const gap = { kind: 'unobserved', member: null, fromMs: noon, toMs: null, text: 'TLS' } as const;
    const listed = [sampleRequest(1, { path: '/=1+1,"a"' }), sampleRequest(2)];
    respondWithRows(listed, { gaps: [gap] });
    await open('#/clients/requests');
    await click('button', 'Export');
    const [blob] = save.mock.calls.flat();
    const text = blob instanceof Blob ? await blob.text() : '';
    expect(
      text
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line)),
    ).toEqual([...listed, { gap }]);
  });
});

describe('a write', () => {
  const write = sampleRequest(5, { operation: 'setData', zxid: '4294967312', durationMs: 205 });
  const trace: WriteTrace = {
    write,
    members: [
      { member: 1, appendedMs: 1, storedMs: 201, committedMs: 204 },
      { member: 2, appendedMs: null, storedMs: null, committedMs: null },
    ],
    deliveries: [
      {
        client: { ...orders, id: 2, name: 'search' },
        member: 1,
        path: '/config',
        event: 'nodeDataChanged',
        sentMs: 400,
      },
    ],
    deliveryCount: 1,
    notes: ['Some notifications are only counted.'],
  };
  const panel = () => within(screen.getByRole('complementary', { name: 'Trace of a write' }));

  it('opens as a trace, whose bars show where the time went', async () => {
    respondWithRows([write]);
    respond('request.trace', trace);
    scripted.server.rejections.set('history.znode', 'The log was compacted.');
    await open('#/clients/requests');
    await click('row', /setData/);
    expect(location.hash).toBe('#/clients/requests?row=5');
    screen.getByRole('button', { name: 'Resume' });
    panel().getByRole('row', { name: 'Request answered after 205 ms' });
    const slow = panel().getByRole('row', { name: /^Member 1 1(\.0)? ms 201 ms 204 ms$/ });
    expect(slow.querySelector<HTMLElement>('.bg-warn')?.style.width).toBe('50%');
    panel().getByRole('row', { name: 'Member 2 – – –' });
    panel().getByText('next stage not reported');
    panel().getByRole('row', { name: 'search notified by member 1 after 400 ms' });
    panel().getByText('Some notifications are only counted.');
    await panel().findByText('The past values are unavailable.');
    expect(inputsOf('history.znode')).toEqual(
      ['4294967311', '4294967312'].map((at) => ({ path: '/config', at })),
    );
  });

  it('opens by its zxid, and a multi into its operations', async () => {
    const parts = [
      { operation: 'check', path: '/a', watch: false, result: 'ok' },
      { operation: 'delete', path: '/b', watch: false, result: 'ok' },
    ] as const;
    respond('request.trace', { ...trace, write: { ...write, operation: 'multi', parts, partCount: 3 } });
    await open('#/clients/requests?zxid=0x100000010');
    expect(inputsOf('request.trace')).toEqual([{ zxid: '4294967312' }]);
    expect(panel().getByRole('list', { name: 'Operations of the multi' }).textContent).toBe(
      '1check/aOK2delete/bOKValueand 1 more',
    );
    await vi.waitFor(() => expect(inputsOf('history.znode')).toMatchObject([{ path: '/b' }, { path: '/b' }]));
  });

  it('says that its row has been dropped', async () => {
    respondWithRows([sampleRequest(6)]);
    await open('#/clients/requests?row=5');
    screen.getByText('The record no longer has this row.');
  });
});
