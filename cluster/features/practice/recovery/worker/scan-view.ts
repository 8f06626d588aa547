/** Converts a scan of data directories into the view shown by the console and the CLI. */
import type { RecoveryScan, ScannedDirectory } from '#api/recovery/recovery.ts';
import { unreachable } from '#base/assert.ts';
import { zxidOf } from '#base/ids.ts';
import type { Inspection } from '#engine/wal/offline/inspect.ts';
import { termStarts } from '#engine/wal/offline/term-starts.ts';
import { summarizeDirectory } from './directory-content.ts';
import type { DirectoryFinding, FolderScan } from './folder-scan.ts';
import { recommendedSurvivor, startableQuorum } from './preconditions.ts';

const termEndsMax = 32;

export function scanView(scan: FolderScan): RecoveryScan {
  const majority = startableQuorum(scan);
  return {
    recommended: recommendedSurvivor(scan),
    majority: majority === null ? null : [...majority],
    members: scan.members.map(({ member, folder, record, finding, lastBootCount, files }) => ({
      member,
      folder,
      membership: record.membership,
      recordedIncarnation: record.incarnation.toString(16),
      runs: scan.running.includes(member),
      olderCopy: finding.kind === 'readable' && finding.inspection.lives < lastBootCount,
      files,
      directory: directoryView(finding),
    })),
  };
}

function directoryView(finding: DirectoryFinding): ScannedDirectory {
  switch (finding.kind) {
    case 'absent':
    case 'empty':
    case 'unreadable':
      return finding;
    case 'foreign':
      return { kind: finding.kind, ...summarizeDirectory(finding.inspection) };
    case 'readable': {
      const { state } = finding;
      return {
        kind: finding.kind,
        ...summarizeDirectory(finding.inspection),
        state: state.ok ? state.value : null,
        termEnds: termEndsOf(finding.inspection),
        problem: state.ok ? null : state.error,
      };
    }
    default:
      return unreachable(finding);
  }
}

function termEndsOf(inspection: Inspection): string[] {
  // Older snapshots name terms whose ends are no longer in the log.
  const starts = [...termStarts(inspection)]
    .filter(([term]) => term >= inspection.base.term)
    .sort(([a], [b]) => a - b);
  return starts
    .map(([term, start], index) =>
      String(zxidOf(term, Math.max(0, (starts[index + 1]?.[1] ?? inspection.last.index + 1) - start - 1))),
    )
    .slice(-termEndsMax);
}
