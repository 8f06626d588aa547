import { cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { sampleRemote } from '#renderer/store/testing/samples.ts';
import './unavailable-screen.tsx';
import './confirm-writes.tsx';
import './connections-dialog.tsx';
import './remote-health-summary.tsx';
import '../../overview-screen/remote/remote-overview.tsx';
import './protection-menu.tsx';
import { ScriptedConsole } from '../../testing/scripted-console.tsx';

let scripted: ScriptedConsole;

beforeEach(() => {
  scripted = new ScriptedConsole();
});
afterEach(() => {
  cleanup();
  scripted.close();
});

async function enter(hash: string): Promise<void> {
  scripted.server.purpose = 'foreign';
  render(scripted.open(hash));
  await scripted.advance(0);
  await scripted.advance(0);
}

const sent = (name: string) => scripted.server.commands.filter((command) => command.name === name);

describe('remote ensemble', () => {
  it('lists only supported screens and explains unavailable ones', async () => {
    await enter('#/log');
    const rail = within(screen.getByRole('navigation', { name: 'Screens' }));
    expect(rail.getAllByRole('link').map((link) => link.textContent)).toEqual([
      'Overview',
      'Znodes',
      'Clients',
      'Logs',
      'Metrics',
      'Clusters',
      'Incidents',
      'Settings',
    ]);
    expect(screen.getByText('Transaction log is not available for this ensemble')).toBeDefined();
  });

  it('restarts only the chosen servers', async () => {
    const servers = [1, 2].map((id) => ({
      name: `zk-${id}`,
      id,
      mode: 'follower',
      safe: 'yes',
      obstacles: [],
      pendingChanges: [],
    }));
    const hosts = ['ssh://zk-1', 'ssh://zk-2'];
    scripted.server.responses
      .set('connection.list', [{ ...sampleRemote().connection, hosts, address: '', isAsked: true }])
      .set('incident.readRestart', {
        check: { checkedAtMs: 1, isSafe: true, servers, risks: [] },
        incident: null,
      })
      .set('incident.restart', { id: 'a' });
    await enter('#/overview');
    await scripted.advance(0);
    fireEvent.click(screen.getByRole('checkbox', { name: /Include in the restart.*zk-1/ }));
    fireEvent.click(screen.getByRole('checkbox', { name: /pending changes/ }));
    fireEvent.click(screen.getByRole('button', { name: 'Rolling restart…' }));
    await scripted.advance(0);
    expect(sent('incident.restart')).toMatchObject([
      { input: { sources: hosts, selection: { only: ['zk-2'], onlyPending: true } } },
    ]);
  });

  it('shows the environment and the status of each server', async () => {
    await enter('#/overview');
    const [top] = screen.getAllByRole('banner');
    const bar = within(top as HTMLElement);
    expect(bar.getByText('Production')).toBeDefined();
    expect(bar.getByText('Degraded: 2 of 3, none to spare')).toBeDefined();
    const [, leader, dead] = screen.getAllByRole('row');
    expect(leader?.textContent).toContain('Leader');
    expect(leader?.textContent).toContain('needs mntr');
    expect(dead?.textContent).toContain('Connection refused');
    expect(screen.queryByRole('region', { name: 'Game day' })).toBeNull();
  });

  it('explains an outage with findings and last-known values', async () => {
    const remote = sampleRemote();
    const [leader, dead] = remote.servers;
    if (leader?.state.kind !== 'answered' || dead === undefined) throw new Error('Unexpected sample data');
    const { sinceMs } = remote.health;
    scripted.server.foreign = sampleRemote({
      health: { level: 'noQuorum', working: 1, total: 3, tolerance: null, sinceMs },
      servers: [{ ...dead, lastKnown: { atMs: sinceMs - 90_000, stats: leader.state } }],
      findings: [
        {
          kind: 'noQuorum',
          member: null,
          impact: 'service',
          what: 'Two are down',
          todo: 'Start one',
          page: 'no-quorum',
          sinceMs,
        },
      ],
    });
    await enter('#/overview');
    expect(screen.getByText('No quorum: 1 of 3')).toBeDefined();
    expect(screen.getAllByRole('row')[1]?.textContent).toMatch(/last known: Leader, 90 s ago0x10000000c/);
    expect(screen.getByText('Start one')).toBeDefined();
  });

  it('requires the typed name before allowing writes to production', async () => {
    await enter('#/znodes');
    expect(screen.getByRole('button', { name: 'Create child' }).getAttribute('aria-disabled')).toBe('true');
    fireEvent.keyDown(screen.getByRole('button', { name: /Write protection/ }), { key: 'Enter' });
    await scripted.advance(0);
    fireEvent.click(screen.getByRole('menuitem', { name: /Confirm writes/ }));
    await scripted.advance(0);
    expect(sent('connection.protect')).toEqual([]);
    fireEvent.change(screen.getByLabelText('Type orders to confirm'), { target: { value: 'orders' } });
    fireEvent.click(screen.getByRole('button', { name: 'Confirm writes' }));
    await scripted.advance(0);
    expect(sent('connection.protect')).toMatchObject([{ input: { protection: 'confirm', name: 'orders' } }]);
  });

  it('sends a write only after confirmation', async () => {
    scripted.server.foreign = sampleRemote({ protection: 'confirm' });
    await enter('#/connect/shell');
    const type = async (line: string) => {
      const input = screen.getByLabelText('Command');
      fireEvent.change(input, { target: { value: line } });
      fireEvent.submit(input);
      await scripted.advance(0);
    };
    await type('create /app x');
    const dialog = within(screen.getByRole('dialog', { name: 'Write to orders?' }));
    expect(dialog.getByText('Create /app')).toBeDefined();
    fireEvent.click(dialog.getAllByRole('button', { name: 'Cancel' }).at(-1) as HTMLElement);
    await scripted.advance(0);
    expect(sent('znode.create')).toEqual([]);
    await type('create /app x');
    fireEvent.click(screen.getByRole('checkbox', { name: /five minutes/ }));
    fireEvent.click(screen.getByRole('button', { name: 'Write' }));
    await scripted.advance(0);
    await type('create /app/b x');
    expect(sent('znode.create')).toHaveLength(2);
  });
});

describe('new connection', () => {
  it('defaults to read-only production and reports the test result', async () => {
    scripted.server.responses.set('connection.try', sampleRemote());
    render(scripted.open('#/overview'));
    await scripted.advance(0);
    fireEvent.keyDown(screen.getByRole('button', { name: /Switch ensemble/ }), { key: 'Enter' });
    await scripted.advance(0);
    fireEvent.click(screen.getByRole('menuitem', { name: /Connect to a remote ensemble/ }));
    await scripted.advance(0);
    const form = within(await waitFor(() => screen.getByRole('dialog', { name: 'New connection' })));
    fireEvent.change(form.getByLabelText('Name'), { target: { value: 'orders' } });
    fireEvent.change(form.getByLabelText('Connection string'), { target: { value: 'zk1,zk2/orders' } });
    fireEvent.click(form.getByRole('button', { name: 'Test connection' }));
    await scripted.advance(0);
    expect(sent('connection.try')).toMatchObject([
      {
        input: {
          connection: { servers: 'zk1,zk2/orders', environment: 'production', protection: 'readOnly' },
        },
      },
    ]);
    expect(form.getByText('Connected to zk1:2181.')).toBeDefined();
  });
});

it('reports why the saved connections cannot be listed', async () => {
  scripted.server.rejections.set('connection.list', 'connections.json is damaged');
  render(scripted.open('#/overview'));
  await scripted.advance(0);
  fireEvent.keyDown(screen.getByRole('button', { name: /Switch ensemble/ }), { key: 'Enter' });
  await scripted.advance(0);
  fireEvent.click(screen.getByRole('menuitem', { name: /All clusters/ }));
  await scripted.advance(0);
  await scripted.advance(0);
  expect(screen.getByRole('alert').textContent).toContain('connections.json is damaged');
});
