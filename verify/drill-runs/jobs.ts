/** The jobs of `npm run drills`: one run per drill and scripted operator. */

import { lessonsUpTo } from '#drills/course/tracks.ts';
import type { Drill } from '#drills/drill-file.ts';
import type { ScriptStep } from '#drills/drill-steps.ts';
import { durationMs } from '#drills/duration.ts';
import { guidedVersionsOf, variantsOf } from '#drills/variation.ts';
import { usesCommand } from './generated/copying-run.ts';
import { withBystanderZnodes } from './generated/generated-run.ts';
import { isScored } from './generated/mistaken-run.ts';

/**
 * `slow` delays the reference solution. `varied` runs it in a surprise, once per variant and with the most members.
 * `idle` does nothing in unassisted mode and checks the evidence and the symptoms. A drill with precautions also
 * gets `careless`, and `careful`, which is the reference solution at the speed of a person. `wiping` guesses and
 * deletes the data of the affected member. `incident` leaves a ZooKeeper drill to "Diagnose this outage".
 * `generated` inserts one seeded action into the reference solution. On ZooKeeper, `shell` inserts an edit of the
 * configuration or a command of zkCli.sh, and `copying` makes the solution's copies with `cp`, `mv` or `tar`.
 * `course` solves a ZooKeeper drill of the course with only the commands and rules of its lessons.
 * `mistaken` changes one step of the reference solution, which the debrief must name.
 */
export const jobKinds = [
  'reference',
  'accepted',
  'wrong',
  'varied',
  'autopilot',
  'slow',
  'idle',
  'careless',
  'careful',
  'wiping',
  'incident',
  'generated',
  'shell',
  'copying',
  'course',
  'mistaken',
] as const;
export type JobKind = (typeof jobKinds)[number];

export interface Job {
  readonly kind: JobKind;
  readonly drill: Drill;
  /** A value for `drill run --operator`. */
  readonly operator: string;
}

/** Returns the jobs grouped in the order of `kinds`. */
export function createDrillJobs(drills: readonly Drill[], kinds: readonly JobKind[]): readonly Job[] {
  return kinds.flatMap((kind) =>
    drills.flatMap((drill) =>
      drillsOf(drill, kind).flatMap((variant) =>
        operatorsOf(variant, kind).map((operator) => ({ kind, drill: variant, operator })),
      ),
    ),
  );
}

function drillsOf(drill: Drill, kind: JobKind): readonly Drill[] {
  const { variation } = drill;
  if (kind === 'slow') return [withDelayedReference(drill)];
  if (kind === 'careful') return [atHumanSpeed(drill)];
  if (kind === 'generated' || kind === 'shell' || kind === 'mistaken') return [withBystanderZnodes(drill)];
  if (variation === undefined) return kind === 'varied' ? [] : [drill];
  const variants = ['reference', 'autopilot', 'wiping', 'incident', 'shell', 'copying'].includes(kind)
    ? []
    : variantsOf(drill);
  return (kind === 'course' ? guidedVersionsOf(drill) : [drill, ...variants]).map((variant) => {
    const sizes = (variant.variation?.sizes ?? []).toSorted().slice(kind === 'varied' ? -1 : 0);
    return { ...variant, variation: { ...variation, sizes, variants: [] } };
  });
}

function withDelayedReference(drill: Drill): Drill {
  // A drill that requires no diagnosis does not penalize late detection, so it needs a longer delay.
  const share = drill.diagnosis.required ? 1 / 8 : 2 / 3;
  const delay = {
    sleep: `${Math.round(durationMs(drill.par.recover) * share) + durationMs(drill.par.detect) + 10_000}ms`,
  };
  return { ...drill, operators: { ...drill.operators, reference: [delay, ...drill.operators.reference] } };
}

/** Takes 10 s to react, 45 s to find the cause and 8 s to type each command. */
function atHumanSpeed(drill: Drill): Drill {
  const reference = drill.operators.reference.flatMap((step): ScriptStep[] => {
    if ('wait' in step) return [step];
    return [{ sleep: 'declare' in step ? '10s' : 'diagnose' in step ? '45s' : '8s' }, step];
  });
  return { ...drill, operators: { ...drill.operators, reference } };
}

function operatorsOf(drill: Drill, kind: JobKind): readonly string[] {
  const { operators, autopilot, precautions, engines } = drill;
  switch (kind) {
    case 'idle':
      return ['none'];
    case 'wiping':
    case 'generated':
      return ['person'];
    case 'mistaken':
      return operators.reference.some(isScored) ? ['person'] : [];
    case 'copying':
      return usesCommand(drill, 'serverFile.copyAside') ? ['person'] : [];
    case 'course':
      // The drills of the first track also run on ZooKeeper, but their lessons teach no shell command.
      return engines[0] === 'zookeeper' && lessonsUpTo(drill.id).includes('routine') ? ['person'] : [];
    case 'shell':
    case 'incident':
      return engines[0] === 'zookeeper' ? ['person'] : [];
    case 'careless':
      return precautions.length === 0 ? [] : ['careless'];
    case 'careful':
      return precautions.length === 0 ? [] : ['reference'];
    case 'slow':
    case 'varied':
    case 'reference':
      return ['reference'];
    case 'accepted':
    case 'wrong':
      return operators[kind].map(({ name }) => `${kind}:${name}`);
    case 'autopilot':
      return autopilot === undefined ? [] : ['reference'];
  }
}
