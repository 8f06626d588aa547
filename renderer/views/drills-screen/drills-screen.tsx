/** Routes between the drill pages. A drill's own console always shows the current run. */

import type { DrillRunView } from '#api/drills/drills.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectRoute } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Tag } from '#renderer/ui/tag.tsx';
import { useLocalText } from '../shared/text/use-local-text.ts';
import { BriefingPage } from './briefing-page.tsx';
import { CataloguePage } from './catalogue-page.tsx';
import { CoursePage } from './course/course-page.tsx';
import { Level, Mode } from './drill-tags.tsx';
import { DrillText } from './drill-text.tsx';
import { FilesPage } from './files-page.tsx';
import { HistoryPage } from './history-page.tsx';
import { practiceModeLabel } from './practice-mode.tsx';
import { ReportPage } from './report-page.tsx';
import { selectOwnRun } from './run-selectors.ts';

export function DrillsScreen() {
  const ownRun = useSelect(selectOwnRun);
  const route = useSelect(selectRoute);
  if (ownRun !== null) return <RunPage run={ownRun} />;
  if (route.screen !== 'drills') return null;
  if ('part' in route) {
    if (route.part === 'files') return <FilesPage file={route.file} />;
    return route.part === 'history' ? (
      <HistoryPage key={route.player} player={route.player} />
    ) : (
      <CataloguePage showsCampaigns={route.part === 'campaigns'} />
    );
  }
  if (route.run !== null) return <ReportPage key={route.run} run={route.run} replayAtMs={route.at ?? null} />;
  if (route.drill === null) return <CoursePage />;
  return (
    <BriefingPage
      key={route.drill}
      drill={route.drill}
      engine={route.engine}
      unassisted={route.unassisted === true}
    />
  );
}

/** The briefing, as shown in the console of a running drill. */
function RunPage({ run }: { readonly run: DrillRunView }) {
  const t = useTranslate();
  const localText = useLocalText();
  return (
    <div className="mx-auto max-w-3xl px-6 py-6">
      <p className="flex items-center gap-3">
        {!run.isConcealed && (
          <>
            <span className="font-mono text-xs text-ink-3">{run.drill}</span>
            <Level level={run.level} />
            <Mode mode={run.mode} />
          </>
        )}
        <Tag tone="idle">{t(practiceModeLabel(run.unassisted))}</Tag>
      </p>
      <h2 className="mt-1 text-2xl font-semibold">{localText(run.title)}</h2>
      <p className="mt-3 text-md whitespace-pre-line">
        <DrillText text={run.briefing} />
      </p>
      {!run.isPlannedWork && <h3 className="mt-5 font-semibold">{t('briefing.question')}</h3>}
      <p className="mt-1 text-md">{localText(run.question)}</p>
    </div>
  );
}
