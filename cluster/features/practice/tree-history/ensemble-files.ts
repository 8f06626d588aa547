/** Tells which files hold the past of a local ensemble, and retains them before its members delete them. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { Outcome } from '#api/errors.ts';
import { epochOf, lastTransaction } from '#api/history/log-ranges.ts';
import { tryFileOperation } from '#control/jobs/file-errors.ts';
import { recordedZxid } from '#control/supervisor/boot-record.ts';
import { historyFolder, memberFolders } from '#control/supervisor/data-folder.ts';
import { type InspectionEnvironment, queryMember } from '#control/supervisor/query-member.ts';
import type { HistorySource } from '#features/shared/tree-files/source.ts';
import { configuredDirectories } from '#zookeeper-files/input/configured-directories.ts';
import type { ServerDirectories } from '#zookeeper-files/input/data-files.ts';
import { RetainedFiles } from './retained-files.ts';

/** A paused member does not respond, and its last report is used instead. */
const queryMsMax = 500;

export class EnsembleFiles {
  readonly retained: RetainedFiles;
  readonly #environment: InspectionEnvironment;

  constructor(environment: InspectionEnvironment) {
    this.#environment = environment;
    this.retained = new RetainedFiles(historyFolder(environment.ensembleStore.path));
  }

  /** Includes every write that was acknowledged before the call. */
  async source(
    backups: readonly string[],
    { isRetained }: { readonly isRetained: boolean },
  ): Outcome<HistorySource> {
    const view = this.#environment.view();
    const committed = [...(await this.#appliedZxids(view)), ...this.#recordedZxids(view)];
    return tryFileOperation(() => {
      const members = trustedMembers(view).map((id) => this.#directoriesOf(id));
      const { directories = members, replacements = [] } = isRetained
        ? this.retained.sourceWith(members)
        : {};
      return {
        engine: this.#environment.ensembleStore.engine === 'zookeeper' ? 'zookeeper' : 'raft',
        cluster: this.#environment.ensembleStore.record.clusterId.toString(16),
        directories: [...directories],
        committed: lastOfEachEpoch(committed),
        replacements,
        backups: [...backups],
      };
    });
  }

  /** Links the new files of the member that was used last, or of another one if that no longer serves. Throws. */
  retain(): void {
    const { retained } = this;
    const view = this.#environment.view();
    const { members, leader } = view;
    const trusted = trustedMembers(view);
    const last = retained.folders.find(({ replacement }) => replacement === null)?.member;
    if (last !== undefined && members.some(({ id }) => id === last)) {
      retained.dropLostLog(last, this.#directoriesOf(last));
      if (isDiverged(view, last)) retained.dropSnapshots(last);
    }
    const serving = members.filter(
      ({ id, process, report }) => trusted.includes(id) && process.kind === 'up' && report?.serving,
    );
    const leading = serving.find(({ id }) => id === leader)?.report;
    // Servers that have lost their files start another history, which uses the same zxids again.
    if (leading && leading.term < epochOf(retained.highestZxid)) retained.clear();
    const member = serving.find(({ id }) => id === last) ?? serving[0];
    if (member !== undefined && leading) retained.add(member.id, this.#directoriesOf(member.id));
  }

  /** Returns what is known of the end of the history, for a caller that is about to stop all members. */
  async readEnd(): Promise<{ readonly afterZxid: number; readonly atMs: number }> {
    const [atMs, view] = [Date.now(), this.#environment.view()];
    const applied = await this.#appliedZxids(view);
    const isServing = view.leader !== null && applied.length > 0;
    return {
      afterZxid: lastTransaction([...applied, ...this.#recordedZxids(view)]),
      atMs: isServing ? atMs : 0,
    };
  }

  /** Any member can have the last transactions. Throws system errors. */
  retainAll(): void {
    for (const id of trustedMembers(this.#environment.view())) this.retained.add(id, this.#directoriesOf(id));
  }

  #directoriesOf(id: number): ServerDirectories {
    const { path, engine } = this.#environment.ensembleStore;
    const { data } = memberFolders(path, id);
    return engine === 'zookeeper' ? configuredDirectories(path, id) : { data, logs: data };
  }

  /** A follower can acknowledge a write before the leader has applied it, so every member is asked. */
  async #appliedZxids(view: EnsembleView): Promise<readonly number[]> {
    const trusted = trustedMembers(view);
    const responses = view.members
      .filter(({ id, process }) => process.kind === 'up' && trusted.includes(id))
      .map(({ id }) => queryMember(this.#environment, id, { kind: 'appliedZxid' }));
    const deadline = sleep(queryMsMax, null, { ref: false });
    const answered = await Promise.all(responses.map((response) => Promise.race([response, deadline])));
    return answered.flatMap((response) => (response?.ok ? response.value.result.zxid : []));
  }

  #recordedZxids(view: EnsembleView): readonly number[] {
    const { ensembleStore } = this.#environment;
    const trusted = trustedMembers(view);
    return [
      ...ensembleStore.record.members
        .filter(({ id }) => trusted.includes(id))
        .map(({ id, incarnation }) =>
          recordedZxid(memberFolders(ensembleStore.path, id).bootFile, incarnation),
        ),
      ...view.members.flatMap(({ id, report }) =>
        report && trusted.includes(id) ? Number(report.zxid) : [],
      ),
    ];
  }
}

function isDiverged({ health }: EnsembleView, id: number): boolean {
  return health.reasons.some(
    (it) => (it.kind === 'diverged' || it.kind === 'memberFenced') && it.member === id,
  );
}

/** Those that are running come first. */
function trustedMembers(view: EnsembleView): readonly number[] {
  return view.members
    .filter(({ membership }) => membership !== 'lost' && membership !== 'creating')
    .filter(({ id, report }) => !isDiverged(view, id) && report?.isStandalone !== true)
    .toSorted((a, b) => Number(b.process.kind === 'up') - Number(a.process.kind === 'up'))
    .map(({ id }) => id);
}

/** The result is the same while nothing is written, however the reports lag. */
function lastOfEachEpoch(zxids: readonly number[]): number[] {
  return [...new Map(zxids.toSorted((a, b) => a - b).map((zxid) => [epochOf(zxid), zxid])).values()];
}
