/** The routes of all screens and their pages. */
import { type Screen, settingsSectionNames } from '#renderer/store/route.ts';

/** A `Record`, so that a new screen is a type error until it is listed. */
const pagesByScreen: Readonly<Record<Screen, readonly string[]>> = {
  clusters: [''],
  overview: [''],
  znodes: ['', '/zookeeper'],
  log: [''],
  logs: [''],
  clients: ['', '/requests', '/requests?by=client-path-operation-result', '/watches'],
  metrics: [''],
  faults: ['', '/links', '/schedule', '/history'],
  drills: ['', '/catalogue', '/D01', '/history', '/campaigns', '/files'],
  lab: [''],
  diagnose: [''],
  recovery: ['', '/members', '/force'],
  backups: [''],
  connect: ['', '/shell', '/words'],
  settings: ['', ...settingsSectionNames.map((section) => `/${section}`)],
};
export const allHashes = Object.entries(pagesByScreen).flatMap(([screen, pages]) =>
  pages.map((rest) => `#/${screen}${rest}`),
);
