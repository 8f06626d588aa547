/** Formats a choice as a table with one line for each option. The recommended one comes first. */
import type { PlanChoice } from '#api/outage/repair-plan.ts';
import type { DisplayText } from '#i18n/message.ts';
import { indentedTable } from '../shared/service-text.ts';
import { shown } from '../shared/wording.ts';

/** A server list is its own label. */
const labels: Partial<Record<PlanChoice['kind'], readonly [label: string, ...effects: string[]]>> = {
  restore: ['Restore these writes', 'stops the service'],
  import: ['Import these changes', 'new versions and zxids', 'no ephemeral znodes'],
  discard: ['Continue without these writes'],
};

/** The further consequences of the options, such as a loss, which must be read before the table. */
export const choiceNotes = (choices: readonly PlanChoice[]): readonly DisplayText[] =>
  choices.flatMap(({ notes = [] }) => notes);

export function choiceTable(choices: readonly PlanChoice[], idText: (id: string) => string): string {
  return indentedTable(
    choices.map(({ kind, id, text, refusesClients }, index) => {
      const [label = shown(text), ...own] = labels[kind] ?? [];
      const effects = [
        ...(index === 0 ? ['recommended'] : []),
        ...own,
        ...(refusesClients ? ['clients that saw them need a restart'] : []),
      ];
      return [effects.length === 0 ? label : `${label} (${effects.join('; ')})`, idText(id)];
    }),
  );
}
