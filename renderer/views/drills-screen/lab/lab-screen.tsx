/** Lab screen: steps through the real Raft and Paxos cores, in a lesson or in free play. */
import { useMemo, useState } from 'react';
import { lessonNames as courseLessons, lessonOf } from '#drills/course/lessons.ts';
import { type LessonName, lessonNames, stepsOf } from '#features/practice/lab/lessons.ts';
import { commonText } from '#features/practice/lab/messages/explanations.en.ts';
import type { Action } from '#features/practice/lab/model.ts';
import { atStep, deliverAll, freePlay, perform, type Session } from '#features/practice/lab/session.ts';
import { historyActionsMax, World } from '#features/practice/lab/world.ts';
import { labText } from '#renderer/i18n/messages/lab.en.ts';
import { selectRoute } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Banner } from '#renderer/ui/banner.tsx';
import { useListedScreens } from '../../frame/use-navigation.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { LessonPage, SurprisePage } from '../course/lesson-page.tsx';
import { surprisePage } from '../course/step-route.ts';
import { DrillsHeader } from '../drills-header.tsx';
import { InFlightPanel } from './in-flight-panel.tsx';
import { LabDiagram } from './lab-diagram.tsx';
import { LabToolbar } from './lab-toolbar.tsx';
import { FreePlayPanel, LessonPanel } from './lesson-panel.tsx';
import { MemberTable } from './member-table.tsx';
import { useLabText } from './use-lab-text.ts';

type Scenario = LessonName | 'free';
const scenarios: readonly Scenario[] = [...lessonNames, 'free'];

/** Outlives the screen, so that a visit to another screen or lesson loses no history. */
const visited: { last: Scenario; sessions: Partial<Record<Scenario, Session>> } = {
  last: 'election',
  sessions: {},
};

function useSession(scenario: Scenario): readonly [Session, (session: Session) => void] {
  const [sessions, setSessions] = useState(visited.sessions);
  const initial = useMemo(
    () => (scenario === 'free' ? freePlay({ algorithm: 'paxos', size: 3 }) : atStep(stepsOf(scenario), 0)),
    [scenario],
  );
  const update = (session: Session) => {
    visited.last = scenario;
    visited.sessions = { ...visited.sessions, [scenario]: session };
    setSessions(visited.sessions);
  };
  return [sessions[scenario] ?? initial, update];
}

/** The lessons of the course have their addresses in this screen. */
export function LabScreen() {
  const isListed = useListedScreens().includes('lab');
  const page = useSelect(({ route }) => (route.screen === 'lab' && route.inCourse ? route.lesson : null));
  const lesson = courseLessons.find((name) => name === page);
  if (lesson !== undefined) return <LessonPage key={lesson} name={lesson} />;
  const ofDrill = page === null ? undefined : lessonOf(page);
  if (page !== null && ofDrill !== undefined) return <LessonPage key={page} name={ofDrill} drill={page} />;
  if (page === surprisePage) return <SurprisePage />;
  return (
    <div className="flex h-full flex-col">
      {isListed && <DrillsHeader current="lab" />}
      <Lab />
    </div>
  );
}

function Lab() {
  const text = useLabText();
  const { navigate } = useOperations();
  const route = useSelect(selectRoute);
  const [entered] = useState(visited.last);
  const scenario = scenarios.find((name) => route.screen === 'lab' && name === route.lesson) ?? entered;
  const [session, update] = useSession(scenario);
  const following = scenarios[scenarios.indexOf(scenario) + 1] ?? 'free';
  const { setup, actions } = session;
  const world = useMemo(() => new World(setup, actions), [setup, actions]);
  const open = (lesson: string) => navigate({ screen: 'lab', lesson });
  const act = (action: Action) => {
    if (world.whyUnavailable(action) === null) update(perform(session, action));
  };
  return (
    <div className="flex min-h-[36rem] grow basis-0 flex-col gap-2 p-3">
      <LabToolbar scenario={scenario} session={session} onOpen={open} onChange={update} />
      {world.isFull && (
        <Banner tone="warn">{text(commonText.historyFull({ limit: historyActionsMax }))}</Banner>
      )}
      <div className="grid min-h-0 grow grid-cols-[clamp(19rem,28%,26rem)_minmax(0,1fr)] grid-rows-1 gap-2">
        <div className="flex min-h-0 flex-col gap-2">
          {scenario === 'free' ? (
            <FreePlayPanel setup={setup} onChange={(chosen) => update(freePlay(chosen))} />
          ) : (
            <LessonPanel
              session={session}
              onChange={update}
              onFinish={() => open(following)}
              finishLabel={following === 'free' ? labText.freePlay : labText.nextLesson}
            />
          )}
          <InFlightPanel world={world} onAct={act} onDeliverAll={() => update(deliverAll(session))} />
        </div>
        <div className="@container flex min-h-0 flex-col gap-2">
          <MemberTable world={world} onAct={act} />
          <LabDiagram world={world} session={session} onChange={update} />
        </div>
      </div>
    </div>
  );
}
