/** Briefing for a drill, with the form that starts it. */
import { ArrowLeft, Eye } from 'lucide-react';
import { useState } from 'react';
import { causeLabels } from '#api/drills/cause-labels.ts';
import type { DrillBriefing } from '#api/drills/drill-commands.ts';
import type { LocalText } from '#api/drills/drills.ts';
import type { EngineName } from '#api/engine/engines.ts';
import { lessonOf } from '#drills/course/lessons.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { entryRoutes, routeHash } from '#renderer/store/route.ts';
import { selectPreferences } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { useQuery } from '../shared/commands/use-query.ts';
import { AuthoredText } from '../shared/text/code-text.tsx';
import { FailureText } from '../shared/text/failure-text.tsx';
import { useFormats } from '../shared/text/use-formats.ts';
import { useLocalText } from '../shared/text/use-local-text.ts';
import { ActiveDrillBanner } from './active-drill-banner.tsx';
import { incidentName } from './catalogue-order.ts';
import { useCourseTexts } from './course/use-course-texts.ts';
import { LastPassed } from './drill-table.tsx';
import { Level, Mode } from './drill-tags.tsx';
import { PastRuns } from './past-runs.tsx';
import { statsIn } from './practice-mode.tsx';
import { StartPanel } from './start-panel.tsx';

export function BriefingPage({
  drill,
  engine,
  unassisted,
}: {
  readonly drill: string;
  readonly engine: EngineName | undefined;
  readonly unassisted: boolean;
}) {
  const t = useTranslate();
  const { query, refetch } = useQuery('drill.show', { drill, engine, spoilers: false, unassisted });
  const briefing = query.last?.value ?? null;
  return (
    <>
      <ActiveDrillBanner />
      <div className="mx-auto max-w-6xl px-6 pt-4 pb-8">
        <a
          href={routeHash(entryRoutes.drills)}
          className="inline-flex items-center gap-1 rounded text-ink-2 hover:text-ink"
        >
          <ArrowLeft size="0.875rem" aria-hidden />
          {t('drills.title')}
        </a>
        {briefing !== null ? (
          <Briefing briefing={briefing} onSetUp={refetch} unassisted={unassisted} />
        ) : query.kind === 'failed' ? (
          <Message
            kind="failed"
            title={t('briefing.missing', { drill })}
            detail={<FailureText failure={query.failure} />}
          >
            <Button onClick={refetch}>{t('drills.retry')}</Button>
          </Message>
        ) : (
          <Message kind="waiting" title={t('drills.loading')} />
        )}
      </div>
    </>
  );
}

function Briefing({
  briefing,
  unassisted,
  onSetUp,
}: {
  readonly onSetUp: () => void;
  readonly briefing: DrillBriefing;
  readonly unassisted: boolean;
}) {
  const t = useTranslate();
  const localText = useLocalText();
  const { elapsed } = useFormats();
  const { summary, members, hints, limitMs } = briefing;
  const stats = statsIn(summary, unassisted);
  return (
    <div className="mt-3 grid items-start gap-x-10 gap-y-6 min-[60rem]:grid-cols-[minmax(0,1fr)_22rem]">
      <article>
        <p className="flex items-center gap-3">
          <span className="font-mono text-xs text-ink-3">{summary.id}</span>
          <Level level={summary.level} />
          <Mode mode={summary.mode} />
          {stats.runs > 0 && <LastPassed stats={stats} />}
        </p>
        <h2 className="mt-1 text-2xl font-semibold">{localText(summary.title)}</h2>
        <p className="mt-3 max-w-[44rem] text-md whitespace-pre-line">
          <AuthoredText text={localText(briefing.briefing)} />
        </p>
        {!briefing.isPlannedWork && <h3 className="mt-5 font-semibold">{t('briefing.question')}</h3>}
        <p className="mt-1 text-md">{localText(briefing.question)}</p>
        <ul className="mt-5 flex flex-wrap gap-x-6 gap-y-1 text-ink-2">
          {/* In unassisted mode, the seed chooses the size. */}
          {!unassisted && <li>{t('briefing.members', { count: members })}</li>}
          {!briefing.isSelfPaced && <li>{t('briefing.limit', { time: elapsed(limitMs) })}</li>}
          <li>{t('briefing.hints', { count: hints })}</li>
        </ul>
        <LessonFirst drill={summary.id} />
        {!unassisted && <Incidents briefing={briefing} />}
        <SpoilersToggle drill={summary.id} engine={summary.engine} />
      </article>
      <div className="flex flex-col gap-4 min-[60rem]:sticky min-[60rem]:top-4">
        <StartPanel onSetUp={onSetUp} briefing={briefing} unassisted={unassisted} />
        <PastRuns drill={summary.id} engine={summary.engine} unassisted={unassisted} />
      </div>
    </div>
  );
}

/** Offers the lesson that precedes the drill in the course, until it is finished. */
function LessonFirst({ drill }: { readonly drill: string }) {
  const t = useTranslate();
  const { finishedLessons } = useSelect(selectPreferences);
  const texts = useCourseTexts().lessons;
  const lesson = lessonOf(drill);
  if (lesson === undefined || finishedLessons.includes(lesson)) return null;
  return (
    <p className="mt-4 rounded-md bg-accent-soft px-3 py-2">
      {t('course.lessonFirst')}{' '}
      <a
        href={routeHash({ screen: 'lab', lesson, inCourse: true })}
        className="rounded text-accent underline underline-offset-2"
      >
        {texts[lesson].title}
      </a>
    </p>
  );
}

/** Shows only the incident names, because their descriptions often reveal the fault. */
function Incidents({ briefing }: { readonly briefing: DrillBriefing }) {
  const t = useTranslate();
  const localText = useLocalText();
  const names = briefing.summary.sources.flatMap((text) => incidentName(localText(text)) ?? []);
  if (names.length === 0) return null;
  return (
    <section aria-label={t('briefing.incidents')} className="mt-6">
      <h3 className="font-semibold">{t('briefing.incidents')}</h3>
      <ul className="mt-1 list-disc pl-5">
        {names.map((name) => (
          <li key={name}>
            <AuthoredText text={name} />
          </li>
        ))}
      </ul>
    </section>
  );
}

function SpoilersToggle(props: { readonly drill: string; readonly engine: EngineName }) {
  const t = useTranslate();
  const [isRevealed, setRevealed] = useState(false);
  if (isRevealed) return <Spoilers {...props} />;
  return (
    <Button className="mt-6" icon={<Eye size="0.875rem" aria-hidden />} onClick={() => setRevealed(true)}>
      {t('briefing.showSpoilers')}
    </Button>
  );
}

/** A drill's fault and solution, loaded only on request. */
function Spoilers({ drill, engine }: { readonly drill: string; readonly engine: EngineName }) {
  const t = useTranslate();
  const localText = useLocalText();
  const { query } = useQuery('drill.show', { drill, engine, spoilers: true });
  const briefing = query.last?.value;
  const spoilers = briefing?.spoilers ?? null;
  if (briefing === undefined || spoilers === null)
    return query.kind === 'failed' ? (
      <Message
        kind="failed"
        title={t('briefing.noSpoilers')}
        detail={<FailureText failure={query.failure} />}
      />
    ) : (
      <Message kind="waiting" title={t('drills.loading')} />
    );
  return (
    <section
      aria-label={t('spoilers.title')}
      className="mt-6 rounded-lg border border-line bg-surface px-4 py-3"
    >
      <List title={t('spoilers.method')} lines={spoilers.method} />
      {!briefing.isPlannedWork && (
        <List title={t('spoilers.answer')} lines={[causeLabels[spoilers.answer.cause]]} />
      )}
      <List title={t('spoilers.accepted')} lines={spoilers.accepted} />
      <List title={t('spoilers.unsafe')} lines={spoilers.unsafe} />
      <List title={t('spoilers.incidents')} lines={briefing.summary.sources} />
    </section>
  );

  function List(props: { readonly title: string; readonly lines: readonly LocalText[] }) {
    if (props.lines.length === 0) return null;
    return (
      <>
        <h3 className="mt-3 font-semibold first:mt-0">{props.title}</h3>
        <ul className="mt-1 list-disc pl-5">
          {props.lines.map((line) => (
            <li key={localText(line)}>
              <AuthoredText text={localText(line)} />
            </li>
          ))}
        </ul>
      </>
    );
  }
}
