/** Finds and fills the words in capitals that stand for what the evidence does not show. */

import type { IncidentView } from '#api/outage/incidents.ts';
import type { PlanStep } from '#api/outage/repair-plan.ts';
import { shellQuote, withCommand } from '#base/command-text.ts';
import { serverLabel } from '#features/production/outage/diagnosis/report/server-rows.ts';

export const placeholderLabels = {
  HOST: 'incident.valueHost',
  PORT: 'incident.valuePort',
  CONFIG: 'incident.valueConfig',
  DATA_DIR: 'incident.valueDataDir',
  DATA_LOG_DIR: 'incident.valueDataLogDir',
  USER: 'incident.valueUser',
  PID: 'incident.valuePid',
  NAMESPACE: 'incident.valueNamespace',
} as const;

const pattern = new RegExp(`(?<![\\w$.{-])(?:${Object.keys(placeholderLabels).join('|')})(?![\\w=-])`, 'g');
const keyOf = (name: string, { member }: PlanStep) => `${name} ${member ?? ''}`;

export function placeholdersOf(steps: readonly PlanStep[]) {
  const all = steps.flatMap((step) =>
    (step.command?.match(pattern) ?? []).map((name) => ({
      key: keyOf(name, step),
      name: name as keyof typeof placeholderLabels,
      server: step.member === null ? null : serverLabel({ id: step.member, label: step.server }),
    })),
  );
  return [...new Map(all.map((it) => [it.key, it])).values()];
}

/** A local command names files relative to the incident, and must work when it is pasted in any folder. */
export function filledCommand(
  step: PlanStep,
  { values, folder, command }: Pick<IncidentView, 'values' | 'folder'> & { readonly command: string },
): string | null {
  const filled = step.command?.replace(pattern, (name) => values[keyOf(name, step)] || name) ?? null;
  return filled === null || step.runOn !== 'local'
    ? filled
    : `( cd ${shellQuote(folder)} || exit; ${withCommand(filled, command)} )`;
}
