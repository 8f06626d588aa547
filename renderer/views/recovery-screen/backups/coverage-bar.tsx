/** Time bar showing the ranges in backups (green) or only on the members (amber), gaps and backups (markers). */
import type { MouseEvent } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { useAge } from '../../shared/text/use-age.ts';
import { useFormats } from '../../shared/text/use-formats.ts';
import { findGaps, restorableRanges, type TimeInterval } from './restore-coverage.ts';
import type { CoverageOptions } from './use-coverage.ts';

const minRangeMs = 60_000;
const membersOnlyColors = 'border border-warn bg-warn-soft';

export function CoverageBar({
  coverage,
  selected,
}: {
  readonly coverage: CoverageOptions;
  readonly selected: string | null;
}) {
  const t = useTranslate();
  const { dateTime } = useFormats();
  const ageOf = useAge();
  const { backups, nowMs, logStartMs, cluster } = coverage;
  const ownBackups = backups.filter((backup) => backup.cluster === cluster);
  const oldestMs = Math.min(logStartMs ?? nowMs, ...ownBackups.map(({ takenAtMs }) => takenAtMs));
  const fullRange = { fromMs: Math.min(oldestMs, nowMs - minRangeMs), toMs: nowMs };
  const ranges = restorableRanges(coverage);
  const backedUp = restorableRanges({ ...coverage, logStartMs: null });
  const gaps = findGaps(ranges, { ...fullRange, fromMs: oldestMs });
  const offsetOf = (timeMs: number): string =>
    `${((timeMs - fullRange.fromMs) / (fullRange.toMs - fullRange.fromMs)) * 100}%`;
  const positionOf = ({ fromMs, toMs }: TimeInterval) => ({
    left: offsetOf(fromMs),
    right: `calc(100% - ${offsetOf(toMs)})`,
  });
  return (
    <Panel title={t('backups.coverage')} aside={<Legend />}>
      <div className="px-4 pb-2">
        <TimeTrack fullRange={fullRange} ranges={ranges}>
          {gaps.map((gap) => (
            <span key={gap.fromMs} className="absolute inset-y-0 bg-hatched" style={positionOf(gap)} />
          ))}
          {ranges.map((range) => (
            <span
              key={range.fromMs}
              className={`absolute inset-y-0 rounded-sm ${membersOnlyColors}`}
              style={positionOf(range)}
            />
          ))}
          {backedUp.map((range) => (
            <span
              key={range.fromMs}
              className="absolute inset-y-0 rounded-sm bg-ok"
              style={positionOf(range)}
            />
          ))}
        </TimeTrack>
        <div aria-hidden className="relative h-4">
          {ownBackups.map(({ name, takenAtMs }) => (
            <span
              key={name}
              title={t('backups.backupFrom', { time: dateTime(takenAtMs) })}
              className={`absolute top-1 -ml-1 size-2 rotate-45 rounded-[1px] ${name === selected ? 'z-[1] bg-accent' : 'bg-ink-2'}`}
              style={{ left: offsetOf(takenAtMs) }}
            />
          ))}
        </div>
        <p className="flex justify-between text-xs text-ink-3">
          <span>{dateTime(fullRange.fromMs)}</span>
          <span className={gaps.length === 0 && ownBackups.length > 0 ? '' : 'font-medium text-warn'}>
            {gaps.length === 0
              ? t(ownBackups.length === 0 ? 'backups.noBackup' : 'backups.noGaps', { age: ageOf(oldestMs) })
              : t('backups.gaps', { count: gaps.length })}
          </span>
          <span>{t('common.now')}</span>
        </p>
      </div>
    </Panel>
  );
}

/** A click opens the restore preview for that time. */
function TimeTrack(props: {
  readonly fullRange: TimeInterval;
  readonly ranges: readonly TimeInterval[];
  readonly children: React.ReactNode;
}) {
  const t = useTranslate();
  const { sendCommand, navigate } = useOperations();
  const { fullRange } = props;

  async function pick(event: MouseEvent<HTMLDivElement>): Promise<void> {
    const { left, width } = event.currentTarget.getBoundingClientRect();
    const timeMs = fullRange.fromMs + ((event.clientX - left) / width) * (fullRange.toMs - fullRange.fromMs);
    const found = await sendCommand('log.find', { member: null, position: { kind: 'time', timeMs } });
    if (!found.ok || found.value.index === null) return;
    const { member, index } = found.value;
    const page = await sendCommand('log.read', { member, from: index, count: 1 });
    const before = page.ok ? (page.value.entries[0]?.zxid ?? null) : null;
    if (before !== null) navigate({ screen: 'backups', backup: null, restoring: { path: '/', before } });
  }

  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: keyboard users select from the restore point list.
    // biome-ignore lint/a11y/useKeyWithClickEvents: as above.
    <div
      title={t('backups.selectTime')}
      onClick={(event) => void pick(event)}
      className="relative h-5 cursor-pointer overflow-hidden rounded-sm bg-sunken"
    >
      {props.children}
    </div>
  );
}

function Legend() {
  const t = useTranslate();
  return (
    <span className="flex items-center gap-3 text-xs text-ink-3">
      <span className="flex items-center gap-1.5">
        <span className="h-2 w-4 rounded-sm bg-ok" />
        {t('backups.restorable')}
      </span>
      <span className="flex items-center gap-1.5">
        <span className={`h-2 w-4 rounded-sm ${membersOnlyColors}`} />
        {t('backups.membersOnly')}
      </span>
      <span className="flex items-center gap-1.5">
        <span className="h-2 w-4 rounded-sm bg-sunken bg-hatched" />
        {t('backups.gap')}
      </span>
      <span className="flex items-center gap-1.5">
        <span className="size-2 rotate-45 rounded-[1px] bg-ink-2" />
        {t('backups.backup')}
      </span>
    </span>
  );
}
