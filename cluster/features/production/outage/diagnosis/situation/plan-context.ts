/** Combines the evidence and the operator's decisions into the input of the planner. */

import type { IndexRange } from '#api/history/log.ts';
import { escapeControls } from '#base/command-text.ts';
import { parseProperties } from '#base/properties.ts';
import { publishedList } from '#base/published-list.ts';
import { shortId } from '../../repair-plan/losses.ts';
import type { PlanContext } from '../../repair-plan/plan.ts';
import type { PreviewRecovery, Recovery, RepairSituation } from '../../repair-plan/situation.ts';
import type { Evidence } from '../input/evidence.ts';
import type { RankedFinding } from '../rules/cause-rule.ts';
import { type CurrentEnsemble, idOfList, membershipStatusOf } from '../servers/membership.ts';
import { collected } from '../servers/running-state.ts';
import {
  isWildcard,
  linesOf,
  listVersionOf,
  rolesIn,
  type ServerList,
  usesReconfig,
} from '../servers/server-list.ts';
import { locate } from './locate.ts';
import { assembleMembers, type MemberOptions } from './members.ts';
import { type ConnectionFacts, withObservedSigns } from './observed-signs.ts';
import { unfinishedRepairsOf } from './process-facts.ts';

export interface DecisionOptions extends MemberOptions {
  /** What the saved connections of these servers have observed. */
  readonly observed?: readonly ConnectionFacts[] | undefined;
  readonly survivor?: string | undefined;
  readonly confirm?: readonly string[] | undefined;
  /** The names of the servers that this incident has stopped, and has not started since. */
  readonly stoppedByMuster?: readonly string[] | undefined;
  readonly ownRepairId?: string | undefined;
  readonly givenUp?: readonly IndexRange[] | undefined;
  readonly approvedRoles?: string | undefined;
  /** The ids of the proposals that may have been acknowledged, according to an earlier run. */
  readonly doubted?: readonly string[] | undefined;
  /** Muster itself has started these servers as one ensemble, in which each has its own addresses for the others. */
  readonly isOneEnsemble?: boolean | undefined;
}

/** `leaderEnd` selects the history of the copy that ends there. */
export type RecoveryPreviewer = (
  paths: readonly string[],
  choice: { readonly survivor: string | null; readonly leaderEnd: string | undefined },
  receivers: Required<Pick<Recovery, 'serverList' | 'closesSessions'>>,
) => ReturnType<PreviewRecovery>;

export interface PlanOptions
  extends DecisionOptions,
    Pick<RepairSituation, 'foreign' | 'foreignDisks' | 'unproven'> {
  /** The input and what was known earlier, as arguments of a command. */
  readonly paths: readonly string[];
  readonly verify: readonly string[];
  /** A folder that does not exist yet. */
  readonly folder: string;
  readonly previewer: RecoveryPreviewer | null;
}

const namedList = (lines: ServerList | undefined): RepairSituation['serverList'] =>
  lines === undefined
    ? null
    : { id: idOfList(lines), roles: rolesIn(lines), lines: lines.map(({ text }) => escapeControls(text)) };

/** A preview reads all files again, and the plan after a stop usually needs the same one. */
function previewOnce(
  preview: (endId: string | undefined) => ReturnType<PreviewRecovery>,
  leaderEnd: string | undefined,
): PreviewRecovery {
  const previews = new Map<string | undefined, ReturnType<PreviewRecovery>>();
  return (keepsLeader, endId) => {
    const kept = keepsLeader ? leaderEnd : endId;
    const result = previews.get(kept) ?? preview(kept);
    previews.set(kept, result);
    return result;
  };
}

/** A server may list itself as `0.0.0.0`, which is of no use to a client, so that line is taken from a peer. */
function receiversOf({ ensemble, membership }: CurrentEnsemble, { unproven }: PlanOptions) {
  const { lines = [], holder } = membership ?? {};
  const named = ensemble.servers.flatMap(linesOf).filter((line) => !isWildcard(line));
  const own = lines.map((line) => (isWildcard(line) && named.find(({ id }) => id === line.id)) || line);
  const weights = [...(holder?.settings ?? [])].filter(([name]) => /^(?:group|weight)\./.test(name));
  const texts = [...own, ...weights.map(([, setting]) => setting)].map(({ text }) => text);
  const version = `version=${(holder ? listVersionOf(holder) : 0).toString(16)}`;
  return {
    serverList: publishedList(parseProperties([...texts, version].join('\n'))).replaceAll('\n', ','),
    closesSessions: unproven.some(({ isFromOtherHosts }) => isFromOtherHosts),
  };
}

/** `findings` are the active ones. */
export function planContext(
  current: CurrentEnsemble,
  evidence: Evidence,
  findings: readonly RankedFinding[],
  options: PlanOptions,
) {
  const { paths, verify, folder, previewer, survivor = null, confirm = [], givenUp = [] } = options;
  const { ensemble, membership, retired } = current;
  const { faultOf, ...assembled } = assembleMembers(current, evidence, findings, options);
  const { omitted } = assembled;
  const members = withObservedSigns(assembled.members, ensemble, options.observed ?? []);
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
  // Neither a failed collection nor a retired server is an input of a recovery.
  const hasOtherInputs =
    retired.length > 0 || [...members, ...omitted].some(({ data }) => data.kind === 'unknown');
  const inputs = hasOtherInputs ? dataPaths : paths;
  const context: PlanContext = {
    ...options,
    ...assembled,
    members,
    retired: retired.map((server) => ({
      id: server.id,
      name: collected(server, 'name') ?? escapeControls(server.name),
      status: options.without?.includes(server.id ?? -1) ? 'retired' : membershipStatusOf(server, ensemble),
    })),
    serverList: namedList(membership?.lines),
    rivalList: namedList(membership?.rival),
    usesReconfig: ensemble.servers.some(usesReconfig),
    survivor,
    confirmed: confirm,
    givenUp,
    faults: [...faultOf.values()],
    unfinished: unfinishedRepairsOf(ensemble),
    earlier: verify.length === 0 ? null : { copies: evidence.earlierCopies, discrepancies },
    previewRecovery:
      previewer &&
      previewOnce(
        (end) => previewer(inputs, { survivor, leaderEnd: end }, receiversOf(current, options)),
        leaderEnd,
      ),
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
