import { expect, it, onTestFinished } from 'vitest';
import { initialPreferences } from '#renderer/store/preferences.ts';
import { initialState } from '#renderer/store/state.ts';
import { createStore } from '#renderer/store/store.ts';
import { persistDrafts } from './draft-storage.ts';
import { ManualBrowserContext } from './testing/manual-browser-context.ts';
import { ScriptedServer } from './testing/scripted-server.ts';

it.each([
  { key: 'muster.drafts', text: '[{"value":1}]', restored: [] },
  { key: 'muster.drillDrafts', text: '[["a.yaml","id', restored: [] },
  { key: 'muster.drillDrafts', text: '[["a.yaml","id: a"],1]', restored: [['a.yaml', { text: 'id: a' }]] },
])('reports and keeps the unreadable drafts $text', ({ key, text, restored }) => {
  sessionStorage.setItem(key, text);
  const store = createStore(initialState(initialPreferences('en', 'light'), 0));
  const warnings: string[] = [];
  const context = new ManualBrowserContext(new ScriptedServer());
  onTestFinished(persistDrafts(store, context, (warning) => warnings.push(String(warning))));
  dispatchEvent(new Event('beforeunload'));
  expect([...store.getState().fileDrafts]).toEqual(restored);
  expect(warnings).toEqual([expect.stringContaining(`${key}.invalid`)]);
  expect(sessionStorage.getItem(`${key}.invalid`)).toBe(text);
});
