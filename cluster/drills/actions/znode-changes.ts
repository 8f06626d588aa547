/** Detects what the operator writes with a client such as zkCli.sh to the znodes that decide a drill. */

import type { FaultRecord } from '#api/faults/faults.ts';
import type { Drill } from '../drill-file.ts';
import type { Check } from '../drill-steps.ts';
import { listChecks } from '../list-checks.ts';
import type { Observation } from '../observation.ts';
import type { ExecutedCommand } from './describe-action.ts';
import type { OtherWrites } from './other-writes.ts';

type Command = Pick<ExecutedCommand, 'command' | 'input'>;

/** The effect of a console command may be read this much later. */
const commandMarginMs = 5_000;

export class ZnodeChanges {
  readonly #checks: readonly Check[];
  /** The last successful read of each check's path. */
  readonly #known = new Map<Check, { readonly value: unknown; readonly atMs: number }>();

  /** Watches the znodes of the success checks, and those of other checks if the reference solution writes them. */
  constructor(drill: Drill) {
    const written = drill.operators.reference.flatMap((step) =>
      'command' in step ? [step.with['path']] : [],
    );
    const checks = [
      ...drill.success,
      ...listChecks(drill).flatMap(({ check }) => (written.includes(check.with['path']) ? [check] : [])),
    ].filter(({ probe }) => probe === 'znode' || probe === 'subtree');
    this.#checks = [
      ...new Map(checks.map((check) => [`${check.probe} ${check.with['path']}`, check])).values(),
    ];
  }

  /** `lastCommandAtMs` is when a command that writes znodes last ran, whose changes are not reported. */
  scan(
    { nowMs, znodes, subtrees, faults }: Observation,
    lastCommandAtMs: number,
    others?: OtherWrites,
  ): readonly Command[] {
    return this.#checks.flatMap((check): readonly Command[] => {
      const path = String(check.with['path']);
      const subtree = subtrees.get(path);
      const value = check.probe === 'znode' ? znodes.get(path) : subtree && subtree === 'same';
      if (value === undefined) return [];
      const known = this.#known.get(check);
      this.#known.set(check, { value, atMs: nowMs });
      if (known === undefined || known.value === value || lastCommandAtMs >= known.atMs - commandMarginMs)
        return [];
      if (others?.hasWrittenLast(path)) return [];
      if (check.probe === 'subtree')
        return value === true ? [{ command: 'shell.restoreSubtree', input: { path } }] : [];
      if (faults.some((fault) => isLoadOn(path, fault))) return [];
      return [{ command: value === null ? 'shell.deleteZnode' : 'shell.setZnode', input: { path } }];
    });
  }
}

function isLoadOn(path: string, { state, request: { fault } }: FaultRecord): boolean {
  return state !== 'healed' && fault.kind === 'load' && `${path}/`.startsWith(`${fault.path}/`);
}
