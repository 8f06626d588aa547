/** Explains why the requested point in a recording cannot be shown. */
import type { NoRecordingReason, RecordingOutline } from '#api/history/recording.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { FailureText } from '../text/failure-text.tsx';
import { useFormats } from '../text/use-formats.ts';
import type { Replay } from './use-replay.ts';

const startReasonLabels = {
  start: 'replay.startsAtLaunch',
  room: 'replay.startsAtRetention',
  clock: 'replay.startsAtClockChange',
} as const satisfies Record<RecordingOutline['begins'], string>;

const unavailableLabels = {
  missing: { title: 'replay.missing', detail: 'replay.missingDetail' },
  damaged: { title: 'replay.damaged', detail: 'replay.damagedDetail' },
  foreign: { title: 'replay.unsupported', detail: 'replay.unsupportedDetail' },
} as const satisfies Record<NoRecordingReason, object>;

/** True if the requested state cannot be loaded, as opposed to still loading. */
export function isReplayUnavailable({ atMs, shown, problem, outline }: Replay): boolean {
  return atMs !== null && shown === null && (problem !== null || isTooOld({ atMs, outline }));
}

function isTooOld({ atMs, outline }: Pick<Replay, 'atMs' | 'outline'>): boolean {
  const firstMs = outline?.parts[0]?.fromMs ?? null;
  return atMs !== null && firstMs !== null && atMs < firstMs;
}

export function ReplayUnavailable({ replay }: { readonly replay: Replay }) {
  const t = useTranslate();
  const { dateTime } = useFormats();
  const { outline, problem } = replay;
  const firstMs = outline?.parts[0]?.fromMs ?? 0;
  if (isTooOld(replay)) {
    const detail = startReasonLabels[outline?.begins ?? 'start'];
    return (
      <Message kind="empty" title={t('replay.outOfRange')} detail={t(detail, { time: dateTime(firstMs) })}>
        <Button onClick={() => replay.seek(firstMs)}>{t('replay.toFirst')}</Button>
      </Message>
    );
  }
  if (problem?.kind === 'unrecorded') {
    const { title, detail } = unavailableLabels[problem.why];
    return (
      <Message kind={problem.why === 'missing' ? 'empty' : 'failed'} title={t(title)} detail={t(detail)} />
    );
  }
  return (
    <Message
      kind="failed"
      title={t('replay.failed')}
      detail={problem === null ? null : <FailureText failure={problem.failure} />}
    />
  );
}
