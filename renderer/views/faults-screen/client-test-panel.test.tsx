import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { ClientTest } from '#api/faults/application-tests.ts';
import { ScriptedConsole } from '../testing/scripted-console.tsx';

const control = {
  name: 'control',
  fault: 'No fault',
  status: 'passed',
  durationMs: 1,
  summary: 'Observed: 1 watch.',
  findings: [],
} as const;
const expire = { name: 'expire', fault: 'The session expires' };
const running: ClientTest = {
  client: 'worker-1',
  rounds: [control],
  pending: [expire],
  isRunning: true,
  waitingFor: 'Waiting for the recovery.',
};
const finding = {
  kind: 'watcher',
  text: '1 watch is missing.',
  advice: 'Set it again.',
  paths: ['/a'],
} as const;

it('tests a client, and offers no single fault until the test has ended', async () => {
  const scripted = new ScriptedConsole();
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => {
    vi.useRealTimers();
    cleanup();
    scripted.close();
  });
  const { responses, commands } = scripted.server;
  const click = async (role: string, name: string | RegExp) => {
    fireEvent.click(screen.getByRole(role, { name }));
    await scripted.advance(0);
  };
  const rows = () =>
    [...screen.getByRole('region', { name: 'Test this client' }).querySelectorAll('li')].map(
      (row) => row.textContent,
    );
  responses.set('fault.list', []).set('clientTest.read', null).set('clientTest.start', null);
  render(scripted.open('#/faults'));
  await scripted.advance(0);
  await click('radio', /Fault of one client/);
  fireEvent.change(screen.getByLabelText(/^Session id/), { target: { value: '/services/' } });
  responses.set('clientTest.read', running);
  await click('button', 'Test this client');
  expect(commands.find(({ name }) => name === 'clientTest.start')?.input).toEqual({ target: '/services/' });
  expect(rows()).toEqual([
    'No faultPassedObserved: 1 watch.',
    'The session expiresRunningWaiting for the recovery.',
  ]);
  expect(screen.queryByRole('form', { name: 'Fault of one client' })).toBeNull();

  const failed = { ...control, ...expire, status: 'failed', findings: [finding] };
  responses.set('clientTest.read', { ...running, rounds: [control, failed], pending: [], isRunning: false });
  await scripted.updateServer(() => void vi.advanceTimersByTime(1_000));
  expect(rows()).toContain('The session expiresFailed1 watch is missing.Set it again.');
  expect(screen.getByText('Test of worker-1: 1 of 2 rounds passed')).toBeTruthy();
  expect(screen.getByRole('form', { name: 'Fault of one client' })).toBeTruthy();
});
