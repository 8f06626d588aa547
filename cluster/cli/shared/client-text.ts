/** Describes the clients of a local ensemble, and their watches that have fired. */

import type { ClientReference, ClientView, FiredWatchView } from '#api/traffic/clients.ts';
import { durationText } from '#base/duration-text.ts';
import { hexId } from '#base/ids.ts';
import { clockTime } from '#base/timestamp.ts';
import type { DisplayText } from '#i18n/message.ts';
import { countText } from './count-text.ts';
import { groupBy } from './group-by.ts';
import { singleLine } from './request-text.ts';
import { shown } from './wording.ts';

const firedWatchesShownMax = 20;

/** Its name, and its process unless the name has that. */
export function clientText({ name, process }: ClientReference): string {
  const text = singleLine(name);
  return process === null || text.endsWith(`(pid ${process.pid})`)
    ? text
    : `${text} (${singleLine(process.program)}, pid ${process.pid})`;
}

/** The name of a session's client, and the session's id unless the name has that. */
export function sessionText({
  name,
  session,
}: {
  readonly name: DisplayText;
  readonly session: string | null;
}): string {
  const text = singleLine(name);
  return session === null || text.includes(hexId(session)) ? text : `${text} (${hexId(session)})`;
}

/** Such as `connected, 12 requests, 3 errors, 1 watch`. */
export function clientFacts({ state, requests, failures, watches, ephemerals, ended }: ClientView): string {
  return [
    state,
    countText(requests, 'request'),
    ...(failures > 0 ? [countText(failures, 'error')] : []),
    ...(watches > 0 ? [countText(watches, 'watch', 'watches')] : []),
    ...(ephemerals > 0 ? [countText(ephemerals, 'ephemeral znode')] : []),
    ...(ended === null
      ? []
      : [
          `${countText(ended.count, 'ended session')} (${ended.count > 1 ? 'mean ' : ''}lifetime ${shown(durationText(ended.lifetimeMs))})`,
        ]),
  ].join(', ');
}

/** One line for each path, and below it one for each client. */
export function firedWatchLines(watches: readonly FiredWatchView[]): readonly string[] {
  const listed = watches.slice(0, firedWatchesShownMax);
  const byPath = groupBy(listed, ({ path, kind }) => `${singleLine(path)} (${kind})`);
  return [
    ...[...byPath].flatMap(([path, onPath]) => [
      path,
      ...onPath.map(
        ({ client, firedAtMs, text }) =>
          `  ${singleLine(client.name)}: fired at ${clockTime(firedAtMs)}, ${shown(text)}`,
      ),
    ]),
    ...(watches.length > listed.length ? [`and ${watches.length - listed.length} more`] : []),
  ];
}
