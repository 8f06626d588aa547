/** The ordered steps of each kind of membership change. */
import type { ChangeKind, ChangeStep } from '#api/ensemble/changes.ts';
import { unreachable } from '#base/assert.ts';

export interface ChangeShape {
  readonly kind: ChangeKind;
  /** Whether the member ends up as a voter. */
  readonly promote: boolean;
}

const removalSteps = ['handOver', 'removeMember', 'stopProcess', 'archive'] as const;
const additionSteps = ['makeDirectory', 'introduce', 'addLearner'] as const;
const promotionSteps = ['catchUp', 'promote'] as const;

export function stepsOf({ kind, promote }: ChangeShape): readonly ChangeStep[] {
  switch (kind) {
    case 'add':
      return promote ? [...additionSteps, ...promotionSteps] : additionSteps;
    case 'promote':
      return promotionSteps;
    case 'remove':
      return removalSteps;
    case 'replace':
      return promote
        ? [...removalSteps, ...additionSteps, ...promotionSteps]
        : [...removalSteps, ...additionSteps];
    default:
      return unreachable(kind);
  }
}
