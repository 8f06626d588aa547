/** Groups the actions of a plan into the phases that the operator approves. */

import { type PlanPhase, planPhases } from '#api/outage/repair-plan.ts';
import { type DisplayText, joinText, uniqueTexts } from '#i18n/message.ts';
import { startMessages } from '#i18n/messages/start.en.ts';
import type { Action } from '../repair-plan/actions.ts';
import type { PeerCondition } from '../repair-plan/checks.ts';
import { namesAmong } from '../repair-plan/names.ts';
import { phaseText, stepText } from '../repair-plan/phase-text.ts';
import { phasesOf } from '../repair-plan/phases.ts';
import type { RepairSituation } from '../repair-plan/situation.ts';
import { dependentUnitTexts, supervisorFor } from '../repair-plan/steps/supervisors.ts';

export interface Phase {
  readonly name: PlanPhase;
  readonly text: DisplayText;
  readonly actions: readonly Action[];
  /** What the servers must answer afterwards. */
  readonly expected: readonly PeerCondition[];
}

/** Says what will stop and start the collected servers, so that the operator can object. */
function supervisorTexts(actions: readonly Action[]): readonly DisplayText[] {
  const sites = actions.flatMap(({ kind, member }) =>
    (kind === 'stop' || kind === 'start') && member.site.start !== undefined ? member.site : [],
  );
  const names = [...new Set(sites.flatMap((site) => supervisorFor(site).name ?? []))].join(', ');
  const others = sites.flatMap(({ name: server, supervisor, otherSupervisor }) =>
    supervisor === 'manual' && otherSupervisor
      ? startMessages.bySupervisor({ server, supervisor: otherSupervisor })
      : [],
  );
  const uses = names === '' ? [] : [startMessages.uses({ names })];
  return uniqueTexts([...uses, ...sites.flatMap(dependentUnitTexts), ...others]);
}

export function groupPhases(actions: readonly Action[], situation: RepairSituation): readonly Phase[] {
  const names = phasesOf(actions.map(({ kind }) => kind));
  // A later phase does not repeat what stops and starts the servers.
  const said = new Set<string>();
  return planPhases.flatMap((name) => {
    const own = actions.filter((_, index) => names[index] === name);
    const steps = own.map(({ kind, member }) => ({ action: kind, member: member ?? null }));
    const text = phaseText(name, steps, (kind, servers) =>
      stepText(kind, namesAmong(servers, situation.members.length + situation.omitted.length)),
    );
    const done = actions.slice(0, names.lastIndexOf(name) + 1);
    const expected = situation.members.flatMap((member): readonly PeerCondition[] => {
      const last = done.findLast((it) => it.member === member && ['stop', 'wait'].includes(it.kind))?.kind;
      if (last === 'stop') return [{ member, state: 'stopped' }];
      const isServing =
        (last === 'wait' || member.state === 'serving') && situation.topology !== 'standalone';
      return isServing && (last === 'wait' || !member.isConfiguredStandalone)
        ? [{ member, state: 'serving', zxidMin: 0, zxidBelow: null }]
        : [];
    });
    const notes = supervisorTexts(own).filter((it) => !said.has(String(it)));
    for (const note of notes) said.add(String(note));
    return own.length === 0 ? [] : { name, text: joinText([text, ...notes], ' '), actions: own, expected };
  });
}
