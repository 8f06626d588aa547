/** Formats the ending of `recover SOURCES` and `restart SOURCES` for a terminal. */
import { isInReport } from '#api/outage/service-report.ts';
import type { RecoveryEnd } from '#features/production/outage/incident/recovery-environment.ts';
import type { DisplayText } from '#i18n/message.ts';
import { type NextCommand, paragraphs, serviceText } from '../shared/service-text.ts';
import { shown } from '../shared/wording.ts';
import { choiceNotes, choiceTable } from './choice-text.ts';
import type { TerminalOperator } from './terminal-operator.ts';

/** The JSON has these sentences. In a terminal, the tables or the next command say the same. */
const repeatedBy = {
  choices: ['plan.choice'],
  copies: ['plan.origin', 'plan.originUnknown', 'plan.newestInCopy'],
  command: ['incident.repeatCommand', 'restart.needsConfirmation', 'restart.offerWithout'],
};

export function endingText(
  ending: RecoveryEnd,
  operator: TerminalOperator,
  next: NextCommand | null,
): string {
  const { outcome, texts, report, choices = [] } = ending;
  const repeated = [
    ...repeatedBy.choices,
    ...(report?.copies ? repeatedBy.copies : []),
    ...(next ? repeatedBy.command : []),
  ];
  const isRepeated = (text: DisplayText) =>
    (report !== undefined && isInReport(text)) || (typeof text !== 'string' && repeated.includes(text.key));
  const findings = operator.takeUnshown(choiceNotes(choices), isRepeated);
  const phases = outcome === 'planned' || outcome === 'declined' ? operator.takePhases() : '';
  const lines = [...(operator.proposal?.obstacles ?? []), ...texts]
    .filter((it) => !isRepeated(it))
    .map(shown);
  const own = [...new Set(lines)].join('\n');
  // The reason of a failure comes before the plan that Muster would have made next.
  const details = outcome === 'failed' ? [own, findings] : [findings, phases, own];
  const all = [...details, choiceTable(choices, (id) => `--confirm ${id}`)];
  return report ? serviceText(report, all, next) : paragraphs(all);
}
