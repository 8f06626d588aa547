/** The timeline of an ensemble, and the buttons that zoom it. */
import { Maximize2, ZoomIn, ZoomOut } from 'lucide-react';
import { useMemo } from 'react';
import { describeTimeline } from '#api/timeline/describe-timeline.ts';
import { hexId } from '#base/ids.ts';
import { useEngine, useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { clientRoute } from '#renderer/store/clients-route.ts';
import { routeHash } from '#renderer/store/route.ts';
import { IconButton } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { Message } from '#renderer/ui/message.tsx';
import { type LaneCursor, TimelineChart, zoomFactor } from '#renderer/ui/timeline/timeline-chart.tsx';
import { useHasClientPages } from '../client-display/client-link.tsx';
import { FailureText } from '../text/failure-text.tsx';
import { useFormats } from '../text/use-formats.ts';
import type { TimelineHandle } from './use-zoom.ts';

function clientLinkOf(laneKey: string): string | null {
  const [, session] = /^client (\d+)$/.exec(laneKey) ?? [];
  return session === undefined ? null : routeHash(clientRoute(hexId(session)));
}

export function EnsembleTimeline(props: {
  readonly handle: TimelineHandle;
  readonly cursor?: LaneCursor | undefined;
}) {
  const t = useTranslate();
  const localize = useLocalize();
  const { clock } = useFormats();
  const engine = useEngine();
  const hasClientPages = useHasClientPages();
  const { lanes, range, originMs, isOutdated, error } = props.handle;
  // A zoom changes the range in every frame, so the texts depend only on whether it exceeds the response.
  const fromMs = lanes && range && range.fromMs < lanes.fromMs ? lanes.recorded.fromMs : undefined;
  const toMs = lanes && range && range.toMs > lanes.toMs ? Number.POSITIVE_INFINITY : undefined;
  const data = useMemo(
    () =>
      lanes &&
      describeTimeline(
        lanes,
        { engine, localize },
        { fromMs: fromMs ?? lanes.fromMs, toMs: toMs ?? lanes.toMs },
      ),
    [lanes, fromMs, toMs, engine, localize],
  );
  if (error !== null)
    return <Message kind="failed" title={t('lanes.failed')} detail={<FailureText failure={error} />} />;
  if (!data || range === null) return <Message kind="waiting" title={t('app.loading')} />;
  return (
    <div
      aria-busy={isOutdated}
      // Without the slider, nothing else would let the keyboard scroll the lanes.
      tabIndex={props.cursor === undefined ? 0 : undefined}
      className={classNames(
        'flex min-h-0 grow flex-col overflow-y-auto px-3 py-1 contain-strict',
        isOutdated && 'grayscale',
      )}
    >
      <TimelineChart
        label={t('lanes.title')}
        data={data}
        range={range}
        originMs={originMs}
        clock={clock}
        cursor={props.cursor}
        zoom={props.handle}
        linkOf={hasClientPages ? clientLinkOf : undefined}
      />
    </div>
  );
}

/** The buttons zoom around the cursor, or else around the first stop of the writes or the first mark. */
export function ZoomButtons(props: { readonly handle: TimelineHandle; readonly cursorMs: number | null }) {
  const t = useTranslate();
  const { lanes, range, reset, onZoom, isOutdated } = props.handle;
  if (lanes === undefined || range === null) return null;
  const stop = lanes.writes.find(({ state }) => state === 'stopped');
  const aroundMs =
    [props.cursorMs, stop?.fromMs, ...lanes.marks.map(({ atMs }) => atMs)].find(
      (atMs) => typeof atMs === 'number' && atMs >= range.fromMs && atMs <= range.toMs,
    ) ?? range.toMs;
  return (
    <div className="flex items-center">
      {isOutdated && <span className="mr-1 text-xs font-medium text-warn">{t('lanes.outdated')}</span>}
      {lanes.isCoarse && <span className="mr-1 truncate text-xs text-ink-3">{t('lanes.coarse')}</span>}
      <IconButton label={t('lanes.zoomOut')} onClick={() => onZoom(zoomFactor, aroundMs)}>
        <ZoomOut size="1rem" aria-hidden />
      </IconButton>
      <IconButton label={t('lanes.zoomIn')} onClick={() => onZoom(1 / zoomFactor, aroundMs)}>
        <ZoomIn size="1rem" aria-hidden />
      </IconButton>
      <IconButton label={t('lanes.fit')} disabled={reset === null} onClick={() => reset?.()}>
        <Maximize2 size="0.875rem" aria-hidden />
      </IconButton>
    </div>
  );
}
