import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { expect, it, onTestFinished } from 'vitest';
import { sampleIncident } from '#renderer/store/testing/sample-incident.ts';
import { ScriptedConsole } from '../testing/scripted-console.tsx';
import './incidents-screen.tsx';

const incident = sampleIncident({
  latest: 'files',
  servers: [1, 2, 3].map((id) => ({
    id,
    label: `zk-${id}`,
    state: 'stopped',
    lastState: 'stopped',
    folders: [],
    hasData: id > 1,
  })),
  plan: {
    kind: 'blocked',
    confirm: 'disk-1',
    isOptional: false,
    summary: [],
    method: '',
    phases: [],
    loss: ['The disk of zk-1 is foreign.'],
    needsHistory: false,
    needsDeployment: false,
    foreignDisk: { without: [1] },
  },
});

it('first offers to leave a foreign disk out, and confirms nothing with that', async () => {
  const scripted = new ScriptedConsole();
  onTestFinished(() => {
    cleanup();
    scripted.close();
  });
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
