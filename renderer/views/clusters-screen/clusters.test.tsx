import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import './connections/connections-dialog.tsx';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { noon, sampleRemote } from '#renderer/store/testing/samples.ts';
import { ScriptedConsole } from '../testing/scripted-console.tsx';

const { connection } = sampleRemote();
const health = { level: 'noQuorum', working: 1, total: 3, tolerance: null, sinceMs: noon - 108_000 };
let scripted: ScriptedConsole;

beforeEach(() => {
  scripted = new ScriptedConsole();
  scripted.server.responses
    .set('connection.list', [{ ...connection, address: null, isAsked: false }])
    .set('connection.lastBackup', { takenAtMs: noon - 30_000, unreadable: 0 });
});
afterEach(() => {
  cleanup();
  scripted.close();
});

async function open(hash: string): Promise<void> {
  render(scripted.open(hash));
  for (let round = 0; round < 3; round += 1) await scripted.advance(0);
}

async function click(name: string): Promise<void> {
  fireEvent.click(screen.getByRole('button', { name }));
  await scripted.advance(0);
  await scripted.advance(0);
}

const sent = (name: string) => scripted.server.commands.filter((command) => command.name === name);

it('lists a closed connection with its backup and its unfinished repair, and does not open it', async () => {
  const servers = ['serving', 'stopped', 'unknown'].map((lastState, index) => ({
    id: index + 1,
    state: 'serving',
    hasData: true,
    lastState,
    folders: [],
  }));
  const incident = { id: 'a', title: 'Disk full', connection: 'orders', createdAtMs: noon, state: 'open' };
  scripted.server.responses.set('incident.list', [
    { ...incident, connectionId: connection.id, repair: { isRunning: false, servers } },
  ]);
  await open('#/clusters');
  expect(screen.getByRole('main').textContent).toMatch(
    /repair: ordersProductionLeft stopped: Server 2\.State unknown: Server 3\..*Not monitored–30 s agoDisk full/,
  );
  expect(sent('connection.open')).toEqual([]);
});

it('shows the outage of another cluster in the top bar, timed from its first failed probe', async () => {
  scripted.server.responses.set('connection.health', [
    {
      ...connection,
      id: 'other',
      name: 'other',
      address: '',
      checkedAtMs: noon,
      health: { ...health, level: 'healthy' },
    },
    { ...connection, address: '', checkedAtMs: noon, health },
  ]);
  await open('#/settings');
  expect(screen.getByTitle('Go to orders').textContent).toBe('No quorum: 1 of 3· 01:48orders');
  scripted.server.rejections.set('connection.health', 'no answer');
  await scripted.advance(30_000);
  expect(screen.getByTitle('Go to other, orders').textContent).toBe('Health unknownother+1');
});

it('tests changed hosts, and saves one that fails only at the second request', async () => {
  scripted.server.responses
    .set('incident.checkKey', true)
    .set('connection.save', connection)
    .set('connection.tryHosts', [{ name: 'zk3', problem: 'zk3 was not found' }]);
  await open('#/clusters');
  await click('Edit connection orders');
  fireEvent.change(screen.getByLabelText('Servers, one per line'), { target: { value: 'zk3' } });
  await click('Save');
  expect(screen.getByRole('dialog').textContent).toContain('zk3 was not found');
  expect(sent('connection.save')).toEqual([]);
  await click('Save anyway');
  expect(sent('connection.save')).toMatchObject([{ input: { connection: { hosts: ['ssh://zk3'] } } }]);
});

it('shows a "no" of the last restart check, also after the health has changed', async () => {
  const server = { name: 'zk-1', id: 1, mode: 'leader', safe: 'no', obstacles: [], pendingChanges: [] };
  const check = { checkedAtMs: noon - 60_000, isSafe: false, servers: [server], risks: [] };
  const changed = { ...health, changedAtMs: noon - 1_000 };
  scripted.server.responses
    .set('connection.list', [{ ...connection, hosts: ['ssh://zk-1'], address: '', isAsked: false }])
    .set('connection.health', [{ ...connection, address: '', checkedAtMs: noon, health: changed }])
    .set('incident.readRestart', { check, incident: null });
  await open('#/clusters');
  expect(screen.getByRole('main').textContent).toMatch(/Not safe to restart.*Restart check: out of date/);
});
