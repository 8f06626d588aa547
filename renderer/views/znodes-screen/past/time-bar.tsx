/** The time control of the Znodes screen. */
import { ChevronLeft, ChevronRight, History } from 'lucide-react';
import { type FormEvent, useState } from 'react';
import type { HistoryOverview } from '#api/tree/tree-history.ts';
import { escapeControls } from '#base/command-text.ts';
import { hexId } from '#base/ids.ts';
import { parseMoment } from '#renderer/format/moment-text.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { ofRun, type PastRoute, pastAt } from '#renderer/store/past-route.ts';
import { selectPast, selectPath } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button, IconButton } from '#renderer/ui/button.tsx';
import { Select, TextInput } from '#renderer/ui/field.tsx';
import { useLastKnown } from '../../shared/commands/use-last-known.ts';
import { useQuery } from '../../shared/commands/use-query.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import { halfDayMs, locateInput, selectPastTime } from './moment.ts';
import { TimeStrip } from './time-strip.tsx';
import { useTimeTravel } from './use-time-travel.ts';

const pollMs = 2_000;
const spansMs = [60_000, 600_000, 3_600_000];

export function TimeBar() {
  const t = useTranslate();
  const { elapsed } = useFormats();
  const past = useSelect(selectPast);
  const path = escapeControls(useSelect(selectPath));
  const timeMs = useSelect(selectPastTime);
  const [spanMs, setSpanMs] = useState<number | null>(null);
  const { query } = useQuery('history.read', { ...ofRun(past), spanMs }, { everyMs: pollMs });
  const overview = useLastKnown(query.last?.value);
  const against = past?.against ? pastAt(past.against, past.run) : null;
  const againstMs =
    useQuery('history.locate', locateInput(against), { isEnabled: against !== null }).query.last?.value
      .atMs ?? null;
  const { show, drag, step, stop } = useTimeTravel();
  const failure =
    typeof stop === 'object' && stop !== null ? stop : query.kind === 'failed' ? query.failure : null;
  return (
    <section aria-label={t('past.control')} className="shrink-0">
      <div className="flex items-center gap-1.5 bg-surface px-2.5 pb-1.5">
        <IconButton label={t('past.back', { path })} onClick={() => void step('back')}>
          <ChevronLeft size="1rem" aria-hidden />
        </IconButton>
        <IconButton
          label={t('past.forward', { path })}
          disabled={!past?.at}
          onClick={() => void step('forward')}
        >
          <ChevronRight size="1rem" aria-hidden />
        </IconButton>
        {overview === undefined ? (
          <p className="grow truncate text-xs text-ink-3">{failure === null && t('past.reading')}</p>
        ) : (
          <>
            <Reach overview={overview} />
            <TimeStrip
              overview={overview}
              showsFailures={!past?.run}
              timeMs={timeMs}
              againstMs={against && againstMs}
              onSelect={(chosen) => void drag(chosen ?? (past?.run ? overview.toMs : null))}
            />
          </>
        )}
        <Select
          aria-label={t('past.span')}
          value={spanMs ?? ''}
          onChange={({ target }) => setSpanMs(Number(target.value) || null)}
        >
          <option value="">{t('past.spanAll')}</option>
          {spansMs.map((ms) => (
            <option key={ms} value={ms}>
              {t('past.spanLast', { duration: elapsed(ms) })}
            </option>
          ))}
        </Select>
        <MomentField endMs={overview?.toMs} onEnter={show} />
      </div>
      {stop !== null || failure !== null ? (
        <div role="status" className="bg-surface px-3 pb-1.5 text-xs text-warn">
          {failure !== null ? (
            <FailureText failure={failure} />
          ) : (
            t(stop === 'first' ? 'past.noEarlier' : 'past.noLater', { path })
          )}
        </div>
      ) : null}
      {past !== null && <PastBanner past={past} againstMs={againstMs} />}
    </section>
  );
}

/** The start of the strip, and how far back the history reaches. */
function Reach({ overview }: { readonly overview: HistoryOverview }) {
  const t = useTranslate();
  const { time, dateTime } = useFormats();
  const { first, fromMs, toMs, isComplete, isReading } = overview;
  const since = { time: dateTime(first.atMs ?? toMs), zxid: hexId(first.zxid) };
  return (
    <span
      title={t(isComplete ? 'past.complete' : 'past.reach', since)}
      className="text-xs whitespace-nowrap text-ink-3"
    >
      {isReading
        ? t('past.readingOlder')
        : t('past.since', { time: (toMs - fromMs > halfDayMs ? dateTime : time)(fromMs) })}
    </span>
  );
}

function MomentField(props: {
  readonly endMs: number | undefined;
  readonly onEnter: (moment: Pick<PastRoute, 'at' | 'timeMs'>) => void;
}) {
  const t = useTranslate();
  const nowMs = useSelect((state) => state.nowMs);
  const [text, setText] = useState('');
  const [isInvalid, setInvalid] = useState(false);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    const moment = parseMoment(text, props.endMs ?? nowMs);
    setInvalid(moment === null);
    if (moment !== null)
      props.onEnter(
        moment.kind === 'zxid'
          ? { at: moment.zxid, timeMs: null }
          : { at: null, timeMs: Math.floor(moment.timeMs) },
      );
  };
  return (
    <form onSubmit={submit} className="relative">
      <TextInput
        aria-label={t('past.field')}
        aria-invalid={isInvalid}
        title={t('past.fieldHelp')}
        placeholder={t('past.field')}
        value={text}
        onChange={({ target }) => {
          setText(target.value);
          setInvalid(false);
        }}
        className="w-28 font-mono text-xs"
      />
      {isInvalid && (
        <p
          role="alert"
          className="absolute top-8 right-0 z-10 w-64 rounded-md bg-surface p-2 text-xs text-bad shadow-overlay"
        >
          {t('past.fieldHelp')}
        </p>
      )}
    </form>
  );
}

function PastBanner({ past, againstMs }: { readonly past: PastRoute; readonly againstMs: number | null }) {
  const t = useTranslate();
  const { clock, dateTime } = useFormats();
  const { navigate } = useOperations();
  const path = useSelect(selectPath);
  const timeMs = useSelect(selectPastTime);
  const go = (to: PastRoute | null) => navigate({ screen: 'znodes', path, past: to });
  const other = past.against && (againstMs === null ? hexId(past.against) : clock(againstMs));
  return (
    <div className="flex flex-wrap items-center gap-x-3 gap-y-1 border-t-2 border-warn bg-warn-soft px-3 py-1 text-sm">
      <p
        role="status"
        className="flex items-center gap-1.5 font-semibold text-warn"
        title={timeMs === null ? undefined : dateTime(timeMs)}
      >
        <History size="1rem" aria-hidden />
        {t(past.run === null ? 'past.banner' : 'past.bannerOfRun', {
          time: timeMs === null ? '…' : clock(timeMs),
        })}
      </p>
      {past.at !== null && <span className="font-mono text-xs text-ink-2">zxid {hexId(past.at)}</span>}
      <span className="grow text-xs text-ink-2">
        {other
          ? t('past.comparedWith', { time: other })
          : t(past.run === null ? 'past.comparedWithNow' : 'past.comparedWithEnd')}
      </span>
      <Button
        disabled={past.at === null}
        hint={past.against === null ? t('past.pinHelp') : null}
        onClick={() => go({ ...past, against: past.against === null ? past.at : null })}
      >
        {t(past.against === null ? 'past.pin' : 'past.unpin')}
      </Button>
      <Button tone="primary" onClick={() => go(null)}>
        {t('past.toNow')}
      </Button>
    </div>
  );
}
