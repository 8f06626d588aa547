import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { sampleMember } from '#renderer/store/testing/samples.ts';
import { sampleRun } from '../testing/sample-run.ts';
import { ScriptedConsole } from '../testing/scripted-console.tsx';

let scripted: ScriptedConsole;

beforeEach(() => {
  scripted = new ScriptedConsole();
});

afterEach(() => {
  cleanup();
  scripted.close();
});

it('offers the incident only in a guided ZooKeeper drill, and names its servers', async () => {
  const members = [1, 2, 3].map((id) =>
    sampleMember(id, { logFile: `/run/members/${id}/log/zookeeper.log` }),
  );
  const offerWith = async (ensemble: Partial<EnsembleView>) => {
    await scripted.updateServer((server) => server.publish({ members, ...ensemble }));
    await scripted.advance(0);
    return screen.queryByRole('button', { name: 'Diagnose this outage' });
  };
  scripted.server.purpose = 'drill';
  scripted.server.drill = sampleRun({ alert: 'A server is down.' });
  render(scripted.open('#/overview'));
  await scripted.advance(0);
  expect(await offerWith({ engine: 'zookeeper' })).not.toBeNull();
  screen.getByText(/marks this run as assisted/);
  fireEvent.click(screen.getByRole('button', { name: 'Diagnose this outage' }));
  await scripted.advance(0);
  expect(scripted.server.commands.find(({ name }) => name === 'incident.collect')?.input).toMatchObject({
    sources: [1, 2, 3].map((id) => `local:///run/members/${id}/conf/zoo.cfg`),
  });
  expect(await offerWith({ engine: 'raft' })).toBeNull();
  expect(await offerWith({ engine: 'zookeeper', unassisted: true })).toBeNull();
});
