/** Badges that mark a member's persisted, commit, applied and snapshot indexes. */

import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { MemberLog } from '#renderer/store/log.ts';
import type { LogColumn } from '#renderer/store/log-columns.ts';

export type Marker = 'persisted' | 'commit' | 'applied' | 'snapshot';

const styles = {
  persisted: { letter: 'D', label: 'log.marker.persisted', className: 'border-line-strong text-ink-2' },
  commit: { letter: 'C', label: 'log.marker.commit', className: 'border-accent text-accent' },
  applied: { letter: 'A', label: 'log.marker.applied', className: 'border-ok text-ok' },
  snapshot: { letter: 'S', label: 'log.marker.snapshot', className: 'border-warn text-warn' },
} as const satisfies Record<Marker, unknown>;

/** In a cell that stands for all members, `members` are those whose index it is. */
export function IndexMarker({
  marker,
  members,
}: {
  readonly marker: Marker;
  readonly members?: readonly number[];
}) {
  const t = useTranslate();
  const { letter, label, className } = styles[marker];
  return (
    <abbr
      title={t(label)}
      className={`inline-flex h-4 min-w-4 px-0.5 shrink-0 items-center justify-center rounded-sm border bg-surface font-mono text-2xs font-semibold no-underline ${className}`}
    >
      {letter}
      {members && <span className="ml-1 font-normal">{members.join()}</span>}
    </abbr>
  );
}

export function markersAt(
  index: number,
  { member, log }: { readonly member: LogColumn; readonly log: MemberLog | undefined },
): readonly Marker[] {
  const markers: Marker[] = [];
  if (log?.files !== undefined) {
    if (log.files.snapshots.includes(index)) markers.push('snapshot');
    return log.applied === index ? [...markers, 'applied'] : markers;
  }
  if (member.report?.snapshots.some((snapshot) => snapshot.index === index) === true)
    markers.push('snapshot');
  if (member.report?.persisted === index) markers.push('persisted');
  if (log?.commit === index) markers.push('commit');
  if (log?.applied === index) markers.push('applied');
  return markers;
}

/** Transaction log files show neither what is durable nor what is committed. */
export function IndexMarkerLegend({ hasFiles }: { readonly hasFiles: boolean }) {
  const t = useTranslate();
  const markers: readonly Marker[] = hasFiles
    ? ['applied', 'snapshot']
    : ['persisted', 'commit', 'applied', 'snapshot'];
  return (
    <span className="flex min-w-0 gap-3">
      {markers.map((marker) => (
        <span key={marker} title={t(styles[marker].label)} className="flex min-w-0 items-center gap-1">
          <IndexMarker marker={marker} />
          <span className="truncate">{t(styles[marker].label)}</span>
        </span>
      ))}
    </span>
  );
}
