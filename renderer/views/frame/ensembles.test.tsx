// @module-tag slow-file
import { cleanup, fireEvent, render, screen, within } from '@testing-library/react';
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { RunningInstance } from '#api/ensemble/instances.ts';
import { closeCodes } from '#api/protocol.ts';
import { noon, sampleEnsemble } from '#renderer/store/testing/samples.ts';
import { ScriptedConsole } from '../testing/scripted-console.tsx';

const own: RunningInstance = {
  address: 'http://127.0.0.1:1/#token=a',
  name: 'muster',
  dataFolder: '/home/ann/muster/data',
  startedAtMs: noon,
  drill: null,
  isAsked: true,
  health: sampleEnsemble().health,
};
const drill: RunningInstance = {
  ...own,
  address: 'http://127.0.0.1:2/#token=b',
  name: 'D05',
  dataFolder: '/home/ann/muster/runs/D05-x1y2z3',
  drill: 'D05-x1y2z3',
  isAsked: false,
  health: null,
};

let scripted: ScriptedConsole;

beforeEach(async () => {
  scripted = new ScriptedConsole();
  scripted.server.responses.set('instance.list', [own, drill]);
  render(scripted.open('#/znodes/app'));
  await scripted.advance(0);
});

afterEach(() => {
  cleanup();
  scripted.close();
});

it('lists local instances in the ensemble menu', async () => {
  fireEvent.keyDown(screen.getByRole('button', { name: /Switch ensemble/ }), { key: 'Enter' });
  await scripted.advance(0);
  const lines = within(screen.getByRole('menu')).getAllByRole('menuitem');
  expect(lines.map((line) => line.textContent)).toEqual([
    expect.stringContaining('muster'),
    expect.stringContaining('Drill D05not responding'),
    'Connect to a remote ensemble…',
    'All clusters',
  ]);
  expect(within(screen.getByRole('menu')).getByLabelText('current')).toBeDefined();
});

it('shows a drill that was started from the CLI', () => {
  expect(screen.getByRole('button', { name: 'Drill D05 running' })).toBeDefined();
});

it('offers other instances when the current one stops', async () => {
  await scripted.updateServer((server) => server.disconnectAll(closeCodes.closing));
  const banner = screen.getByRole('alert');
  expect(banner.textContent).toContain('The instance has stopped.');
  expect(within(banner).getByRole('button', { name: 'Go to Drill D05' })).toBeDefined();
});
