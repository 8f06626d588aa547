/** Explains why the requested point in a recording cannot be shown. */
import type { RecordingOutline, WhyUnrecorded } from '../../../cluster/api/recording.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { Button } from '../../ui/button.tsx';
import { Message } from '../../ui/message.tsx';
import { FailureText } from '../failure-text.tsx';
import { useFormats } from '../use-formats.ts';
import type { Replay } from './use-replay.ts';

const begins = {
  start: 'replay.startsAtLaunch',
  room: 'replay.startsAtRetention',
  clock: 'replay.startsAtClockChange',
} as const satisfies Record<RecordingOutline['begins'], string>;

const unrecorded = {
  missing: { title: 'replay.missing', why: 'replay.missingDetail' },
  damaged: { title: 'replay.damaged', why: 'replay.damagedDetail' },
  foreign: { title: 'replay.unsupported', why: 'replay.unsupportedDetail' },
} as const satisfies Record<WhyUnrecorded, object>;

/** True if the requested state cannot be loaded, as opposed to still loading. */
export function isLacking({ atMs, shown, trouble, outline }: Replay): boolean {
  return atMs !== null && shown === null && (trouble !== null || isTooOld({ atMs, outline }));
}

function isTooOld({ atMs, outline }: Pick<Replay, 'atMs' | 'outline'>): boolean {
  const firstMs = outline?.parts[0]?.fromMs ?? null;
  return atMs !== null && firstMs !== null && atMs < firstMs;
}

export function NotThere({ replay }: { readonly replay: Replay }) {
  const t = useTranslate();
  const { dateTime } = useFormats();
  const { outline, trouble } = replay;
  const firstMs = outline?.parts[0]?.fromMs ?? 0;
  if (isTooOld(replay)) {
    const why = begins[outline?.begins ?? 'start'];
    return (
      <Message kind="empty" title={t('replay.outOfRange')} detail={t(why, { time: dateTime(firstMs) })}>
        <Button onClick={() => replay.seek(firstMs)}>{t('replay.toFirst')}</Button>
      </Message>
    );
  }
  if (trouble?.kind === 'unrecorded') {
    const { title, why } = unrecorded[trouble.why];
    return <Message kind={trouble.why === 'missing' ? 'empty' : 'failed'} title={t(title)} detail={t(why)} />;
  }
  return (
    <Message
      kind="failed"
      title={t('replay.failed')}
      detail={trouble === null ? null : <FailureText failure={trouble.failure} />}
    />
  );
}
