/** The HTTP endpoint for preferences. All consoles of one home serve the same file. */

import type { IncomingMessage, RequestListener } from 'node:http';
import { text } from 'node:stream/consumers';
import {
  type ConsoleSetup,
  preferencesPath,
  type StoredPreferences,
  storedPreferences,
} from '#api/preferences.ts';
import { describeProblem } from '#api/validation.ts';
import { parseJson } from '#base/json.ts';
import { takeFileWarnings } from '#control/supervisor/file-warnings.ts';
import { attachMessageKeys } from '#i18n/envelope.ts';
import { preferencesKind } from '#migrations/home.ts';
import { isAuthorized } from '../guard.ts';
import { musterCommand } from '../invocation.ts';
import { JsonFile } from './json-file.ts';

const requestBytesMax = 256 * 1024;
const sectionKeysMax = 500;

interface EndpointOptions {
  readonly preferencesFile: string;
  readonly token: string;
  readonly port: () => number;
}

type Reply = readonly [status: number, body: string];

/** Answers requests for preferences and passes all others to `next`. */
export function servePreferences(options: EndpointOptions, next: RequestListener): RequestListener {
  const file = new JsonFile(options.preferencesFile, { ...preferencesKind, schema: storedPreferences });
  const host = { command: musterCommand(), platform: process.platform };

  async function handle(request: IncomingMessage): Promise<Reply> {
    if (!isAuthorized(request, options)) return [403, 'Invalid token.'];
    if (request.method === 'GET') {
      const setup: ConsoleSetup = { ...file.read(), host, warnings: takeFileWarnings() };
      return [200, JSON.stringify(attachMessageKeys(setup))];
    }
    if (request.method !== 'PATCH') return [405, 'Use GET or PATCH.'];
    if (!(Number(request.headers['content-length']) <= requestBytesMax))
      return [413, `Content-Length must be at most ${requestBytesMax} bytes.`];
    const { data: patch, error } = storedPreferences.safeParse(parseJson(await text(request)));
    if (error !== undefined) return [400, `Invalid preferences: ${describeProblem(error)}.`];
    file.update((stored) => ({
      settings: merge(stored.settings, patch.settings),
      favourites: merge(stored.favourites, patch.favourites),
      recent: merge(stored.recent, patch.recent),
    }));
    return [204, ''];
  }

  return (request, response) => {
    if (request.url !== preferencesPath) return next(request, response);
    void handle(request)
      .catch((failure: unknown): Reply => [500, failure instanceof Error ? failure.message : String(failure)])
      .then(([status, body]) => {
        const type = status === 200 ? 'application/json' : 'text/plain';
        response.writeHead(status, { 'Content-Type': `${type}; charset=utf-8`, 'Cache-Control': 'no-store' });
        response.end(body);
      });
  };
}

type Section = StoredPreferences['settings'];

/** Beyond the limit, the keys that were changed longest ago are dropped. */
function merge(stored: Section, patch: Section): Section {
  const unchanged = Object.entries(stored).filter(([key]) => !Object.hasOwn(patch, key));
  return Object.fromEntries([...unchanged, ...Object.entries(patch)].slice(-sectionKeysMax));
}
