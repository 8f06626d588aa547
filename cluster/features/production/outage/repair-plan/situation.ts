/** The input of the planner: what the evidence shows about each server. It holds observations and no conclusions. */

import type { ApiError } from '#api/errors.ts';
import type { IndexRange } from '#api/history/log.ts';
import type { CopiesComparison, CopiesPlan, ExportedHistory } from '#api/outage/data-copies.ts';
import type { OutageCause } from '#api/outage/outage-causes.ts';
import type { PlanStep } from '#api/outage/repair-plan.ts';
import type { Result } from '#base/result.ts';
import type { Doubt } from '#features/shared/copies/doubt.ts';
import type { Restriction } from '#features/shared/copies/restriction.ts';
import type { DisplayText } from '#i18n/message.ts';
import type { ReachedZxid } from './reached-zxid.ts';
import type { Site } from './site.ts';

/** The transactions of another copy that this one does not have. Those that may be uncommitted do not count. */
export interface Difference {
  readonly transactions: number;
  /** The transactions that change znodes. */
  readonly writes: number;
  /** All these transactions continue this copy's own history. */
  readonly isContinuation: boolean;
  /** The files prove that both copies have committed transactions of their own. */
  readonly isDiverged: boolean;
  /** The transactions of the other copy that may be uncommitted, and that a later leader lacks. */
  readonly proposals?: IndexRange;
  /** The other server has since joined the history of this one, and has them only in files that it no longer loads. */
  readonly isInOldFiles?: boolean;
}

/** The transactions of a copy that are not in the history of the quorum. */
export interface CopyBranch extends IndexRange {
  readonly transactions: number;
  /** The first few, such as "create /a". */
  readonly writes: readonly string[];
  /** Identifies the history that ends with them. */
  readonly endId: string;
  readonly serverId: number | null;
  /** Null if they may be left out without a decision. `committed`: they are not proposals. */
  readonly doubt: Doubt | { readonly kind: 'committed' } | null;
  readonly proposalsId?: string | undefined;
  /** They continue the quorum's history, so the copy may only have been taken later. */
  readonly isContinuation: boolean;
  readonly isInOldFiles: boolean;
  /** The quorum's tree lacks one of their changes, or they leave an ephemeral znode behind. */
  readonly lacksChanges: boolean;
}

/** Identifies the content of `dataDir` and `dataLogDir`, so that a step can notice a change. */
export interface Listing {
  /** The snapshots and logs. */
  readonly names: readonly string[];
  /** The SHA-256 of the files that may change in place: the epoch files, and the newest and the damaged logs. */
  readonly checksums: Readonly<Record<string, string>>;
}

/** What a server reports in `srvr`, and the larger state that its own files hold. */
export type Shortfall = Readonly<
  Record<'served' | 'stored', { readonly zxid: number; readonly znodes: number }>
>;

/** One copy of a server's data files. */
export interface DataFiles {
  /** The files and folders in the input that hold it. */
  readonly paths: readonly string[];
  /** The zxid of the last transaction, or 0 without transactions. */
  readonly lastZxid: number;
  /** The size of the tree that these files give. */
  readonly znodes?: number;
  /** Identifies its last transaction. It is among the confirmed ids once a person has chosen to do without this copy. */
  readonly endId: string;
  /** The zxid with which it votes, which can be the start of a later epoch. */
  readonly votedZxid: number;
  readonly hasLogs: boolean;
  /** The consecutive transactions in its logs, in zxid order. */
  readonly runs?: readonly Readonly<Record<'first' | 'last' | 'firstTimeMs' | 'lastTimeMs', number>>[];
  /** As a leader, a server with these logs could send a follower an incomplete list of transactions. */
  readonly hasFlawedLogs: boolean;
  /** The zxid from which the logs are complete, if gaps are their only defect. A snapshot from the leader leaves a gap. */
  readonly logsCompleteFrom?: number | undefined;
  /** Empty logs and unreadable snapshots. */
  readonly invalidFiles: readonly string[];
  /** The kinds of files that are only in the folder of the other kind. */
  readonly misplaced: readonly ('snapshots' | 'logs')[];
  readonly epochs: {
    readonly current: number;
    readonly accepted: number;
    readonly needRepair: boolean;
    /** What the two files hold now. */
    readonly stored?: Readonly<Record<'currentEpoch' | 'acceptedEpoch', number | string | null>>;
  };
  /** The first snapshot and the first log that a start needs. Null if there are no older files. */
  readonly needed: { readonly snapshot: number; readonly log: number } | null;
  readonly snapshotBytes: number;
  readonly listing: Listing;
  /** The server of these files is serving without having loaded them. */
  readonly shortfall?: Shortfall | undefined;
  /** What this copy lacks of each other copy. The map has no entry for a copy that could not be compared. */
  readonly lacks: Map<DataFiles, Difference>;
  readonly branches?: readonly CopyBranch[] | undefined;
}

export type MemberData =
  /** `empty`: its configured folders were read completely, and hold no transaction. */
  | { readonly kind: 'known' | 'empty'; readonly files: DataFiles }
  | { readonly kind: 'unknown'; readonly files?: undefined; readonly reasons: readonly DisplayText[] };

export interface SettingEdit {
  readonly name: string;
  readonly before: string | undefined;
  readonly after: string;
  /** The setting is needed only for one start, and is harmful afterwards. */
  readonly isTemporary?: true;
}

/** A step that neither starts a server nor changes its data. */
export interface AdviceStep extends Pick<PlanStep, 'text' | 'command' | 'runOn'> {
  readonly user?: string | undefined;
  /** The setting that its command changes. */
  readonly edit?: SettingEdit | undefined;
  /** The step asks for a restart, so it is left out if the plan has one. */
  readonly isRestart?: boolean | undefined;
  /** A start would fail again until a person has followed this step. */
  readonly isRequired?: boolean | undefined;
  /** The step concerns all servers and not only the one with the fault. */
  readonly isForAll?: boolean | undefined;
}

/** An active cause. */
export interface Fault {
  readonly cause: OutageCause;
  readonly what: DisplayText;
  readonly affects: 'server' | 'peers' | 'quorum' | 'requests' | 'client';
  readonly isConsequence: boolean;
  /** Nothing may be done about it before the servers' data files have been compared. */
  readonly needsData: boolean;
  /** The fault's advice changes `dataDir` or `dataLogDir`. */
  readonly changesFolders: boolean;
  readonly advice: readonly AdviceStep[];
}

export interface Member {
  /** The id that it should have. Null for a standalone server, or if the evidence does not show it. */
  readonly id: number | null;
  readonly site: Site;
  /** `unlisted`: the newest server list omits it, so it is never started. */
  readonly role: 'voter' | 'observer' | 'unlisted';
  /** Only a response shows that a server is `serving`. One whose state is `unknown` may be. */
  readonly state: 'serving' | 'running' | 'stopped' | 'unknown';
  /** The previous plan has stopped it, so no supervisor restarts it. */
  readonly isKeptStopped: boolean;
  readonly isLeader: boolean;
  /** The server has answered that it is not serving, so its process exists. */
  readonly isLooking: boolean;
  /** The server has found a leader, and is not yet serving. */
  readonly isSynchronizing: boolean;
  /** The server reports a role, but has not committed a test transaction. */
  readonly isStalled: boolean;
  /** The server's process has no socket on its election port. ZooKeeper gives up after a few attempts to bind it. */
  readonly lacksElectionListener?: boolean;
  /** The ports of other servers to which its host could not connect. */
  readonly blockedPorts: readonly {
    readonly id: number;
    readonly isQuorumPort: boolean;
    readonly port: number;
    /** The host name of the other server did not resolve. */
    readonly isUnresolved?: boolean;
    /** The connection was refused, which also happens while the other server is starting. */
    readonly isRefused?: boolean;
  }[];
  /** The last transaction in its memory, if it has reported one. */
  readonly memoryZxid: number | null;
  readonly reached?: readonly ReachedZxid[];
  /** The server's process has a tree that its files cannot produce. */
  readonly hasUnsavedTree: boolean;
  readonly data: MemberData;
  /** The server's files load to the correct tree, up to its last transaction. */
  readonly isIntact: boolean;
  /** The evidence is a whole copy of its data, and it has not been taking writes. */
  readonly isCopied: boolean;
  /** The operator has tried to collect its data. */
  readonly wasCollected: boolean;
  readonly isDiskFull: boolean;
  /** `df` has just shown that one of its data volumes has less than 1 MiB free. */
  readonly hasNoSpace?: boolean;
  /** `generated`: the file is absent or was not seen, and the plan need not write it. */
  readonly myid: 'correct' | 'wrong' | 'generated';
  readonly storedId?: number | null | undefined;
  /** The voters by which it counts a majority, if they are not those of the newest list. */
  readonly otherVoters: readonly number[] | null;
  /** How many voters its process counts, unless the evidence shows that it runs with the list in its files. */
  readonly processVoters?: number | 'unknown' | undefined;
  /** The server lines that it needs before its next start. */
  readonly correctedList: {
    readonly lines: readonly string[];
    readonly oldLines?: readonly string[];
    /** The file that `dynamicConfigFile` names. */
    readonly dynamicFile?: string | undefined;
  } | null;
  readonly isConfiguredStandalone: boolean;
  readonly snapCount: number;
  readonly faults: readonly Fault[];
}

/** Something that was known before the repair, and that the servers do not have now. */
export interface Discrepancy {
  /**
   * `transactions`: an earlier copy continues the servers' history. `znodes`: an import can supply them.
   * `conflicts`: another history has later values. `superseded`: the servers have later values, or a person has
   * chosen to continue without these.
   * `served`: a server had it only in memory. `exported`: only an export has it. `unread`: the input is unknown.
   */
  readonly kind: 'transactions' | 'znodes' | 'conflicts' | 'superseded' | 'served' | 'exported' | 'unread';
  /** The last transaction concerned, or 0. */
  readonly zxid: number;
  /** The `endId` of the copy or history that holds the missing data. */
  readonly endId?: string;
  /** The paths that could not be read. */
  readonly inputs?: readonly string[];
  readonly what: DisplayText;
}

export interface OtherHistory extends Pick<ExportedHistory, 'history' | 'file'>, Pick<DataFiles, 'endId'> {
  readonly paths: Readonly<Record<'added' | 'changed' | 'deleted' | 'changedInBoth', readonly string[]>>;
  /** The permissions that its import needs, and that not everyone has. */
  readonly restrictions?: readonly Restriction[];
  /** The znodes whose data version its import cannot reach. */
  readonly lowerVersions?: readonly string[];
}

/** What `muster recover --from` would do with the evidence. */
export interface Recovery extends Pick<CopiesComparison, 'copies' | 'histories'> {
  readonly plan: CopiesPlan;
  /** The arguments of `--from`. */
  readonly inputs: readonly string[];
  /** The argument of `--survivor`, if one is needed. */
  readonly survivor: string | null;
  readonly exportFile: string;
  /** The lines that the result gives to clients, separated by commas. The text is empty for a standalone server. */
  readonly serverList?: string;
  readonly closesSessions?: boolean;
  /** The other histories that have changes of their own. */
  readonly branches: readonly OtherHistory[];
}

/** `keepsLeader` selects the history of the leader instead of the recommended one, and `endId` that of another copy. */
export type PreviewRecovery = (keepsLeader: boolean, endId?: string) => Promise<Result<Recovery, ApiError>>;

/** What a repair has recorded on the servers, until it is verified. */
export interface UnfinishedRepair {
  /** Identifies its incident. */
  readonly id: string;
  readonly time: string;
  /** The `endId` of each history that it has to import. Empty if it has saved a tree from memory instead. */
  readonly endIds: readonly string[];
  /** The computer that has the repair's incident. */
  readonly computer: string;
  readonly folder: string;
}

/** What a person has decided. */
export interface Decisions {
  /** The history to keep. */
  readonly survivor: string | null;
  /** The ids of the losses that are accepted. */
  readonly confirmed: readonly string[];
  /** The transactions whose loss was accepted for an earlier plan. */
  readonly givenUp: readonly IndexRange[];
  /** The `roles` of the server list with which the repair began. */
  readonly approvedRoles?: string | undefined;
}

export interface NamedList {
  /** A person confirms the list with this id. */
  readonly id: string;
  /** The ids and roles in the list, such as "1, 2, 3, 4 (observer)". */
  readonly roles: string;
  readonly lines: readonly string[];
}

export interface UnprovenCopy {
  readonly path: string;
  /** The servers that it came from, if it records them. */
  readonly hosts: readonly string[];
  /** Its server list has no address in common with that of the members. */
  readonly isFromOtherHosts: boolean;
}

export interface RepairSituation extends Decisions {
  /** The members, without those that the operator has given up. */
  readonly members: readonly Member[];
  readonly omitted: readonly Member[];
  /** The sources that the newest list omits, and that have no write of their own. No plan concerns them. */
  readonly retired: readonly {
    readonly id: number | null;
    readonly name: string;
    /**
     * `retired`: it is shown to be a former member, or a person has left it out. Otherwise it may be a new server,
     * which is `notYetListed` if the members will list it after their restart.
     */
    readonly status: 'retired' | 'notListed' | 'notYetListed';
  }[];
  /** The list of the newest data. Null for a standalone server, or if it is unknown. */
  readonly serverList: NamedList | null;
  /** Another list that may be the right one, until a person has chosen. */
  readonly rivalList: NamedList | null;
  readonly topology: 'standalone' | 'ensemble' | 'hierarchical' | 'unknown';
  /** The members change their list with `reconfig`, and not by an edit and a restart. */
  readonly usesReconfig?: boolean;
  /** The groups of a hierarchical quorum. Each maps a server id to its weight. */
  readonly groups: readonly ReadonlyMap<number, number>[];
  readonly majority: number;
  /** The fewest servers that can form a quorum according to any server's list. */
  readonly smallestMajority: number;
  /** All faults, including those of the members. */
  readonly faults: readonly Fault[];
  /** Each names an input that does not belong to this ensemble. */
  readonly foreign: readonly DisplayText[];
  /** The servers whose disks are the only such inputs. `ownId` accepts their data, if it may be this ensemble's. */
  readonly foreignDisks?: { readonly ids: readonly number[]; readonly ownId: string | undefined } | undefined;
  /** The earlier copies that the servers' data does not show to be theirs. */
  readonly unproven: readonly UnprovenCopy[];
  readonly unfinished?: readonly UnfinishedRepair[];
  /** The id of the repair whose earlier evidence this has. */
  readonly ownRepairId?: string | undefined;
  /** The earlier copies and their discrepancies, or null unless a verification was requested. */
  readonly earlier: {
    readonly copies: readonly DataFiles[];
    readonly discrepancies: readonly Discrepancy[];
  } | null;
  /** Previews a recovery. It is null if the input cannot be read a second time. */
  readonly previewRecovery: PreviewRecovery | null;
}
