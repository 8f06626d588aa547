/**
 * The user's console preferences. They travel over HTTP, not the WebSocket: the page needs them before its first
 * render, and a change must still arrive when the page is left.
 */
import { z } from 'zod';
import { displayText } from './display-text.ts';

/** GET returns `consoleSetup`; PATCH takes `storedPreferences`. Both need `Authorization: Bearer TOKEN`. */
export const preferencesPath = '/preferences';

const section = z.record(z.string(), z.unknown()).default({});

/** The server merges each section by key. The console validates the values when it reads them. */
export const storedPreferences = z.object({
  /** By name, such as `theme`. */
  settings: section,
  /** By ensemble. */
  favourites: section,
  /** Recently visited znodes, by ensemble. */
  recent: section,
});
export type StoredPreferences = z.infer<typeof storedPreferences>;

/** The machine that serves the console: how `muster` is invoked there, and its `process.platform`. */
const hostInfo = z.object({ command: z.string(), platform: z.string() });
export type HostInfo = z.infer<typeof hostInfo>;

export const consoleSetup = storedPreferences.extend({
  host: hostInfo,
  /** Unreadable stored files that no console has shown yet. */
  warnings: z.array(displayText).optional(),
});
export type ConsoleSetup = z.infer<typeof consoleSetup>;
