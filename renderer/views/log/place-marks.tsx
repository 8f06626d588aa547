/** Badges that mark a member's persisted, commit, applied and snapshot indexes. */
import type { MemberView } from '../../../cluster/api/ensemble.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import type { MemberLog } from '../../store/log.ts';

type Place = 'persisted' | 'commit' | 'applied' | 'snapshot';

const looks = {
  persisted: { letter: 'D', label: 'log.place.persisted', className: 'border-line-strong text-ink-2' },
  commit: { letter: 'C', label: 'log.place.commit', className: 'border-accent text-accent' },
  applied: { letter: 'A', label: 'log.place.applied', className: 'border-ok text-ok' },
  snapshot: { letter: 'S', label: 'log.place.snapshot', className: 'border-warn text-warn' },
} as const satisfies Record<Place, unknown>;

export function PlaceMark({ place }: { readonly place: Place }) {
  const t = useTranslate();
  const { letter, label, className } = looks[place];
  return (
    <abbr
      title={t(label)}
      className={`inline-flex h-4 w-4 shrink-0 items-center justify-center rounded-sm border bg-surface font-mono text-2xs font-semibold no-underline ${className}`}
    >
      {letter}
    </abbr>
  );
}

export function placesAt(
  index: number,
  { member, log }: { readonly member: MemberView; readonly log: MemberLog | undefined },
): readonly Place[] {
  const places: Place[] = [];
  if (member.report?.snapshots.some((snapshot) => snapshot.index === index) === true) places.push('snapshot');
  if (member.report?.persisted === index) places.push('persisted');
  if (log?.commit === index) places.push('commit');
  if (log?.applied === index) places.push('applied');
  return places;
}
