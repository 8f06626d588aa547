/** Adds a second, independent fault to an incident, and its repair to the scripts that must pass. */

import { fault } from '#api/faults/faults.ts';
import type { SeededRandom } from '#base/seeded-random.ts';
import { drillMessages } from '#i18n/messages/drill.en.ts';
import type { Drill } from './drill-file.ts';
import { type ScriptStep, scriptStep } from './drill-steps.ts';
import { localTextOn } from './localize.ts';

const partition = (member: string, isZooKeeper: boolean) => ({
  name: drillMessages.secondPartition({ member }),
  evidence: drillMessages.secondPartitionEvidence({ member }),
  logLine: isZooKeeper ? 'Read timed out' : 'in contact with 1 of',
  fault: { kind: 'partition' },
  cause: 'partition' as const,
  repair: [{ command: 'component.repair', with: { component: 'links', member } }],
  extraActions: 0,
});

const fullDisk = (member: string) => ({
  name: drillMessages.secondFullDisk({ member }),
  evidence: drillMessages.secondFullDiskEvidence({ member }),
  logLine: 'ENOSPC',
  fault: { kind: 'writeErrors', mode: 'full' },
  cause: 'diskFull' as const,
  repair: [{ command: 'component.repair', with: { component: 'disk', member } }],
  // The fault shows only when the member exits, so an operator has to start it once more than the script does.
  extraActions: 1,
});

const unlistedId = (member: string) => ({
  name: drillMessages.secondWrongId({ member }),
  evidence: drillMessages.secondWrongIdEvidence({ member }),
  logLine: 'not in the peer list',
  fault: { kind: 'misconfigure', setting: 'memberId', value: 9 },
  cause: 'misconfiguration' as const,
  repair: [
    { command: 'serverFile.write', with: { member, path: 'data/myid', text: `${member}\n` } },
    { command: 'member.restart', with: { member } },
  ],
  extraActions: 0,
});

export function withSecondFault(drill: Drill, random: SeededRandom): Drill {
  const { variation, method, diagnosis, operators } = drill;
  const target = variation?.secondFaultOn;
  if (target === undefined) return drill;
  const isZooKeeper = drill.engines[0] === 'zookeeper';
  const second = random.pick([partition, isZooKeeper ? unlistedId : fullDisk])(target, isZooKeeper);
  const repair = second.repair.map((step) => scriptStep.parse(step));
  const withRepair = (steps: readonly ScriptStep[]) =>
    steps.toSpliced(steps.findIndex((step) => 'diagnose' in step) + 1, 0, ...repair);
  return {
    ...drill,
    method: [
      ...method,
      {
        name: localTextOn(drill.engines[0], second.name),
        after: '0s',
        probability: 1,
        fault: fault.parse(second.fault),
        target,
      },
    ],
    // The second fault's evidence is listed first, because the debrief treats the last item as decisive by default.
    evidence: [
      {
        log: { member: target, contains: second.logLine },
        text: localTextOn(drill.engines[0], second.evidence),
      },
      ...drill.evidence,
    ],
    diagnosis: {
      ...diagnosis,
      secondary: [...diagnosis.secondary, { members: [target], cause: second.cause }],
    },
    operators: {
      ...operators,
      extraActions: operators.extraActions + second.extraActions,
      reference: withRepair(operators.reference),
      accepted: operators.accepted.map((script) => ({ ...script, steps: withRepair(script.steps) })),
    },
  };
}
