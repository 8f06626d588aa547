// @module-tag slow-file
import { cleanup, render } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import type { DrillRunView } from '#api/drills/drills.ts';
import { sampleRun } from '../testing/sample-run.ts';
import { ScriptedConsole } from '../testing/scripted-console.tsx';
import './desktop-integration.tsx';

afterEach(() => {
  Reflect.deleteProperty(window, 'musterDesktop');
  sessionStorage.clear();
});

/** Loads and unloads the console that started the drill. */
async function visit(run: Partial<DrillRunView>): Promise<void> {
  const scripted = new ScriptedConsole();
  scripted.server.drill = sampleRun({ console: 'http://127.0.0.1:1/', ...run });
  render(scripted.open('#/settings'));
  await scripted.advance(0);
  cleanup();
  scripted.close();
}

it('notifies once of each drill that ended while the window showed its console', async () => {
  const notify = vi.fn();
  Object.assign(window, {
    musterDesktop: { notify, setPageState: async () => ({ ok: true }), onMenuCommand: () => vi.fn() },
  });
  const passed = { phase: 'finished', outcome: { result: 'passed', isUnsafe: false, total: 90 } } as const;
  await visit({});
  await visit(passed);
  await visit(passed);
  await visit({
    run: 'D01-def',
    phase: 'finished',
    outcome: { result: 'aborted', isUnsafe: false, total: 0 },
  });
  expect(notify.mock.calls).toEqual([
    [{ title: 'Drill D01 ended', body: 'passed, score 90 of 100' }],
    [{ title: 'Drill D01 ended', body: 'aborted' }],
  ]);
});
