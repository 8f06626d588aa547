/** Recognizes new evidence that is too incomplete to replace the conclusions from the earlier evidence. */
import type { IncidentProgress } from '#api/outage/incidents.ts';
import { escapeControls } from '#base/command-text.ts';
import { type DisplayText, joinText } from '#i18n/message.ts';
import { incidentMessages as messages } from '#i18n/messages/incident.en.ts';
import type { Examination } from '../diagnosis/analysis/analyze.ts';
import type { Participant } from '../diagnosis/servers/ensemble.ts';
import { dataOf, statusOf } from '../diagnosis/servers/queries.ts';

const filesNamedMax = 5;

/** The last entry of an archive says whether the process runs, so an archive without that value was cut off. */
function saysSomething(server: Participant): boolean {
  const { manifest, streams } = server;
  if (manifest !== undefined && !('process' in manifest.values)) return false;
  return streams.length > 0 || statusOf(server) !== undefined || dataOf(server) !== null;
}

/**
 * Returns what is missing, or null if the evidence counts. It need not cover every server, because a host can be gone.
 * But a plan must not end only because nothing was collected from the server that it was for.
 */
export function findEmptiness(
  { diagnosis, ensemble }: Examination,
  { servers, plan }: Pick<IncidentProgress, 'servers' | 'plan'>,
): DisplayText | null {
  const heard = ensemble.servers.filter(saysSomething);
  const silent = servers.filter(
    ({ id, state }) => id !== null && state !== 'serving' && !heard.some((it) => it.id === id),
  );
  const endsPlan = plan !== null && diagnosis.plan === null && diagnosis.isVerified !== true;
  if (heard.length > 0 && !(endsPlan && silent.length > 0)) return null;
  const names = silent.map(({ label, id }) => label ?? String(id));
  const what =
    heard.length === 0 ? messages.evidenceEmpty : messages.evidenceLacks({ servers: joinText(names, ', ') });
  const files = diagnosis.unrecognized.slice(0, filesNamedMax).map(({ file }) => escapeControls(file));
  const unused = files.length === 0 ? [] : [messages.unusedFiles({ files: joinText(files, ', ') })];
  return joinText([what, ...unused, messages.collectOnceMore], ' ');
}
