// @module-tag slow-file
import { act, cleanup, fireEvent, render, screen, within } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { SessionDetail, SessionList, SessionView, WatchList } from '#api/tree/sessions.ts';
import { noon } from '#renderer/store/testing/samples.ts';
import { orders, sampleFiredWatch } from '../testing/client-samples.ts';
import { ScriptedConsole } from '../testing/scripted-console.tsx';

const source = { atMs: noon, member: 2, applied: 118, leads: true } as const;

const waiting: SessionView = {
  id: '4294967297',
  timeoutMs: 10_000,
  member: 1,
  client: { kind: 'gone' },
  expiresInMs: 7_000,
  ephemerals: 2,
  isOwn: false,
};

const connected: SessionView = {
  ...waiting,
  id: '8589934593',
  ephemerals: 0,
  isOwn: true,
  client: {
    kind: 'connected',
    address: '127.0.0.1:4242',
    encrypted: false,
    openedMs: noon,
    heardMs: noon,
    received: 9,
    sent: 9,
    waiting: 0,
    lastOperation: 'GETD',
    latencyMs: { average: 1, max: 2 },
    watches: 3,
    identities: [{ scheme: 'digest', id: 'ann' }],
  },
};

const list: SessionList = { ...source, total: 2, sessions: [waiting, connected], next: null };
const detail: SessionDetail = {
  ...source,
  session: waiting,
  ephemerals: ['/workers/a', '/workers/b'],
  watches: [],
};
const watches: WatchList = {
  atMs: noon,
  paths: [
    {
      path: '/workers',
      total: 1,
      watchers: [{ session: '8589934593', member: 1, kinds: ['child', 'create'] }],
    },
  ],
  more: false,
  watches: 3,
  silent: [3],
  errors: [{ code: 'refused', what: 'Member 3 does not allow wchc.', meaning: '', todo: '', facts: {} }],
};

let scripted: ScriptedConsole;

beforeEach(() => {
  scripted = new ScriptedConsole();
  scripted.server.responses.set('session.list', list);
  scripted.server.responses.set('session.show', detail);
  scripted.server.responses.set('watch.list', watches);
});

afterEach(() => {
  cleanup();
  scripted.close();
});

async function open(hash: string): Promise<void> {
  render(scripted.open(hash));
  await scripted.advance(0);
}

async function openRemote(hash: string): Promise<void> {
  scripted.server.purpose = 'foreign';
  await open(hash);
}

it('says on a connection why it has no requests, and opens a session beside the list', async () => {
  await openRemote('#/clients/0x100000001');
  screen.getByRole('row', { name: /0x100000001/, selected: true });
  within(screen.getByRole('complementary', { name: 'Session 0x100000001' })).getByText('/workers/a');
  fireEvent.mouseDown(screen.getByRole('tab', { name: 'Requests' }));
  await scripted.advance(0);
  screen.getByText(/does not proxy a remote cluster/);
  expect(scripted.server.commands.filter(({ name }) => /^(client|request)\./.test(name))).toEqual([]);
});

it('lists sessions with their expiry and filters by identity', async () => {
  await openRemote('#/clients');
  const grid = within(screen.getByRole('grid', { name: 'Sessions' }));
  grid.getByRole('row', { name: /0x100000001.*expires in 7 s/ });
  grid.getByRole('row', { name: /0x200000001.*console.*connected.*127\.0\.0\.1:4242/ });
  fireEvent.change(screen.getByRole('searchbox', { name: 'Search by name, ID or address' }), {
    target: { value: 'digest:ann' },
  });
  expect(grid.getAllByRole('row')).toHaveLength(2);
  grid.getByRole('row', { name: /0x200000001/ });
});

it('lists the ephemeral znodes before expiring a session', async () => {
  scripted.server.rejections.set('client.list', 'No client matches.');
  await open('#/clients/0x100000001');
  await scripted.advance(0);
  fireEvent.click(screen.getByRole('button', { name: 'Expire session…' }));
  await scripted.advance(0);
  const dialog = within(screen.getByRole('dialog', { name: 'Expire session 0x100000001?' }));
  dialog.getByText('2 ephemeral znodes will be deleted:');
  dialog.getByText('/workers/b');
  scripted.server.responses.set('session.expire', { ephemerals: 2, tookMs: 12 });
  scripted.server.responses.set('session.show', { ...detail, session: null, ephemerals: [] });
  fireEvent.click(dialog.getByRole('button', { name: 'Expire session' }));
  await scripted.advance(0);
  expect(screen.queryByRole('dialog')).toBeNull();
  expect(scripted.server.commands).toContainEqual({
    name: 'session.expire',
    input: { session: '4294967297' },
  });
  screen.getByText(/This session has closed or expired/);
});

it('lists watches and says why some are missing', async () => {
  await open('#/clients/watches?path=work');
  await scripted.advance(0);
  screen.getByText(/Member 3 does not allow wchc/);
  const row = screen.getByRole('row', { name: /\/workers.*console children, exists/ });
  expect(within(row).getByRole('link', { name: 'console' }).getAttribute('href')).toBe(
    '#/clients/0x200000001',
  );
});

it('filters watches while the user types, and keeps the focus', async () => {
  await open('#/clients/watches?path=work');
  const input = screen.getByRole('searchbox', { name: 'Filter by path' });
  input.focus();
  fireEvent.change(input, { target: { value: '/app/config' } });
  // Timers fire in order, so the filter's shorter one has fired by then.
  await act(() => new Promise((resolve) => setTimeout(resolve, 300)));
  await scripted.advance(0);
  expect(scripted.server.commands.findLast(({ name }) => name === 'watch.list')?.input).toMatchObject({
    text: '/app/config',
  });
  expect(document.activeElement).toBe(input);
});

it.each([
  [1, 1],
  [null, 0],
])('shows the last contact only if the servers report it (%s)', async (heardMs, columns) => {
  const sessions = list.sessions.map((session) => ({ ...session, client: { ...session.client, heardMs } }));
  scripted.server.responses.set('session.list', { ...list, sessions });
  await openRemote('#/clients');
  expect(screen.queryAllByRole('columnheader', { name: 'Last contact' })).toHaveLength(columns);
});

it('lists the busiest session first, and adds up the rates of a host', async () => {
  const addresses = ['10.0.0.1:1', '10.0.0.12:1', '10.0.0.1:2'];
  const report = (countedAtMs: number, counts: readonly number[]) => {
    const sessions = counts.map((received, index) => ({
      ...waiting,
      id: String(index + 1),
      name: `app-${index}`,
      client: { ...connected.client, address: addresses[index], received, countedAtMs },
    }));
    scripted.server.responses.set('session.list', { ...list, sessions });
  };
  const cells = (from: number) =>
    screen
      .getAllByRole('row')
      .slice(1)
      .map((row) =>
        [...row.children]
          .slice(from, from + 2)
          .map((cell) => cell.textContent)
          .join(' '),
      );
  report(noon, [90_000, 0, 500]);
  await openRemote('#/clients');
  // The third count has restarted, and the second refresh receives the same counts again.
  report(noon + 2_000, [90_060, 100, 80]);
  for (let refreshes = 0; refreshes < 2; refreshes += 1) {
    fireEvent.click(screen.getByRole('button', { name: 'Refresh' }));
    await scripted.advance(0);
    expect(cells(1)).toEqual(['app-1 50', 'app-2 40', 'app-0 30']);
  }
  fireEvent.click(screen.getByRole('switch', { name: 'Group by host' }));
  expect(cells(0)).toEqual(['10.0.0.1 70', '10.0.0.12 50']);
  fireEvent.click(screen.getByText('10.0.0.1'));
  expect(cells(1)).toEqual(['app-2 40', 'app-0 30']);
});

describe('on the Znodes screen', () => {
  beforeEach(async () => {
    scripted.server.znodes.write('/workers', '');
    const parent = scripted.server.znodes.get('/workers');
    const stat = { ...(parent.ok && parent.value.stat), ephemeralOwner: connected.id };
    const children = [0, 1].map((position) => ({
      name: `lock-${position}`,
      stat,
      value: { text: `host-${position}` },
      contender: { position, isReader: position === 1 },
    }));
    scripted.server.responses.set('tree.table', {
      total: 2,
      offset: 0,
      recipe: { kind: 'lock', holders: 1, waiting: 1 },
      children,
    });
    await open('#/znodes/workers');
    for (let step = 0; step < 3; step += 1) await scripted.advance(0);
  });

  async function chooseTab(name: string): Promise<void> {
    fireEvent.mouseDown(screen.getByRole('tab', { name }));
    await scripted.advance(0);
  }

  it('shows the holder of a lock, its queue and its watchers', async () => {
    screen.getByRole('row', { name: /^Holder.*host-0.*console/ });
    screen.getByRole('row', { name: /^No\. 1 · read.*host-1/ });
    const watchers = [waiting, connected].map(({ id }) => ({
      session: id,
      member: 1,
      kinds: ['child', 'create'],
    }));
    scripted.server.responses.set('watch.list', {
      ...watches,
      paths: [{ path: '/workers', total: 2, watchers }],
    });
    await chooseTab('Watchers');
    await scripted.advance(0);
    expect(screen.getByRole('row', { name: /children, exists/ }).textContent).toBe(
      '0x100000001children, exists set',
    );
  });

  it("shows the watches that have fired, but not the console's", async () => {
    const own = sampleFiredWatch({ client: { ...orders, id: 2, name: 'Console', role: 'console' } });
    scripted.server.responses.set('watch.fired', {
      watches: [sampleFiredWatch({ path: '/workers' }), own],
      total: 2,
    });
    await chooseTab('Watchers');
    const row = screen.getByRole('row', { name: /fired at/ });
    expect(row.textContent).toMatch(
      /^orders-2data fired at \d\d:\d\d:\d\d, not set again, has missed 1 change$/,
    );
    expect(within(row).getByRole('link').getAttribute('href')).toBe('#/clients/%231');
  });

  it('searches by time of change alone, and refers to the log for deletions', async () => {
    await chooseTab('Search');
    const input = screen.getByLabelText('Changed since');
    for (const value of ['5', '5m']) {
      fireEvent.change(input, { target: { value } });
      fireEvent.submit(input);
      await scripted.advance(0);
    }
    expect(scripted.server.commands.filter(({ name }) => name === 'tree.search')).toMatchObject([
      { input: { sinceMs: noon - 300_000 } },
    ]);
    screen.getByText(/Deletions and ACL changes appear only in the log/);
  });
});
