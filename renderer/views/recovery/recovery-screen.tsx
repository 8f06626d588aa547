/** The Recovery screen: assessment, current problems, recovery options and the selected method's steps. */
import type { EnsembleView } from '../../../cluster/api/ensemble.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import type { RecoveryWay } from '../../store/route.ts';
import { selectEnsemble, selectIsLive, selectNow, selectRoute } from '../../store/selectors.ts';
import { useSelect } from '../../store/store-context.tsx';
import { classNames } from '../../ui/class-names.ts';
import { Message } from '../../ui/message.tsx';
import { Panel } from '../../ui/panel.tsx';
import { WorkUnderWay } from '../work-under-way.tsx';
import { serves } from './aid.ts';
import { AssembleWay } from './assemble-way.tsx';
import { ChangeSteps, isUnfinished } from './change-steps.tsx';
import { ForceWay } from './force-way.tsx';
import { MembersWay } from './members-way.tsx';
import { RefoundWay } from './refound-way.tsx';
import { ShellPanel } from './shell-panel.tsx';
import { SurveyPanel } from './survey-panel.tsx';
import { TroublesPanel } from './troubles-panel.tsx';
import { type Surveyed, useSurvey } from './use-survey.ts';
import { type Verdict, verdictOf, wayOf } from './verdict.ts';
import { VerdictPanel } from './verdict-panel.tsx';
import { WaysPanel } from './ways-panel.tsx';

/** A shorter outage is probably an election and does not justify reading every data directory. */
const electionMs = 2_000;

export function RecoveryScreen() {
  const t = useTranslate();
  const ensemble = useSelect(selectEnsemble);
  if (ensemble === null) return <Message kind="waiting" title={t('app.loading')} />;
  return <Recovery ensemble={ensemble} />;
}

function Recovery({ ensemble }: { readonly ensemble: EnsembleView }) {
  const live = useSelect(selectIsLive);
  const route = useSelect(selectRoute);
  const nowMs = useSelect(selectNow);
  const isServing = serves(ensemble);
  const survey = useSurvey(!isServing && nowMs - ensemble.health.sinceMs >= electionMs);
  const verdict = verdictOf(ensemble, isServing ? null : survey.found);
  const asked = route.screen === 'recovery' ? route : null;
  const way = asked?.way ?? wayOf(verdict);
  return (
    <div className={classNames('@container flex min-h-full flex-col gap-2.5 p-2.5', !live && 'grayscale')}>
      <VerdictPanel verdict={verdict} shown={way} />
      <WorkUnderWay except="planRecovery" />
      <div className="grid items-start gap-2.5 @3xl:grid-cols-[minmax(0,20rem)_minmax(0,1fr)] @6xl:grid-cols-[minmax(0,24rem)_minmax(0,1fr)]">
        <div className="flex flex-col gap-2.5">
          <TroublesPanel ensemble={ensemble} />
          <WaysPanel verdict={verdict} survey={survey.found} serves={isServing} shown={way} />
          <ShellPanel ensemble={ensemble} />
        </div>
        <div className="flex min-w-0 flex-col gap-2.5">
          <UnfinishedChange ensemble={ensemble} way={way} />
          <WayBack {...{ ensemble, survey, verdict, way }} member={asked?.member ?? null} />
        </div>
      </div>
    </div>
  );
}

/** An incomplete change blocks other membership changes. The `members` method already shows it as a step. */
function UnfinishedChange({
  ensemble,
  way,
}: {
  readonly ensemble: EnsembleView;
  readonly way: RecoveryWay | null;
}) {
  const t = useTranslate();
  const { change } = ensemble;
  if (!isUnfinished(change) || way === 'members') return null;
  return (
    <Panel title={t('recovery.change.title')}>
      <div className="px-3 pb-3">
        <ChangeSteps change={change} />
      </div>
    </Panel>
  );
}

function WayBack(props: {
  readonly ensemble: EnsembleView;
  readonly survey: Surveyed;
  readonly verdict: Verdict;
  readonly way: RecoveryWay | null;
  readonly member: number | null;
}) {
  const t = useTranslate();
  const { ensemble, survey, verdict, way } = props;
  const { found } = survey;
  switch (way) {
    case 'assemble':
      return <AssembleWay ensemble={ensemble} survey={found} verdict={verdict} />;
    case 'members':
      return <MembersWay ensemble={ensemble} verdict={verdict} member={props.member} />;
    case 'force':
      return <ForceWay ensemble={ensemble} survey={found} verdict={verdict} />;
    case 'refound':
      return <RefoundWay ensemble={ensemble} survey={found} verdict={verdict} />;
    case null:
      return verdict.kind === 'looking' && survey.reading.kind !== 'failed' ? (
        <Message kind="waiting" title={t('recovery.looking')} />
      ) : (
        <SurveyPanel survey={survey} />
      );
  }
}
