/** Controls for time range, grouping, quantile, chart selection and export. */
import { Download, FileImage, FileSpreadsheet, History, ListChecks, Pause, Play, Undo2 } from 'lucide-react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import {
  type MetricsPreferences,
  metricGroupings,
  metricQuantiles,
  metricSpans,
} from '#renderer/store/metrics-preferences.ts';
import { Button } from '#renderer/ui/button.tsx';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { Menu, MenuItem } from '#renderer/ui/menu.tsx';
import { Popover } from '#renderer/ui/popover.tsx';
import { Segmented } from '#renderer/ui/segmented.tsx';
import { useCan } from '../shared/capabilities/use-can.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { useFormats } from '../shared/text/use-formats.ts';
import { quantileLabel } from './chart-definitions.ts';
import type { TimeWindow } from './time-window.ts';
import { useCharts } from './use-charts.ts';

const spanLabels = {
  '5min': 'metrics.span.5min',
  '15min': 'metrics.span.15min',
  hour: 'metrics.span.hour',
  all: 'metrics.span.all',
} as const;
const groupingLabels = { members: 'metrics.perMember', together: 'metrics.aggregated' } as const;

export function MetricsToolbar(props: {
  readonly choice: MetricsPreferences;
  readonly window: TimeWindow;
  readonly onChoose: (change: Partial<MetricsPreferences>) => void;
  readonly onExport: (kind: 'csv' | 'png') => void;
}) {
  const t = useTranslate();
  const { choice, window, onChoose } = props;
  return (
    <div
      role="toolbar"
      aria-label={t('metrics.toolbar')}
      className="flex min-h-10 shrink-0 flex-wrap items-center gap-2 border-b border-line px-3 py-1.5"
    >
      <Segmented
        label={t('metrics.span')}
        value={choice.span}
        choices={metricSpans.map((value) => ({ value, label: t(spanLabels[value]) }))}
        onChoose={(span) => {
          window.live();
          onChoose({ span });
        }}
      />
      <Segmented
        label={t('metrics.grouping')}
        value={choice.grouping}
        choices={metricGroupings.map((value) => ({ value, label: t(groupingLabels[value]) }))}
        onChoose={(grouping) => onChoose({ grouping })}
      />
      {choice.grouping === 'members' && (
        <Segmented
          label={t('metrics.quantile')}
          value={choice.quantile}
          choices={metricQuantiles.map((value) => ({ value, label: t(quantileLabel(value)) }))}
          onChoose={(quantile) => onChoose({ quantile })}
        />
      )}
      <WindowState window={window} />
      <span className="grow" />
      <ChartChoice onChoose={(hidden) => onChoose({ hidden })} />
      <Menu trigger={<Button icon={<Download size="0.875rem" />}>{t('metrics.export')}</Button>}>
        <MenuItem
          icon={<FileSpreadsheet size="0.875rem" />}
          label={t('metrics.exportCsv')}
          onSelect={() => props.onExport('csv')}
        />
        <MenuItem
          icon={<FileImage size="0.875rem" />}
          label={t('metrics.exportPng')}
          onSelect={() => props.onExport('png')}
        />
      </Menu>
    </div>
  );
}

function WindowState({ window }: { readonly window: TimeWindow }) {
  const t = useTranslate();
  const { time } = useFormats();
  const { navigate } = useOperations();
  const hasReplay = useCan('members');
  const { range, isZoomed, pausedAtMs } = window;
  return (
    <>
      {pausedAtMs === null ? (
        <Button icon={<Pause size="0.875rem" />} onClick={window.pause}>
          {t('metrics.pause')}
        </Button>
      ) : (
        <Button tone="primary" icon={<Play size="0.875rem" />} onClick={window.live}>
          {t('metrics.resume')}
        </Button>
      )}
      {isZoomed && (
        <Button icon={<Undo2 size="0.875rem" />} onClick={window.back}>
          {t('metrics.back')}
        </Button>
      )}
      {isZoomed && hasReplay && (
        <Button
          icon={<History size="0.875rem" />}
          onClick={() => navigate({ screen: 'overview', member: null, at: Math.round(range.fromMs) })}
        >
          {t('replay.watch')}
        </Button>
      )}
      <span role="status" className="text-xs whitespace-nowrap text-ink-3">
        {isZoomed
          ? t('metrics.zoomed', { from: time(range.fromMs), to: time(range.toMs) })
          : pausedAtMs !== null && t('metrics.pausedAt', { time: time(pausedAtMs) })}
      </span>
    </>
  );
}

function ChartChoice({ onChoose }: { readonly onChoose: (hidden: MetricsPreferences['hidden']) => void }) {
  const t = useTranslate();
  const { available: metricCharts, hidden } = useCharts();
  const shown = metricCharts.filter(({ name }) => !hidden.includes(name)).length;
  return (
    <Popover
      label={t('metrics.charts')}
      trigger={
        <Button icon={<ListChecks size="0.875rem" />}>
          {t('metrics.chartsShown', { shown, total: metricCharts.length })}
        </Button>
      }
    >
      <ul className="grid grid-cols-2 gap-x-3 gap-y-1.5">
        {metricCharts.map(({ name, title }) => (
          <li key={name}>
            <Checkbox
              label={t(title)}
              checked={!hidden.includes(name)}
              onChange={(checked) =>
                onChoose(checked ? hidden.filter((other) => other !== name) : [...hidden, name])
              }
            />
          </li>
        ))}
      </ul>
      <div className="mt-3 flex gap-2">
        <Button onClick={() => onChoose([])}>{t('metrics.allCharts')}</Button>
        <Button onClick={() => onChoose(null)}>{t('metrics.defaultCharts')}</Button>
      </div>
    </Popover>
  );
}
