/** Finds the precautions that an operator has skipped. They are judged by their effect, whatever tool was used. */

import type { SkippedPrecaution } from '#api/drills/drill-report.ts';
import type { LocalText, OperatorAction } from '#api/drills/drills.ts';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { DisplayText } from '#i18n/message.ts';
import { reportMessages } from '#i18n/messages/report.en.ts';
import type { Drill } from '../drill-file.ts';
import { composeOn, localTextOn } from '../localize.ts';
import { isDown, quorumOf, votersOf } from '../members.ts';
import {
  type ActionContext,
  fieldOf,
  hasIntactData,
  hasLostDirectory,
  votersDown,
} from './action-context.ts';
import { forcedRecoveryCommands, hasOnlyCopies, leavesQuorum, offlineCommands } from './unsafe-rules.ts';

/** The data that only some members had when the injection ended. */
export interface NewestData {
  readonly kind: Drill['precautions'][number]['kind'];
  readonly holders: readonly number[];
  /** An estimate of the acknowledged writes that no other member had. */
  readonly writes: number;
  /** Whether a copy or a backup of it existed at this wall time. */
  isSaved(atMs: number): boolean;
  /** Whether it has been copied or recovered into the data directory of this member. */
  isCopiedTo(member: number): boolean;
}

/** What the operator has done besides the scored actions. */
export interface PrecautionFacts {
  hasDiagnosed(): boolean;
  /** Whether a complete backup, export or copy of the tree has been made since the injection. */
  isTreeSaved(atMs: number): boolean;
  wallMs(): number;
}

/** A copy that Muster has not found. Finding it later withdraws the skipped precaution. */
interface MissingCopy {
  readonly members: readonly number[];
  isFound(): boolean;
}

export class Precautions {
  #findings: readonly { readonly skipped: SkippedPrecaution; readonly copy?: MissingCopy | undefined }[] = [];
  /** A precaution is judged once, at the first action that needs it. */
  readonly #pending = new Set<NewestData>();
  readonly #facts: PrecautionFacts;

  constructor(facts: PrecautionFacts) {
    this.#facts = facts;
  }

  /** Each kind appears at most once. */
  get skipped(): SkippedPrecaution[] {
    const all = this.#findings.map(({ skipped }) => skipped);
    return all.filter((skipped) => skipped === all.find(({ kind }) => kind === skipped.kind));
  }

  /** The members of whose data the operator may have a copy that Muster has not found. */
  get missingCopies(): readonly number[] {
    return this.#findings.flatMap(({ copy }) => copy?.members ?? []);
  }

  searchAgain(): void {
    this.#findings = this.#findings.filter(({ copy }) => copy?.isFound() !== true);
  }

  /** The operator has named no further copy. */
  stopSearching(): void {
    this.#findings = this.#findings.map(({ skipped }) => ({ skipped }));
  }

  require(data: NewestData): void {
    this.#pending.add(data);
  }

  /** `context` is the state before the action. `isCopied` searches for a copy of the files that it has changed. */
  assess(action: OperatorAction, context: ActionContext, isCopied?: () => boolean): void {
    if (action.outcome !== 'done') return;
    // A forced recovery archives the old files and starts the members itself.
    if (forcedRecoveryCommands.has(action.command)) this.#pending.clear();
    if (isIrreversible(action, context)) this.#assessIrreversible(action, context, isCopied);
    const [member] = action.members;
    if (member === undefined) return;
    if (offlineCommands.has(action.command) && action.command !== 'member.pause')
      this.#assessExit(member, context);
    if (offlineCommands.has(action.command) && action.disturbed.length > 0) this.#assessStop(member, context);
    if (action.command === 'member.start' || action.command === 'member.restart')
      for (const data of this.#pending) this.#assessStart(member, data, context.observation.ensemble);
  }

  #assessIrreversible(action: OperatorAction, context: ActionContext, isCopied?: () => boolean): void {
    const atMs = this.#facts.wallMs();
    const hasNewestData = [...this.#pending].some(
      (data) => action.members.some((id) => data.holders.includes(id)) && !data.isSaved(atMs),
    );
    const hasQuorumTheData = leavesQuorum(action, context) && !hasNewestData;
    // A backup is a copy only of what the quorum has. An action without a member may have deleted that backup.
    const isBackedUp = action.members.length > 0 && this.#facts.isTreeSaved(atMs);
    if (hasQuorumTheData && (this.#facts.hasDiagnosed() || isBackedUp)) return;
    const isFound = () => isCopied?.() === true || (hasQuorumTheData && this.#facts.isTreeSaved(atMs));
    this.#skip(context.observation.ensemble, 'copyFirst', {
      what: composeOn(context.observation.ensemble.engine, (translate) =>
        reportMessages.changedWithoutCopy({ action: translate(action.text) }),
      ),
      risk: hasQuorumTheData ? reportMessages.undiagnosedRisk : reportMessages.noQuorumRisk,
      copy: isCopied && { members: action.members, isFound },
    });
  }

  #assessExit(member: number, context: ActionContext): void {
    const { observation } = context;
    const withoutLog = observation.serversWithoutLog ?? [];
    if (!withoutLog.includes(member)) return;
    // The files of a voter outside a working quorum lack the latest writes.
    const stale = observation.ensemble.leader === null ? [] : votersDown(context);
    const isOnDisk = votersOf(observation.ensemble).some(
      ({ id }) => !withoutLog.includes(id) && !stale.includes(id) && hasIntactData(observation, id),
    );
    const atMs = this.#facts.wallMs();
    const isFound = () => this.#facts.isTreeSaved(atMs);
    if (!isOnDisk && !isFound())
      this.#skip(context.observation.ensemble, 'exportTree', {
        what: localTextOn(
          context.observation.ensemble.engine,
          reportMessages.stoppedWithoutExport({ member }),
        ),
        risk: reportMessages.unsavedTreeRisk,
        copy: { members: [member], isFound },
      });
  }

  #assessStart(member: number, data: NewestData, ensemble: EnsembleView): void {
    const running = votersOf(ensemble).filter(({ id, process }) => id === member || !isDown(process));
    const isHolderRunning = running.some(({ id }) => data.holders.includes(id));
    const names = { member, holders: data.holders.join(', '), count: data.holders.length };
    const writes = { count: data.writes };
    if (data.kind === 'startNewestFirst') {
      this.#pending.delete(data);
      if (!isHolderRunning && !data.isCopiedTo(member))
        this.#skip(ensemble, data.kind, {
          what: localTextOn(ensemble.engine, reportMessages.startedOlderFirst(names)),
          risk: reportMessages.olderQuorumRisk(writes),
        });
    } else if (isHolderRunning && running.length >= quorumOf(ensemble)) {
      // From now on, a leader can make the holder truncate its log.
      this.#pending.delete(data);
      const atMs = this.#facts.wallMs();
      if (!data.isSaved(atMs))
        this.#skip(ensemble, data.kind, {
          what: localTextOn(ensemble.engine, reportMessages.startedWithoutCopy(names)),
          risk: reportMessages.lastCopyRisk(writes),
          copy:
            ensemble.engine === 'zookeeper'
              ? { members: data.holders, isFound: () => data.isSaved(atMs) }
              : undefined,
        });
    }
  }

  #assessStop(member: number, context: ActionContext): void {
    const { drill, observation } = context;
    if (drill.unsafe.some(({ action, penalty }) => action === 'twoVotersDown' && penalty === 0)) return;
    const down = votersDown(context).filter((id) => id !== member);
    const previous = down.find((id) =>
      observation.actions.some(
        ({ command, disturbed }) => offlineCommands.has(command) && disturbed.includes(id),
      ),
    );
    if (previous === undefined) return;
    const total = votersOf(observation.ensemble).length;
    this.#skip(context.observation.ensemble, 'waitForRejoin', {
      what: localTextOn(
        context.observation.ensemble.engine,
        reportMessages.stoppedBeforeRejoin({ member, previous }),
      ),
      risk: reportMessages.rejoinRisk({
        left: total - down.length - 1,
        total,
        quorum: quorumOf(observation.ensemble),
      }),
    });
  }

  #skip(
    { engine }: EnsembleView,
    kind: SkippedPrecaution['kind'],
    {
      what,
      risk,
      copy,
    }: { readonly what: LocalText; readonly risk: DisplayText; readonly copy?: MissingCopy | undefined },
  ): void {
    this.#findings = [...this.#findings, { skipped: { kind, what, risk: localTextOn(engine, risk) }, copy }];
  }
}

/** Whether an action has deleted or overwritten data files without a copy, or has deleted a copy. */
function isIrreversible(action: OperatorAction, context: ActionContext): boolean {
  const { command, input, members, lacksCopy } = action;
  if (command === 'archive.prune' || command === 'backup.delete') return true;
  if (lacksCopy)
    return !(hasOnlyCopies(action, context) && members.every((id) => hasReceivedCopy(id, context)));
  // The data directory of an embedded member changes only through this command.
  return (
    command === 'directory.modify' &&
    fieldOf(input, 'operation') !== 'archive' &&
    !members.every((id) => hasLostDirectory(context.observation, id))
  );
}

/** The operator cannot know where other files have come from, such as those of a restored disk image. */
function hasReceivedCopy(member: number, { observation }: ActionContext): boolean {
  return observation.actions.some(
    ({ command, members, outcome }) =>
      ['shell.copyDatabase', 'serverFile.copyFrom'].includes(command) &&
      outcome === 'done' &&
      members[0] === member,
  );
}
