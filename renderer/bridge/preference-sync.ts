/** Keeps the store's preferences and favourites in step with Muster's home. Only changed keys are written. */

import type { ConsoleSetup, StoredPreferences } from '#api/preferences.ts';
import type { Stop } from '#base/scope.ts';
import type { DisplayText } from '#i18n/message.ts';
import { placesInBrowser, settingsInBrowser } from '#migrations/browser-storage.ts';
import { parsePlaces } from '#renderer/store/places.ts';
import { parsePreferences } from '#renderer/store/preferences.ts';
import type { AppState } from '#renderer/store/state.ts';
import type { Store } from '#renderer/store/store.ts';
import type { PreferenceClient } from './preference-client.ts';

const sections = ['settings', 'favourites', 'recent'] as const;
const empty = (): StoredPreferences => ({ settings: {}, favourites: {}, recent: {} });

export interface PreferenceSource {
  readonly client: PreferenceClient;
  /** Read before the first render; null if that failed. */
  readonly initial: Omit<ConsoleSetup, 'host'> | null;
}

interface PreferenceListener {
  /** A request failed. */
  onError(problem: string): void;
  /** The server continues without a stored file. */
  onWarning(text: DisplayText): void;
}

export class PreferenceSync {
  readonly #store: Store;
  readonly #client: PreferenceClient;
  readonly #listener: PreferenceListener;
  /** Null until a read succeeds. Until then favourites are not written, which would replace the stored ones. */
  #stored: PreferenceSource['initial'];
  #pending: StoredPreferences | null = null;
  #isWriting = false;
  #changes = 0;
  #lastProblem: string | null = null;
  #ensemble: string | null = null;
  #places: AppState['places'] | null = null;

  constructor(store: Store, source: PreferenceSource, listener: PreferenceListener) {
    this.#store = store;
    this.#client = source.client;
    this.#stored = source.initial;
    this.#listener = listener;
  }

  start(): Stop {
    if (this.#stored !== null) {
      const { settings, warnings = [] } = this.#stored;
      for (const text of warnings) this.#listener.onWarning(text);
      const imported = Object.entries(settingsInBrowser(readItem)).filter(([name]) => !(name in settings));
      if (imported.length > 0) this.save({ settings: Object.fromEntries(imported) });
      this.#store.dispatch({ kind: 'preference.changed', change: parsePreferences(settings) });
    }
    const listeners = new AbortController();
    addEventListener('focus', () => void this.#refresh(), { signal: listeners.signal });
    addEventListener('pagehide', () => void this.#flush(), { signal: listeners.signal });
    const unsubscribe = this.#store.subscribe(() => this.#syncPlaces());
    return () => {
      listeners.abort();
      unsubscribe();
    };
  }

  save(patch: Partial<StoredPreferences>): void {
    this.#changes += 1;
    this.#pending = assign(this.#pending ?? empty(), patch);
    if (this.#stored !== null) assign(this.#stored, patch);
    // One request at a time keeps the changes in order.
    if (!this.#isWriting) void this.#flush();
  }

  async #flush(): Promise<void> {
    const patch = this.#pending;
    if (patch === null) return;
    this.#pending = null;
    this.#isWriting = true;
    const written = await this.#client.write(patch);
    this.#isWriting = false;
    this.#report(written.ok ? null : written.error);
    if (written.ok) return this.#flush();
    // Retried with the next change.
    this.#pending = assign(patch, this.#pending ?? {});
  }

  /** Picks up what other consoles changed. */
  async #refresh(): Promise<void> {
    if (this.#isWriting || this.#store.getState().connection.kind !== 'connected') return;
    const changes = this.#changes;
    const read = await this.#client.read();
    if (!read.ok) return this.#report(read.error);
    for (const text of read.value.warnings ?? []) this.#listener.onWarning(text);
    if (changes !== this.#changes) return;
    this.#stored = assign(read.value, this.#pending ?? {});
    this.#ensemble = null;
    // Unlocking one console must not unlock another that is already open.
    const { readOnly: _, ...change } = parsePreferences(this.#stored.settings);
    this.#store.dispatch({ kind: 'preference.changed', change });
  }

  #syncPlaces(): void {
    const { run, places } = this.#store.getState();
    if (run.facts === null) return;
    // Each drill run has a new data folder, so drills share one entry.
    const key = run.facts.purpose === 'drill' ? 'drills' : run.facts.dataFolder;
    if (key !== this.#ensemble) return this.#loadPlaces(key);
    const before = this.#places;
    if (before === null) return;
    this.#places = places;
    for (const name of ['favourites', 'recent'] as const)
      if (places[name] !== before[name]) this.save({ [name]: { [key]: places[name] } });
  }

  #loadPlaces(key: string): void {
    this.#ensemble = key;
    if (this.#stored === null) return void this.#refresh();
    const inBrowser = placesInBrowser(readItem, key);
    for (const name of ['favourites', 'recent'] as const)
      if (name in inBrowser && !(key in this.#stored[name]))
        this.save({ [name]: { [key]: inBrowser[name] } });
    this.#places = parsePlaces({
      favourites: this.#stored.favourites[key],
      recent: this.#stored.recent[key],
    });
    this.#store.dispatch({ kind: 'places.changed', places: this.#places });
  }

  #report(problem: string | null): void {
    if (problem !== null && problem !== this.#lastProblem) this.#listener.onError(problem);
    this.#lastProblem = problem;
  }
}

function assign(target: StoredPreferences, patch: Partial<StoredPreferences>): StoredPreferences {
  for (const name of sections) Object.assign(target[name], patch[name]);
  return target;
}

/** The browser's values are imported where the home has none. */
function readItem(key: string): string | null {
  try {
    return localStorage.getItem(key);
  } catch {
    // Storage is disabled, so there is nothing to import.
    return null;
  }
}
