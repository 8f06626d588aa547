import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { expect, it, onTestFinished } from 'vitest';
import { incidentProgress } from '#api/outage/incidents.ts';
import { noon } from '#renderer/store/testing/samples.ts';
import { ScriptedConsole } from '../testing/scripted-console.tsx';
import './incidents-screen.tsx';

const progress = incidentProgress.parse({
  latest: 'files',
  servers: [1, 2, 3].map((id) => ({ id, label: `zk-${id}`, state: 'stopped', hasData: id > 1 })),
  plan: {
    ...{ kind: 'blocked', confirm: 'disk-1', isOptional: false, summary: [], method: '', phases: [] },
    ...{ loss: ['The disk of zk-1 is foreign.'], needsHistory: false, needsDeployment: false },
    foreignDisk: { without: [1] },
  },
});

it('first offers to leave a foreign disk out, and confirms nothing with that', async () => {
  const scripted = new ScriptedConsole();
  onTestFinished(() => {
    cleanup();
    scripted.close();
  });
  const incident = {
    ...{ id: 'a', title: 'Foreign disk', connection: null, createdAtMs: noon, state: 'open', folder: '/a' },
    ...{ origin: 'own', sources: [], sudo: false, protectedName: null, choices: {}, values: {} },
    ...{ run: 'none', progress, rehearsal: null },
  };
  scripted.server.responses.set('incident.read', incident).set('incident.decide', incident);
  render(scripted.open('#/diagnose/a/plan'));
  for (let round = 0; round < 3; round += 1) await scripted.advance(0);
  expect(screen.queryByText('Accept the loss')).toBeNull();
  fireEvent.click(screen.getByRole('button', { name: 'Leave out zk-1' }));
  await scripted.advance(0);
  expect(scripted.server.commands).toContainEqual(
    expect.objectContaining({
      name: 'incident.decide',
      input: expect.objectContaining({ choices: { without: [1] }, confirm: null }),
    }),
  );
});
