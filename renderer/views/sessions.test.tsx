import { act, cleanup, fireEvent, render, screen, within } from '@testing-library/react';
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { SessionDetail, SessionList, SessionView, WatchList } from '../../cluster/api/sessions.ts';
import { noon } from '../store/testing/samples.ts';
import { ScriptedConsole } from './testing/scripted-console.tsx';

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
};

let scripted: ScriptedConsole;

beforeEach(() => {
  scripted = new ScriptedConsole();
  scripted.server.responses.set('session.list', list);
  scripted.server.responses.set('session.show', detail);
  scripted.server.responses.set('watch.list', watches);
  const nothing = { member: 2, first: 1, last: 120, commit: 118, applied: 118, entries: [], looked: 120 };
  scripted.server.responses.set('log.search', { ...nothing, next: null });
});

afterEach(() => {
  cleanup();
  scripted.close();
});

async function open(hash: string): Promise<void> {
  render(scripted.open(hash));
  await scripted.advance(0);
}

it('lists sessions with their expiry and filters by identity', async () => {
  await open('#/sessions');
  const grid = within(screen.getByRole('grid', { name: 'Sessions' }));
  grid.getByRole('row', { name: /0x100000001.*expires in 7 s/ });
  grid.getByRole('row', { name: /0x200000001.*console.*connected.*127\.0\.0\.1:4242/ });
  fireEvent.change(screen.getByRole('searchbox', { name: 'Search by ID, address or identity' }), {
    target: { value: 'digest:ann' },
  });
  expect(grid.getAllByRole('row')).toHaveLength(2);
  grid.getByRole('row', { name: /0x200000001/ });
});

it('lists the ephemeral znodes before expiring a session', async () => {
  await open('#/sessions/0x100000001');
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

it('lists watches and reports unresponsive members', async () => {
  await open('#/sessions?watches=work');
  screen.getByText(/unresponsive members are not listed: 3/);
  const row = screen.getByRole('row', { name: /\/workers.*0x200000001 children, exists/ });
  expect(within(row).getByRole('link', { name: '0x200000001' }).getAttribute('href')).toBe(
    '#/sessions/0x200000001',
  );
});

it('filters watches while the user types, and keeps the focus', async () => {
  await open('#/sessions?watches=work');
  const input = screen.getByRole('searchbox', { name: 'Filter by path' });
  input.focus();
  fireEvent.change(input, { target: { value: '/app/config' } });
  // Timers fire in order, so the filter's shorter one has fired by then.
  await act(() => new Promise((resolve) => setTimeout(resolve, 300)));
  await scripted.advance(0);
  expect(scripted.server.commands.at(-1)?.input).toMatchObject({ text: '/app/config' });
  expect(document.activeElement).toBe(input);
});

it.each([
  [1, 1],
  [null, 0],
])('shows the last contact only if the servers report it (%s)', async (heardMs, columns) => {
  const sessions = list.sessions.map((session) => ({ ...session, client: { ...session.client, heardMs } }));
  scripted.server.responses.set('session.list', { ...list, sessions });
  await open('#/sessions');
  expect(screen.queryAllByRole('columnheader', { name: 'Last contact' })).toHaveLength(columns);
});
