/** Report of a drill run, with comparison, replay, export and rerun actions. */

import { ArrowLeft, Download, Printer, RotateCcw } from 'lucide-react';
import { Portal } from 'radix-ui';
import { useEffect, useState } from 'react';
import type { CommandOutput } from '#api/commands.ts';
import { currentFormula } from '#api/drills/drill-report.ts';
import { desktopBridge } from '#renderer/bridge/desktop.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { entryRoutes, routeHash } from '#renderer/store/route.ts';
import { selectPreferences } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Banner } from '#renderer/ui/banner.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Select } from '#renderer/ui/field.tsx';
import { Menu, MenuHeading, MenuItem } from '#renderer/ui/menu.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { Segmented } from '#renderer/ui/segmented.tsx';
import { StepThroughButton } from '../overview-screen/experiments/step-through-button.tsx';
import { useCommand } from '../shared/commands/use-command.ts';
import { useQuery } from '../shared/commands/use-query.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { FailureText } from '../shared/text/failure-text.tsx';
import { useFormats } from '../shared/text/use-formats.ts';
import { ActiveDrillBanner } from './active-drill-banner.tsx';
import { ContinueButtons } from './continue-buttons.tsx';
import { engineLabels } from './drill-engine.tsx';
import { DrillReplay } from './drill-replay.tsx';
import { practiceModeLabel } from './practice-mode.tsx';
import { ReportFrame } from './report-frame.tsx';
import { operatorText } from './run-labels.ts';
import { reportRoute } from './run-selectors.ts';
import { useStartDrill } from './use-start-drill.ts';

/** `at` is the replay position; null shows the report. */
export function ReportPage({
  run,
  replayAtMs,
}: {
  readonly run: string;
  readonly replayAtMs: number | null;
}) {
  const t = useTranslate();
  const { language } = useSelect(selectPreferences);
  const [comparedRun, setComparedRun] = useState<string | null>(null);
  const input = { run, beside: comparedRun, format: 'html', language, provisional: true } as const;
  const { query, refetch } = useQuery('drill.document', input);
  // The report changes with each verdict that is checked.
  const progress = useSelect(({ drill }) => (drill?.run === run ? `${drill.phase} ${drill.checked}` : null));
  useEffect(() => {
    if (progress !== null) refetch();
  }, [progress, refetch]);
  const document = query.last?.value ?? null;
  const isEnabled = document !== null && !document.isProvisional;
  const hasFailed = document?.hasFailed === true;
  const failures = useQuery('account.list', { run }, { isEnabled }).query.last?.value ?? [];
  if (document?.isProvisional) return <ReportFrame page={document.text} />;
  return (
    <div className="flex min-h-full flex-col">
      <ActiveDrillBanner />
      <div
        role="toolbar"
        aria-label={t('drillReport.tools')}
        className="sticky top-0 z-10 flex flex-wrap items-center gap-2 border-b border-line bg-surface px-5 py-1.5"
      >
        <a
          href={routeHash(
            document?.order == null
              ? entryRoutes.drills
              : {
                  screen: 'drills',
                  drill: document.order.drill,
                  run: null,
                  unassisted: document.order.unassisted,
                },
          )}
          className="mr-auto inline-flex items-center gap-1 rounded text-ink-2 hover:text-ink"
        >
          <ArrowLeft size="0.875rem" aria-hidden />
          {t('drillReport.back')}
        </a>
        {hasFailed && document?.order != null && <RerunButton options={document.order} isPrimary />}
        <ReportOrReplay run={run} isReplay={replayAtMs !== null} />
        <StepThroughButton run={run} failures={failures} />
        {document?.order != null && replayAtMs === null && (
          <>
            <CompareSelect
              run={run}
              drill={document.order.drill}
              comparedRun={comparedRun}
              onChoose={setComparedRun}
            />
            {!hasFailed && <RerunButton options={document.order} isPrimary={false} />}
          </>
        )}
        {document !== null && replayAtMs === null && (
          <Exports run={run} page={document.text} hasCommands={document.hasCommands === true} />
        )}
        {document?.order != null && replayAtMs === null && (
          <ContinueButtons
            run={run}
            drill={document.order.drill}
            engine={document.order.engine}
            unassisted={document.order.unassisted}
            isPrimary={!hasFailed}
          />
        )}
      </div>
      {replayAtMs !== null && <DrillReplay run={run} atMs={replayAtMs} />}
      {replayAtMs !== null
        ? null
        : document?.order === null && <Banner tone="info">{t('drillReport.legacy')}</Banner>}
      {replayAtMs !== null ? null : document !== null ? (
        <>
          <ReportFrame page={document.text} />
          <PrintedPage page={document.text} />
        </>
      ) : query.kind === 'failed' ? (
        <Message
          kind="failed"
          title={t('drillReport.missing', { run })}
          detail={<FailureText failure={query.failure} />}
        />
      ) : (
        <Message kind="waiting" title={t('drills.loading')} />
      )}
    </div>
  );
}

/** `at: 0` is clamped to the start of the recording. */
function ReportOrReplay({ run, isReplay }: { readonly run: string; readonly isReplay: boolean }) {
  const t = useTranslate();
  const { navigate } = useOperations();
  const route = reportRoute(run);
  return (
    <Segmented
      label={t('replay.view')}
      value={isReplay ? 'replay' : 'report'}
      choices={[
        { value: 'report', label: t('replay.report') },
        { value: 'replay', label: t('replay.replay') },
      ]}
      onChoose={(selected) => navigate(selected === 'report' ? route : { ...route, at: 0 })}
    />
  );
}

type RunOptions = NonNullable<CommandOutput<'drill.document'>['order']>;

/** Reuses the mode and the seed, so the fault has the same target and timing. */
function RerunButton(props: { readonly options: RunOptions; readonly isPrimary: boolean }) {
  const { surpriseSeed, ...options } = props.options;
  const surprise = surpriseSeed === undefined ? {} : { drill: null, seed: surpriseSeed };
  const t = useTranslate();
  const { state, start, isStarting, isBusy } = useStartDrill();
  const { navigate } = useOperations();
  const { drill, engine, unassisted } = options;
  const briefing = useQuery('drill.show', { drill, engine, spoilers: false, unassisted }).query.last?.value;
  // A command is approved in the briefing.
  const rerun = () =>
    briefing?.command === undefined
      ? void start({ ...options, ...surprise, holdMs: null })
      : navigate({ screen: 'drills', drill, run: null, engine, unassisted });
  return (
    <>
      {state.kind === 'failed' && (
        <span role="alert" className="text-xs text-bad">
          <FailureText failure={state.failure} />
        </span>
      )}
      <Button
        changes
        {...(props.isPrimary && { tone: 'primary' })}
        icon={<RotateCcw size="0.875rem" aria-hidden />}
        disabled={isStarting || isBusy}
        onClick={rerun}
      >
        {t(
          state.kind === 'running'
            ? 'start.creating'
            : props.isPrimary
              ? 'drillReport.retry'
              : 'drillReport.rerun',
        )}
      </Button>
    </>
  );
}

function Exports({
  run,
  page,
  hasCommands,
}: {
  readonly run: string;
  readonly page: string;
  readonly hasCommands: boolean;
}) {
  const t = useTranslate();
  const { language } = useSelect(selectPreferences);
  const { saveFile } = useOperations();
  const { send } = useCommand('drill.document');
  async function saveMarkdown(): Promise<void> {
    const rendered = await send({ run, beside: null, format: 'md', language });
    if (rendered.ok) saveFile(`${run}.md`, new Blob([rendered.value.text], { type: 'text/markdown' }));
  }
  const [problem, setProblem] = useState<string | null>(null);
  // A browser saves PDF from its print dialog instead.
  const desktop = desktopBridge();
  const icon = <Download size="0.875rem" aria-hidden />;
  return (
    <>
      <Menu trigger={<Button icon={icon}>{t('drillReport.export')}</Button>}>
        {hasCommands && <MenuHeading>{t('export.includesCommands')}</MenuHeading>}
        <MenuItem
          icon={icon}
          label="HTML"
          onSelect={() => saveFile(`${run}.html`, new Blob([page], { type: 'text/html' }))}
        />
        <MenuItem icon={icon} label="Markdown" onSelect={() => void saveMarkdown()} />
        {desktop !== null && (
          <MenuItem
            icon={icon}
            label="PDF"
            onSelect={() =>
              void desktop.savePdf({ name: run }).then((saved) => setProblem(saved.ok ? null : saved.error))
            }
          />
        )}
        <MenuItem
          icon={<Printer size="0.875rem" aria-hidden />}
          label={t(desktop === null ? 'drillReport.print' : 'drillReport.printOnly')}
          onSelect={() => globalThis.print()}
        />
      </Menu>
      {problem !== null && (
        <span role="alert" className="text-xs text-bad">
          {problem}
        </span>
      )}
    </>
  );
}

/** Selects another run of the same drill for comparison, highest score first. */
function CompareSelect(props: {
  readonly run: string;
  readonly drill: string;
  readonly comparedRun: string | null;
  readonly onChoose: (run: string | null) => void;
}) {
  const t = useTranslate();
  const { dateTime } = useFormats();
  const { query } = useQuery('drill.history', { drill: props.drill });
  const others = (query.last?.value ?? [])
    .filter(({ run, result }) => run !== props.run && result !== 'aborted')
    .toSorted((a, b) => b.formula - a.formula || b.total - a.total);
  if (others.length === 0) return null;
  return (
    <Select
      aria-label={t('drillReport.compare')}
      value={props.comparedRun ?? ''}
      onChange={({ target }) => props.onChoose(target.value === '' ? null : target.value)}
      className="max-w-36"
    >
      <option value="">{t('drillReport.compare')}</option>
      {others.map((other) => (
        <option key={other.run} value={other.run}>
          {[
            other.formula < currentFormula ? `${other.total} (${t('score.earlierFormula')})` : other.total,
            engineLabels[other.engine],
            t(practiceModeLabel(other.unassisted)),
            operatorText(other, t),
            dateTime(other.startedAtMs),
          ].join(' · ')}
        </option>
      ))}
    </Select>
  );
}

/** Copy of a report for printing and PDF export, rendered outside the console layout. */
function PrintedPage({ page }: { readonly page: string }) {
  return (
    <Portal.Root className="printed">
      <ReportFrame page={page} />
    </Portal.Root>
  );
}
