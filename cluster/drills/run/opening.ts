/** How an incident opens: the alert, the user reports and a remark that may or may not matter. */

import type { LocalText, Symptom } from '#api/drills/drills.ts';
import type { IncidentCause } from '#api/drills/incident-causes.ts';
import { causesByLayer, equivalentCauses } from '#api/drills/incident-causes.ts';
import type { SeededRandom } from '#base/seeded-random.ts';
import type { DisplayText } from '#i18n/message.ts';
import { drillMessages } from '#i18n/messages/drill.en.ts';
import type { Drill } from '../drill-file.ts';
import { composeOn, localTextOn } from '../localize.ts';
import { symptoms } from './symptoms.ts';

export interface Distraction {
  /** What the operator is told. It does not name a member, which could reveal the size of the ensemble. */
  readonly report: DisplayText;
  /** The explanation in the debrief. */
  readonly what: LocalText;
  readonly members: readonly number[];
  /** They run before the workload starts. */
  readonly steps: Drill['setup'];
}

export interface Opening {
  readonly symptom: Symptom | null;
  readonly alert: LocalText;
  readonly reports: LocalText;
  readonly distraction: Distraction | null;
  /** A remark that points to the cause. It takes the place of the distraction. */
  readonly relevantRemark: LocalText | null;
}

interface OpeningOptions {
  /** Uses the texts of a symptom, which do not identify the drill. */
  readonly isConcealed: boolean;
  /** The members that a distraction may affect; null if the run has no remark. */
  readonly bystanders: readonly number[] | null;
  readonly random: SeededRandom;
}

/** Each remark points to its causes and is a distraction in other drills, so its words do not show which it is. */
const remarks: readonly { readonly report: DisplayText; readonly causes: readonly IncidentCause[] }[] = [
  {
    report: drillMessages.remarkStorage,
    causes: causesByLayer.disk.filter((cause) => cause !== 'inconsistentEpochs'),
  },
  {
    report: drillMessages.remarkNetwork,
    causes: causesByLayer.network.filter((cause) => cause !== 'unresolvableHost'),
  },
  {
    report: drillMessages.remarkRelease,
    causes: ['overload', 'requestTooLarge', 'deletedByClient', 'outOfMemory'],
  },
  {
    report: drillMessages.remarkConfiguration,
    causes: ['misconfiguration', 'wrongMembership', 'unresolvableHost', 'splitBrain'],
  },
];
const relevantShare = 0.4;

export function planOpening(drill: Drill, { isConcealed, bystanders, random }: OpeningOptions): Opening {
  const { presentsAs } = drill;
  const shared = isConcealed && presentsAs.length > 0 ? random.fork('symptom').pick(presentsAs) : null;
  const symptom = shared ?? presentsAs[0] ?? null;
  const relevant =
    bystanders !== null && random.fork('relevant').chance(relevantShare)
      ? remarks.find(({ causes }) => causes.includes(drill.diagnosis.answer.cause))?.report
      : undefined;
  const distraction =
    bystanders === null || relevant !== undefined
      ? null
      : random
          .fork('distraction')
          .pick([
            ...unfoundedRemarks(drill, symptom),
            ...(bystanders.length === 0
              ? []
              : harmlessEvents(drill, random.fork('follower').pick(bystanders))),
          ]);
  const remark = relevant ?? distraction?.report;
  const reports: (LocalText | DisplayText)[] =
    shared === null ? [drill.symptoms] : [...withoutOne(symptoms[shared].reports, random.fork('reports'))];
  if (remark !== undefined) reports.splice(random.fork('position').below(reports.length + 1), 0, remark);
  return {
    relevantRemark: relevant === undefined ? null : localTextOn(drill.engines[0], relevant),
    symptom,
    alert: shared === null ? drill.alert : localTextOn(drill.engines[0], symptoms[shared].alert),
    reports:
      shared === null && remark === undefined
        ? drill.symptoms
        : composeOn(drill.engines[0], (translate) =>
            reports.map((report) => translate(report).trim()).join(' '),
          ),
    distraction,
  };
}

function withoutOne(reports: readonly DisplayText[], random: SeededRandom): readonly DisplayText[] {
  return reports.toSpliced(random.below(reports.length), 1);
}

function unfoundedRemarks({ diagnosis, engines: [engine] }: Drill, symptom: Symptom | null): Distraction[] {
  const advice = symptom === null ? drillMessages.adviceRestartAll : symptoms[symptom].advice;
  const faults = [diagnosis.answer, ...diagnosis.secondary].flatMap(({ cause }) => [
    cause,
    ...(equivalentCauses[cause] ?? []),
  ]);
  return [
    { report: advice, what: drillMessages.badAdviceExplained({ advice }) },
    ...remarks
      .filter(({ causes }) => !faults.some((cause) => causes.includes(cause)))
      .map(({ report }) => ({ report, what: drillMessages.unrelatedRemark({ remark: report }) })),
  ].map(({ report, what }) => ({ report, what: localTextOn(engine, what), members: [], steps: [] }));
}

function harmlessEvents({ engines: [engine] }: Drill, member: number): Distraction[] {
  const oldCrash: Distraction = {
    report: drillMessages.oldCrashReport,
    what: localTextOn(engine, drillMessages.oldCrashExplained({ member })),
    members: [member],
    steps: [
      { command: 'member.kill', with: { member } },
      { command: 'member.start', with: { member } },
    ],
  };
  const unrelatedChange: Distraction = {
    report: drillMessages.remarkConfiguration,
    what: localTextOn(engine, drillMessages.unrelatedChangeExplained({ member })),
    members: [member],
    steps: [{ command: 'serverFile.set', with: { member, name: 'autopurge.snapRetainCount', value: '7' } }],
  };
  return engine === 'zookeeper' ? [oldCrash, unrelatedChange] : [oldCrash];
}
