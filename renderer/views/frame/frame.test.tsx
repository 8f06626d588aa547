// @module-tag slow-file
import { cleanup, fireEvent, render, screen, within } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { sampleSeconds } from '#api/testing/sample-seconds.ts';
import { idleWorkload } from '#renderer/store/testing/samples.ts';
import { ScriptedConsole } from '../testing/scripted-console.tsx';
import '../clusters-screen/connections/connections-dialog.tsx';
import '../incidents-screen/incidents-screen.tsx';

let scripted: ScriptedConsole;

beforeEach(() => {
  scripted = new ScriptedConsole();
});

afterEach(() => {
  cleanup();
  scripted.close();
});

async function open(hash: string): Promise<void> {
  render(scripted.open(hash));
  await scripted.advance(0);
}

async function press(...keys: readonly string[]): Promise<void> {
  for (const key of keys) fireEvent.keyDown(document.body, { key });
  await scripted.advance(0);
}

function timeline(): string {
  if (screen.queryByLabelText('Hide the events') !== null) return 'open';
  return screen.queryByLabelText('Show the events') === null ? 'hidden' : 'collapsed';
}

it.each(['ensemble', 'drill', 'rehearsal', 'foreign'] as const)(
  'gives the navigation of %s the same shared entries',
  async (purpose) => {
    scripted.server.purpose = purpose;
    await open('#/faults');
    const entries = within(screen.getByRole('list', { name: 'Muster' })).getAllByRole('listitem');
    expect(entries.map((entry) => entry.textContent)).toEqual(['Drills', 'Clusters', 'Incidents']);
    expect(screen.queryByRole('link', { name: 'Faults' }) !== null).toBe(purpose === 'ensemble');
  },
);

it('opens Clusters at the released route of the connections', async () => {
  await open('#/connections');
  await scripted.advance(0);
  expect(screen.queryByRole('heading', { name: 'Clusters' })).not.toBeNull();
});

it('links to the first drill from the first screen', async () => {
  await open('#/overview');
  await scripted.advance(0);
  expect(screen.getByRole('link', { name: 'Take the first drill' }).getAttribute('href')).toBe(
    '#/drills/D01',
  );
});

it('withholds the Diagnose screen in an unassisted drill', async () => {
  scripted.server.purpose = 'drill';
  scripted.server.publish({ unassisted: true });
  await open('#/diagnose');
  screen.getByText('Diagnose is not available in an unassisted drill.');
  expect(screen.queryByRole('link', { name: 'Incidents' })).toBeNull();
});

describe('the list of events', () => {
  it('depends on the screen, and its shortcut opens it on any of them', async () => {
    await open('#/overview');
    const seen = [timeline()];
    for (const keys of [['g', 'l'], ['g', 's'], ['t'], ['g', 'l'], ['g', 's'], ['t']]) {
      await press(...keys);
      seen.push(timeline());
    }
    expect(seen).toEqual(['hidden', 'collapsed', 'hidden', 'open', 'collapsed', 'open', 'hidden']);
  });

  it("starts hidden on a drill's Overview, which has it as a tab", async () => {
    scripted.server.purpose = 'drill';
    await open('#/overview');
    expect(timeline()).toBe('hidden');
    screen.getByRole('tab', { name: 'Events' });
    await press('t');
    expect(timeline()).toBe('open');
  });
});

it("hides the ensemble's health and events in a debrief until they are requested", async () => {
  await open('#/drills/runs/D01-abc');
  screen.getByText('Finished drill');
  expect([screen.queryByText(/^Healthy: 3 of 3, can/), timeline()]).toEqual([null, 'hidden']);
  await press('h');
  screen.getByRole('button', { name: /Healthy: 3 of 3/ });
});

it.each([
  ['running', '..xxx', true],
  ['running', 'xxx.....', false],
  ['off', '..xxx', false],
] as const)(
  'warns of failing clients on a healthy ensemble (%s, %s: %s)',
  async (state, pattern, isFailing) => {
    scripted.server.workload = { ...idleWorkload, state, seconds: sampleSeconds(pattern) };
    await open('#/settings');
    const { classList } = screen.getByRole('button', {
      name: isFailing ? /^Clients failing: 3 of 3/ : /^Healthy/,
    });
    expect(classList.contains('text-ok')).toBe(!isFailing);
  },
);
