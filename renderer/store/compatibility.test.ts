/** The console links and preferences of the released versions still work. */

import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { lessonNames } from '#drills/course/lessons.ts';
import { withClientsShortcut } from '#migrations/home.ts';
import { isAnnounced } from '#verify/e2e/testing/announced-changes.ts';
import { readList, unpackHome } from '#verify/e2e/testing/released-home.ts';
import { parsePlaces } from './places.ts';
import { parsePreferences } from './preferences.ts';
import { parseRoute, routeHash } from './route.ts';

describe.each(['5648160c', '1cc8c8a0', '995096af', '55281a1b', '943dcd8e'] as const)(
  'version %s',
  (release) => {
    const home = mkdtempSync(join(tmpdir(), 'muster-home-'));
    beforeAll(() => unpackHome(release, home));
    afterAll(() => rmSync(home, { recursive: true }));

    it('keeps every route with its parameters', () => {
      const released = readList(home, 'console-routes.txt');
      const isKept = (hash: string) => routeHash(parseRoute(hash)) === hash;
      expect(released.filter((hash) => !isAnnounced(hash, isKept))).toEqual([]);
    });

    it('reads every setting, shortcut, favourite and recent znode', () => {
      const { settings, favourites, recent } = JSON.parse(
        readFileSync(join(home, 'preferences.json'), 'utf8'),
      );
      // These settings have no effect.
      const { drillOpen: _drill, timelineOpen: _timeline, tourSeen: _tour, ...effective } = settings;
      const shortcuts = Object.fromEntries(
        Object.entries(effective.shortcuts).map(([name, keys]) => [
          name.replace(/sessions$/, 'clients'),
          keys,
        ]),
      );
      expect(parsePreferences(withClientsShortcut(settings) as typeof settings)).toMatchObject({
        ...effective,
        shortcuts,
      });
      expect(parsePlaces({ favourites: favourites.drills, recent: recent.drills })).toEqual({
        favourites: [{ path: '/config', name: 'Configuration' }],
        recent: ['/config/locked'],
      });
    });
  },
);

it('recognizes every lesson that was finished in version f26603d9', () => {
  const home = mkdtempSync(join(tmpdir(), 'muster-home-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  unpackHome('f26603d9', home);
  const { settings } = JSON.parse(readFileSync(join(home, 'preferences.json'), 'utf8'));
  const { finishedLessons = [] } = parsePreferences(settings);
  expect(finishedLessons).toHaveLength(16);
  expect(lessonNames).toEqual(expect.arrayContaining([...finishedLessons]));
});
