// @module-tag slow-file
import { cleanup, fireEvent, render, screen, within } from '@testing-library/react';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { sampleRun } from '../../testing/sample-run.ts';
import { ScriptedConsole } from '../../testing/scripted-console.tsx';

let scripted: ScriptedConsole;

beforeEach(() => {
  scripted = new ScriptedConsole();
});
afterEach(() => {
  cleanup();
  scripted.close();
});

/** Opens the runbook from the panel of an unassisted drill. */
async function openRunbook(name: string) {
  scripted.server.purpose = 'drill';
  scripted.server.drill = sampleRun({ unassisted: true });
  render(scripted.open('#/overview'));
  await scripted.advance(0);
  const menu = await screen.findByRole('button', { name: /^(?:Evidence|证据)$/ }, { timeout: 30_000 });
  fireEvent.keyDown(menu, { key: 'Enter' });
  fireEvent.click(screen.getByRole('menuitem', { name }));
  const panel = within(await screen.findByRole('complementary', { name }, { timeout: 30_000 }));
  await panel.findAllByRole('list', {}, { timeout: 30_000 });
  return panel;
}

it('opens the best match with Enter, follows a link and returns to the results', async () => {
  const panel = await openRunbook('Runbook');
  const title = () => panel.getByRole('heading', { level: 3 }).textContent;
  expect(panel.getByRole('list', { name: 'Clients' }).textContent).toBe('OverloadMass session expiry');
  const search = panel.getByRole('searchbox');
  expect(document.activeElement).toBe(search);

  fireEvent.change(search, { target: { value: 'giraffe' } });
  expect(panel.getByRole('status').textContent).toMatch(/^No page matches/);
  fireEvent.change(search, { target: { value: 'client must try another server' } });
  fireEvent.keyDown(search, { key: 'Enter' });
  expect(title()).toBe('ZooKeeper: clients have seen a newer zxid');

  fireEvent.click(panel.getByRole('button', { name: 'ZooKeeper: epochs and zxids' }));
  expect(title()).toBe('ZooKeeper: epochs and zxids');
  panel.getByText(/\+-- counter: 7/);

  fireEvent.click(panel.getByRole('button', { name: 'Previous page' }));
  fireEvent.click(panel.getByRole('button', { name: 'Previous page' }));
  expect(panel.getByRole('status').textContent).toBe('4 pages match');
});

it('searches the Chinese text in Chinese', { tags: ['exhaustive'] }, async () => {
  scripted.preferences.stored.settings['language'] = 'zh';
  const panel = await openRunbook('运维手册');
  fireEvent.change(panel.getByRole('searchbox'), { target: { value: '证书' } });
  expect(panel.getByRole('list').textContent).toMatch(/^ZooKeeper：TLS 握手失败.*证书已过期/);
});

it('gives its place back to the drill panel when that is toggled', async () => {
  await openRunbook('Runbook');
  fireEvent.click(screen.getByRole('button', { name: /^Drill D01: Running/ }));
  await scripted.advance(0);
  expect(screen.queryByRole('complementary', { name: 'Runbook' })).toBeNull();
  screen.getByRole('complementary', { name: 'Drill D01' });
});
