/** Formats the check before a restart. */
import type { CheckedServer, RestartCheck } from '../../api/outage/restart-check.ts';
import { escapeControls } from '../../base/command-text.ts';

function verdictLine({ name, id, mode, safe, obstacles, basis }: CheckedServer): string {
  const details = [id !== null && `server ${id}`, mode].filter(Boolean).join(', ');
  return [
    `  ${escapeControls(name)}${details && ` (${details})`}: ${safe}.`,
    ...obstacles.map(({ what }) => what),
    ...(basis === undefined ? [] : [basis]),
  ].join(' ');
}

export function restartCheckText({ servers, risks }: Pick<RestartCheck, 'servers' | 'risks'>): string {
  const sections = {
    'Safe to restart, one at a time?': servers.map(verdictLine),
    'A restart would apply:': servers.flatMap(({ name, pendingChanges }) =>
      pendingChanges.length === 0 ? [] : `  ${name}: ${pendingChanges.join(' ')}`,
    ),
    'Risks, most urgent first:': risks.map(
      ({ member, what }) => `  * ${member === null ? '' : `Server ${member}: `}${what}`,
    ),
  };
  return Object.entries(sections)
    .flatMap(([title, lines]) => (lines.length === 0 ? [] : [title, ...lines].join('\n')))
    .join('\n\n');
}
