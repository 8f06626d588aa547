/** Formats an event as one line of drill output. */
import { engineTerms } from '#api/engine/engine-terms.ts';
import type { EngineName } from '#api/engine/engines.ts';
import { localizeOn, withMemberNoun } from '#api/engine/member-noun.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import { classifyEvent, eventText } from '#api/history/events.ts';
import { shown } from '../shared/wording.ts';

const detailsLengthMax = 80;

/** For example, `member 3 installed a snapshot (index 4711)`. Null if another event reports the same change. */
export function eventLine(event: EnsembleEvent, engine: EngineName): string | null {
  if (classifyEvent(event).isRedundant) return null;
  const text = localizeOn(engine)(eventText(event, engine));
  const details = eventDetails(event, engine).join(', ');
  return details === '' || details.length > detailsLengthMax ? text : `${text} (${details})`;
}

function eventDetails({ member, facts, finding }: EnsembleEvent, engine: EngineName): readonly string[] {
  const { term, index, working, total, change, reason, problem } = facts;
  const terms = engineTerms[engine];
  const details: string[] = [];
  if (typeof term === 'number') details.push(`${terms.term} ${term}`);
  if (typeof index === 'number') details.push(`${terms.index} ${index}`);
  if (typeof working === 'number') details.push(`${working} of ${shown(total)} voters available`);
  if (typeof change === 'string') details.push(`${change} ${withMemberNoun('member', engine)} ${member}`);
  const cause = reason ?? problem;
  if (cause && finding === undefined) details.push(shown(cause));
  return details;
}
