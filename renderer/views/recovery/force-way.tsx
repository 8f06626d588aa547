/**
 * The "Force quorum recovery" method, which is blocked while a quorum can still be started. Progress is
 * derived from the ensemble and the timeline, so it survives a page reload.
 */
import { useState } from 'react';
import type { EnsembleView } from '../../../cluster/api/ensemble.ts';
import type { RecoveryPreview, RecoverySurvey } from '../../../cluster/api/recovery.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import type { Failure } from '../../store/failure.ts';
import { useSelect } from '../../store/store-context.tsx';
import { Message } from '../../ui/message.tsx';
import { FailureText } from '../failure-text.tsx';
import { useAnswer } from '../use-answer.ts';
import { useAfterSteps } from './after-steps.tsx';
import { DirectoriesTable } from './directories-table.tsx';
import { ForceApply } from './force-apply.tsx';
import { unseenMembers } from './permanence.tsx';
import { fenceStep, permanenceStep } from './permanence-step.tsx';
import { PlanFacts } from './plan-facts.tsx';
import { isUnderWay, lastRecovery } from './recovery-run.ts';
import { RefusalNote } from './refusal-note.tsx';
import { RunProgress } from './run-progress.tsx';
import { useBackupStep } from './saving-step.tsx';
import type { PlainStep } from './step.ts';
import { useWords } from './use-words.ts';
import type { Verdict } from './verdict.ts';
import { WayLink } from './way-link.tsx';
import { WayPanel } from './way-panel.tsx';

interface ForceProps {
  readonly ensemble: EnsembleView;
  readonly survey: RecoverySurvey | null;
  readonly verdict: Verdict;
}

export function ForceWay({ ensemble, survey, verdict }: ForceProps) {
  const t = useTranslate();
  const run = lastRecovery(useSelect((state) => state.timeline.events));
  if (isUnderWay(run) || verdict.kind === 'rebuild' || (run.state === 'finished' && verdict.kind !== 'force'))
    return <AfterForce ensemble={ensemble} />;
  if (survey === null) return <Message kind="waiting" title={t('recovery.looking')} />;
  if (verdict.kind !== 'force') return <ForceRefused survey={survey} verdict={verdict} />;
  return <BeforeForce ensemble={ensemble} survey={survey} />;
}

const titles = [
  ['recovery.force.permanence', 'recovery.force.permanenceWhy', 'word'],
  ['recovery.force.fence', 'recovery.force.fenceWhy', 'measured'],
  ['recovery.force.backup', 'recovery.force.backupWhy', 'measured'],
  ['recovery.force.survivor', 'recovery.force.survivorWhy', 'measured'],
  ['recovery.force.plan', 'recovery.force.planWhy', 'measured'],
  ['recovery.force.apply', 'recovery.force.applyWhy', 'word'],
] as const;

function ForceRefused({ survey, verdict }: { readonly survey: RecoverySurvey; readonly verdict: Verdict }) {
  const t = useTranslate();
  const { majority } = survey;
  return (
    <WayPanel
      title={t('recovery.way.force')}
      purpose={t('recovery.force.purpose')}
      steps={titles.map(([title, why, by]) => ({ title, why, by, state: 'later' }))}
    >
      {verdict.kind === 'refound' ? (
        <RefusalNote code="nothingThere" about={t('recovery.noDirectory')}>
          <WayLink way="refound" />
        </RefusalNote>
      ) : (
        <RefusalNote
          code="majorityStarts"
          about={t('recovery.majorityStarts', { members: majority?.join(', ') ?? '' })}
        >
          <WayLink way="assemble" />
        </RefusalNote>
      )}
    </WayPanel>
  );
}

function BeforeForce(props: { readonly ensemble: EnsembleView; readonly survey: RecoverySurvey }) {
  const t = useTranslate();
  const { ensemble, survey } = props;
  const words = useWords();
  const [chosen, choose] = useState<number | null>(null);
  const survivor = chosen ?? survey.recommended;
  const { answer: preview, reading, again } = useAnswer('recovery.plan', { survivor });
  const permanence = permanenceStep(unseenMembers(survey.members), words);
  const backup = useBackupStep(ensemble);
  const plan = preview?.plan ?? null;
  const steps: readonly PlainStep[] = [
    permanence,
    fenceStep(ensemble, survey),
    backup,
    survivorStep({
      survey,
      preview,
      failure: reading.kind === 'failed' ? reading.failure : null,
      chosen: survivor,
      choose,
    }),
    {
      title: 'recovery.force.plan',
      why: 'recovery.force.planWhy',
      state: plan === null ? 'later' : 'done',
      by: 'measured',
      open: true,
      ...(plan === null ? {} : { content: <PlanFacts plan={plan} survey={survey} /> }),
    },
    {
      title: 'recovery.force.apply',
      why: 'recovery.force.applyWhy',
      state: plan === null ? 'later' : 'now',
      by: 'word',
      open: permanence.state === 'done',
      ...(plan === null
        ? {}
        : { content: <ForceApply plan={plan} isVouched={permanence.state === 'done'} onChanged={again} /> }),
    },
  ];
  return <WayPanel title={t('recovery.way.force')} purpose={t('recovery.force.purpose')} steps={steps} />;
}

function survivorStep(props: {
  readonly survey: RecoverySurvey;
  readonly preview: RecoveryPreview | null;
  readonly failure: Failure | null;
  readonly chosen: number | null;
  readonly choose: (member: number) => void;
}): PlainStep {
  const { survey, preview, failure, chosen, choose } = props;
  const [refusal] = preview?.refusals ?? [];
  return {
    title: 'recovery.force.survivor',
    why: 'recovery.force.survivorWhy',
    state: preview?.plan?.survivor === chosen ? 'done' : 'now',
    by: 'measured',
    open: true,
    content: (
      <div className="flex flex-col gap-2">
        <DirectoriesTable survey={survey} choice={{ chosen, onChoose: choose }} />
        {refusal !== undefined && <RefusalNote code={refusal.code} what={refusal.what} />}
        {failure !== null && (
          <div role="alert" className="text-bad">
            <FailureText failure={failure} />
          </div>
        )}
      </div>
    ),
  };
}

function AfterForce({ ensemble }: { readonly ensemble: EnsembleView }) {
  const t = useTranslate();
  const run = lastRecovery(useSelect((state) => state.timeline.events));
  const applied = !isUnderWay(run);
  const after = useAfterSteps(ensemble, { isBack: applied, about: `force ${run.atMs}` });
  const steps: readonly PlainStep[] = [
    ...titles.slice(0, -1).map(([title, why, by]): PlainStep => ({ title, why, by, state: 'done' })),
    {
      title: 'recovery.force.apply',
      why: 'recovery.force.applyWhy',
      state: applied ? 'done' : 'running',
      by: 'measured',
      content: <RunProgress run={run} />,
    },
    ...after,
  ];
  return <WayPanel title={t('recovery.way.force')} purpose={t('recovery.force.purpose')} steps={steps} />;
}
