/** Converts a recovery plan into the preview shown by the console and the CLI. */
import type { RecoveryPlan, RecoveryPrecondition, RecoveryPreview } from '#api/recovery/recovery.ts';
import { recoveryEntriesMax } from '#api/recovery/recovery.ts';
import { logIndex } from '#base/ids.ts';
import { toLogEntryView } from '#engine/replica/log-reader.ts';
import type { Inspection } from '#engine/wal/offline/inspect.ts';
import type { EntryRange } from '#engine/wal/offline/recovery-plan.ts';
import { termAt } from '#features/shared/tree-files/worker/replay.ts';
import { recoveryMessages } from '#i18n/messages/recovery.en.ts';
import { directoryName, type FolderScan } from './folder-scan.ts';
import { type PlannedRecovery, planForcedRecovery } from './force.ts';
import { compareWithCommit } from './known-loss.ts';
import { scanView } from './scan-view.ts';

/** Without a survivor, returns only the scan. */
export function previewRecovery(survivor: number | null, scan: FolderScan): RecoveryPreview {
  const planned = survivor === null ? null : planForcedRecovery(survivor, scan);
  return {
    scan: scanView(scan),
    plan: planned?.ok === true ? planView(planned.value, scan) : null,
    refusals: planned?.ok === false ? [...planned.error] : [],
  };
}

function planView(planned: PlannedRecovery, scan: FolderScan): RecoveryPlan {
  const { id, survivor, lost, plan } = planned;
  const unreadable = scan.members.filter(
    ({ member, finding }) => member !== survivor && finding.kind !== 'readable',
  );
  const inspection = inspectionOf(scan, directoryName(survivor));
  const commitBounds = inspection === null ? [] : compareWithReports(inspection, scan);
  const committedAtLeast = Math.max(plan.committedAtLeast, ...commitBounds.map(({ committed }) => committed));
  const from = logIndex(Math.max(plan.mayCommit?.from ?? plan.last.index + 1, committedAtLeast + 1));
  return {
    id,
    survivor,
    preconditions: preconditionsOf(planned, scan),
    kept: { first: 1, last: plan.last, committedAtLeast },
    lostAtLeast: Math.max(0, ...commitBounds.map((bounds) => bounds.lost)),
    committed: from > plan.last.index ? null : rangeView(inspection, { from, to: plan.last.index }),
    lost: plan.lost.map((range) => ({
      holder: range.holder,
      ...rangeView(inspectionOf(scan, range.holder), range),
    })),
    unseen: unreadable.map(({ member }) => member),
    appended: { index: plan.last.index + 1, term: plan.term },
    givenUp: [...lost],
    removedIncarnations: plan.membership.removed.length,
    warnings: [...plan.warnings],
    contradictions: scan.comparison.divergences
      .filter(({ difference }) => difference === 'content')
      .map(({ names, index }) => ({
        members: scan.members
          .map(({ member }) => member)
          .filter((member) => names.includes(directoryName(member))),
        index,
      })),
  };
}

/** Ignores members removed by an earlier recovery, whose reports refer to a discarded history. */
function compareWithReports(inspection: Inspection, { members }: FolderScan) {
  const { base, last } = inspection;
  const log = {
    base: base.index,
    last: last.index,
    termAt: (index: number) => termAt(inspection, logIndex(index)),
  };
  return members.flatMap(({ record, reported }) =>
    reported === null || record.membership === 'lost' ? [] : compareWithCommit(log, reported),
  );
}

function preconditionsOf(
  { survivor, lost }: PlannedRecovery,
  { members, running }: FolderScan,
): RecoveryPrecondition[] {
  const states = members.flatMap(({ member, finding }) =>
    lost.includes(member) ? [`${member} (${finding.kind})`] : [],
  );
  const toStop = running.length === 0 ? null : running.join(', ');
  return [
    {
      kind: 'permanence',
      state: 'yours',
      what: recoveryMessages.confirmPermanentLoss({ states: states.join(', ') || 'none' }),
    },
    {
      kind: 'fence',
      state: toStop === null ? 'holds' : 'planned',
      what:
        toStop === null
          ? recoveryMessages.fenceRemoved
          : recoveryMessages.stopAndFenceRemoved({ members: toStop }),
    },
    {
      kind: 'backup',
      state: 'planned',
      what: recoveryMessages.archiveSurvivor({ survivor }),
    },
  ];
}

function rangeView(inspection: Inspection | null, { from, to }: EntryRange) {
  const first = Math.max(from, to - recoveryEntriesMax + 1);
  const entries = inspection?.entries(logIndex(first), to - first + 1) ?? [];
  return { from, to, entries: entries.map((entry) => toLogEntryView(entry, null)) };
}

function inspectionOf({ members }: FolderScan, name: string): Inspection | null {
  const finding = members.find(({ member }) => directoryName(member) === name)?.finding;
  return finding?.kind === 'readable' ? finding.inspection : null;
}
