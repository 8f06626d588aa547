/** Combines the evidence and the operator's decisions into the input of the planner. */

import type { IndexRange } from '../../../../api/log.ts';
import { shortId } from '../../repair-plan/losses.ts';
import type { PlanContext } from '../../repair-plan/plan.ts';
import type { PreviewRecovery, Situation } from '../../repair-plan/situation.ts';
import type { Evidence } from '../input/evidence.ts';
import type { RankedFinding } from '../rules/cause-rule.ts';
import type { Ensemble } from '../servers/ensemble.ts';
import { locate } from './locate.ts';
import { assembleMembers, type MemberOptions } from './members.ts';
import { unfinishedRepairsOf } from './process-facts.ts';

export interface DecisionOptions extends MemberOptions {
  readonly survivor?: string | undefined;
  readonly confirm?: readonly string[] | undefined;
  readonly ownRepairId?: string | undefined;
  readonly givenUp?: readonly IndexRange[] | undefined;
  /** Muster itself has started these servers as one ensemble, in which each has its own addresses for the others. */
  readonly isOneEnsemble?: boolean | undefined;
}

/** `leaderEnd` selects the history of the copy that ends there. */
export type RecoveryPreviewer = (
  paths: readonly string[],
  survivor: string | null,
  leaderEnd?: string,
) => ReturnType<PreviewRecovery>;

export interface PlanOptions extends DecisionOptions, Pick<Situation, 'foreign' | 'unproven'> {
  /** The input and what was known earlier, as arguments of a command. */
  readonly paths: readonly string[];
  readonly verify: readonly string[];
  /** A folder that does not exist yet. */
  readonly folder: string;
  readonly previewer: RecoveryPreviewer | null;
}

/** `findings` are the active ones. */
export function planContext(
  ensemble: Ensemble,
  evidence: Evidence,
  findings: readonly RankedFinding[],
  options: PlanOptions,
) {
  const { paths, verify, folder, previewer, survivor = null, confirm = [], givenUp = [] } = options;
  const { faultOf, ...membership } = assembleMembers(ensemble, evidence, findings, options);
  const { members, omitted } = membership;
  const leaderEnd = members.find(({ isLeader }) => isLeader)?.data.files?.endId;
  // A folder in an archive cannot be named, and standard input cannot be read again.
  const nameable = (path: string) =>
    paths.length === 0 ? [] : paths.includes(path) ? path : path.replace(/(?<=\.(?:gz|tgz|tar|zip)):.*/, '');
  const discrepancies = evidence.discrepancies.filter(
    ({ inputs = [] }) => !omitted.some(({ site }) => inputs.some((it) => it.includes(`${site.name}.tar.gz`))),
  );
  const dataPaths = [
    ...new Set(
      members
        .flatMap(({ data, hasUnsavedTree }) =>
          data.kind === 'known' || hasUnsavedTree ? (data.files?.paths ?? []) : [],
        )
        .flatMap(nameable),
    ),
  ];
  // The failed collection of a server that the plan leaves alone is no input of a recovery.
  const hasUnknown = [...members, ...omitted].some(({ data }) => data.kind === 'unknown');
  const context: PlanContext = {
    ...options,
    ...membership,
    survivor,
    confirmed: confirm,
    givenUp,
    faults: [...faultOf.values()],
    unfinished: unfinishedRepairsOf(ensemble),
    earlier: verify.length === 0 ? null : { copies: evidence.earlierCopies, discrepancies },
    previewRecovery:
      previewer &&
      ((keepsLeader, endId) =>
        previewer(hasUnknown ? dataPaths : paths, survivor, keepsLeader ? leaderEnd : endId)),
    dataPaths,
    evidenceId: shortId(
      folder,
      JSON.stringify([[...evidence.manifests.values()], members.map(({ data }) => data.files?.listing)]),
    ),
    anySite: locate(
      { id: null, server: undefined, sibling: undefined, host: undefined, sharesHost: false },
      options,
    ),
    hasServed: verify.length > 0 || ensemble.servers.some(({ history }) => history.recoveries.length > 0),
  };
  return { context, faultOf };
}
