import { act, cleanup, fireEvent, render, screen } from '@testing-library/react';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { RunEnding } from '#api/outage/incidents.ts';
import { sampleIncident } from '#renderer/store/testing/sample-incident.ts';
import { noon, sampleRemote } from '#renderer/store/testing/samples.ts';
import { ScriptedConsole } from '../../testing/scripted-console.tsx';
import './remote-overview.tsx';

const servers = [1, 2, 3].map((id) => ({
  name: `zk-${id}`,
  id,
  mode: 'follower',
  safe: 'yes',
  obstacles: [],
  pendingChanges: [],
}));

const restartWith = (ending: RunEnding | null) => ({
  check: { checkedAtMs: noon, isSafe: true, servers, risks: [] },
  incident: sampleIncident({ ending }),
});

it('includes the servers that need an undo in the next restart, until the operator leaves them out', async () => {
  const scripted = new ScriptedConsole();
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => {
    cleanup();
    vi.useRealTimers();
    scripted.close();
  });
  const { server } = scripted;
  server.purpose = 'foreign';
  server.foreign = sampleRemote();
  server.responses
    .set('connection.list', [
      { ...server.foreign.connection, hosts: ['ssh://zk-1'], address: '', isAsked: false },
    ])
    .set('incident.readRestart', restartWith(null));
  render(scripted.open('#/overview'));
  for (let round = 0; round < 3; round += 1) await scripted.advance(0);
  const boxOf = (id: number) => screen.getByRole('checkbox', { name: RegExp(`zk-${id}$`) });
  const chosen = () => [1, 2, 3].map((id) => boxOf(id).getAttribute('aria-checked') === 'true');
  const poll = async () => {
    act(() => void vi.advanceTimersByTime(2_000));
    await scripted.advance(0);
  };
  for (const id of [1, 3]) fireEvent.click(boxOf(id));
  expect(chosen()).toEqual([false, true, false]);

  server.responses.set(
    'incident.readRestart',
    restartWith({ outcome: 'failed', texts: [], undoOn: ['zk-1', 'zk-2'] }),
  );
  await poll();
  expect(chosen()).toEqual([true, true, false]);
  fireEvent.click(boxOf(1));
  await poll();
  expect(chosen()).toEqual([false, true, false]);
});
