/** The "Rebuild from a backup" method (`refound`), which is blocked while any data directory is readable. */
import { useState } from 'react';
import type { BackupView } from '../../../cluster/api/backups.ts';
import type { EnsembleView } from '../../../cluster/api/ensemble.ts';
import type { RecoverySurvey } from '../../../cluster/api/recovery.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { useSelect } from '../../store/store-context.tsx';
import { Message } from '../../ui/message.tsx';
import { useReading } from '../use-reading.ts';
import { useAfterSteps } from './after-steps.tsx';
import { unseenMembers } from './permanence.tsx';
import { fenceStep, permanenceStep } from './permanence-step.tsx';
import { isUnderWay, lastFounding } from './recovery-run.ts';
import { RefoundPlan } from './refound-plan.tsx';
import { RefoundSource } from './refound-source.tsx';
import { RefusalNote } from './refusal-note.tsx';
import type { PlainStep } from './step.ts';
import { useWords } from './use-words.ts';
import type { Verdict } from './verdict.ts';
import { WayLink } from './way-link.tsx';
import { WayPanel } from './way-panel.tsx';

interface RefoundProps {
  readonly ensemble: EnsembleView;
  readonly survey: RecoverySurvey | null;
  readonly verdict: Verdict;
}

const titles = [
  ['recovery.force.permanence', 'recovery.force.permanenceWhy', 'word'],
  ['recovery.force.fence', 'recovery.refound.fenceWhy', 'measured'],
  ['recovery.refound.source', 'recovery.refound.sourceWhy', 'measured'],
  ['recovery.refound.apply', 'recovery.refound.applyWhy', 'word'],
] as const;

export function RefoundWay({ ensemble, survey, verdict }: RefoundProps) {
  const t = useTranslate();
  const run = lastFounding(useSelect((state) => state.timeline.events));
  if (isUnderWay(run) || (run.state === 'finished' && verdict.kind !== 'refound'))
    return <AfterRefounding ensemble={ensemble} />;
  if (verdict.kind === 'looking') return <Message kind="waiting" title={t('recovery.looking')} />;
  if (verdict.kind === 'refound' && survey !== null)
    return <BeforeRefounding ensemble={ensemble} survey={survey} />;
  const isMajority = verdict.kind !== 'force';
  return (
    <WayPanel
      title={t('recovery.way.refound')}
      purpose={t('recovery.refound.purpose')}
      steps={titles.map(([title, why, by]) => ({ title, why, by, state: 'later' }))}
    >
      <RefusalNote
        code={isMajority ? 'majorityStarts' : 'survivorLeft'}
        about={
          isMajority
            ? t('recovery.majorityIsThere')
            : t('recovery.directoryLeft', { member: survey?.recommended ?? 0 })
        }
      >
        <WayLink way={isMajority ? 'assemble' : 'force'} />
      </RefusalNote>
    </WayPanel>
  );
}

function BeforeRefounding(props: { readonly ensemble: EnsembleView; readonly survey: RecoverySurvey }) {
  const t = useTranslate();
  const { ensemble, survey } = props;
  const words = useWords();
  const { reading } = useReading('backup.list', {}, { everyMs: 5_000 });
  const backups = reading.last?.value.backups ?? [];
  const [chosen, choose] = useState<string | null>(null);
  const source =
    backups.find(({ name }) => name === chosen) ?? newestSound(backups, reading.last?.value.cluster ?? null);
  const permanence = permanenceStep(unseenMembers(survey.members), words);
  const steps: readonly PlainStep[] = [
    permanence,
    { ...fenceStep(ensemble, survey), why: 'recovery.refound.fenceWhy' },
    {
      title: 'recovery.refound.source',
      why: 'recovery.refound.sourceWhy',
      state: source === null ? 'now' : 'done',
      by: 'measured',
      open: true,
      content: <RefoundSource backups={backups} chosen={source} onChoose={choose} />,
    },
    {
      title: 'recovery.refound.apply',
      why: 'recovery.refound.applyWhy',
      state: source === null ? 'later' : 'now',
      by: 'word',
      open: permanence.state === 'done',
      ...(source === null
        ? {}
        : {
            content: (
              <RefoundPlan key={source.name} backup={source.name} isVouched={permanence.state === 'done'} />
            ),
          }),
    },
  ];
  return <WayPanel title={t('recovery.way.refound')} purpose={t('recovery.refound.purpose')} steps={steps} />;
}

/** Skips damaged backups and prefers those of this ensemble to imported ones. */
function newestSound(backups: readonly BackupView[], own: string | null): BackupView | null {
  const sound = backups.filter(({ verified }) => verified?.problem == null);
  return sound.findLast(({ cluster }) => cluster === own) ?? sound.at(-1) ?? null;
}

function AfterRefounding({ ensemble }: { readonly ensemble: EnsembleView }) {
  const t = useTranslate();
  const run = lastFounding(useSelect((state) => state.timeline.events));
  const isBack = !isUnderWay(run);
  const after = useAfterSteps(ensemble, { isBack, about: `refound ${run.atMs}` });
  const steps: readonly PlainStep[] = [
    ...titles.slice(0, -1).map(([title, why, by]): PlainStep => ({ title, why, by, state: 'done' })),
    {
      title: 'recovery.refound.apply',
      why: 'recovery.refound.applyWhy',
      state: isBack ? 'done' : 'running',
      by: 'measured',
      content: <p>{t(isBack ? 'recovery.refound.done' : 'recovery.refound.running')}</p>,
    },
    ...after,
  ];
  return <WayPanel title={t('recovery.way.refound')} purpose={t('recovery.refound.purpose')} steps={steps} />;
}
