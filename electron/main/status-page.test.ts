import { EventEmitter } from 'node:events';
import type { BrowserWindow } from 'electron';
import { expect, it } from 'vitest';
import { showStatusPage } from './status-page.ts';

/** A window whose navigation emits the event and then fails. */
function failingWindow(event: string): BrowserWindow {
  const events = new EventEmitter();
  const loadURL = async () => {
    events.emit(event);
    throw new Error('ERR_FAILED');
  };
  return {
    isDestroyed: () => false,
    webContents: Object.assign(events, { loadURL }),
  } as unknown as BrowserWindow;
}

it('returns false if unsaved edits keep the console open', async () => {
  expect(await showStatusPage(failingWindow('will-prevent-unload'), 'Switching')).toBe(false);
});

it('rejects if the navigation fails for another reason', async () => {
  await expect(showStatusPage(failingWindow('did-fail-load'), 'Switching')).rejects.toThrow('ERR_FAILED');
});
