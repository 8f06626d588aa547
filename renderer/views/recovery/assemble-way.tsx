/**
 * The "Bring members back" method (`assemble`) restores quorum without data loss. The most up-to-date member
 * starts first, and members without a readable data directory stay down.
 */
import type { EnsembleView, MemberView } from '../../../cluster/api/ensemble.ts';
import type { RecoverySurvey } from '../../../cluster/api/recovery.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { Message } from '../../ui/message.tsx';
import { Tag } from '../../ui/tag.tsx';
import { conditionLabels, conditionOf } from '../member-state.ts';
import { type AidAct, aidFor, serves } from './aid.ts';
import { AidButton } from './aid-button.tsx';
import { DirectoriesTable, SurveyNote } from './directories-table.tsx';
import { isSound } from './soundness.ts';
import { SoundnessList } from './soundness-list.tsx';
import type { PlainStep } from './step.ts';
import { useSoundness } from './use-soundness.ts';
import type { Verdict } from './verdict.ts';
import { WayLink } from './way-link.tsx';
import { WayPanel } from './way-panel.tsx';

export function AssembleWay(props: {
  readonly ensemble: EnsembleView;
  readonly survey: RecoverySurvey | null;
  readonly verdict: Verdict;
}) {
  const t = useTranslate();
  const { ensemble, survey, verdict } = props;
  const soundness = useSoundness(ensemble);
  const isServing = serves(ensemble);
  if (!isServing && survey === null) return <Message kind="waiting" title={t('recovery.looking')} />;
  const links = ensemble.health.reasons.some(isAboutLinks);
  const isHopeless = !isServing && survey?.majority === null;
  const sitting = ensemble.members.filter((member) => !isAtWork(member) && mayStart(member, survey));
  const steps: readonly PlainStep[] = [
    {
      title: 'recovery.assemble.look',
      why: 'recovery.assemble.lookWhy',
      state: isHopeless ? 'failed' : 'done',
      by: 'measured',
      open: true,
      ...(survey === null
        ? {}
        : {
            content: (
              <>
                <DirectoriesTable survey={survey} />
                <SurveyNote survey={survey} />
                {isHopeless && <WayLink way={verdict.kind === 'refound' ? 'refound' : 'force'} />}
              </>
            ),
          }),
    },
    {
      title: 'recovery.assemble.start',
      why: 'recovery.assemble.startWhy',
      state: sitting.length === 0 ? 'done' : 'now',
      by: 'measured',
      content: <Starters ensemble={ensemble} survey={survey} />,
    },
    {
      title: 'recovery.assemble.links',
      why: 'recovery.assemble.linksWhy',
      state: links ? 'now' : 'done',
      by: 'measured',
      content: <LinkRepairs ensemble={ensemble} />,
    },
    {
      title: 'recovery.assemble.leader',
      why: 'recovery.assemble.leaderWhy',
      state: ensemble.leader === null ? 'now' : 'done',
      by: 'measured',
      content: <Campaign ensemble={ensemble} />,
    },
    {
      title: 'recovery.after.verify',
      why: 'recovery.after.verifyWhy',
      state: isSound(soundness) ? 'done' : 'now',
      by: 'measured',
      content: <SoundnessList soundness={soundness} />,
    },
  ];
  return (
    <WayPanel
      title={t('recovery.way.assemble')}
      purpose={t('recovery.assemble.purpose')}
      // Skip the directory inspection while the ensemble is serving.
      steps={isServing ? steps.slice(1) : steps}
    />
  );
}

function isAboutLinks({ kind }: EnsembleView['health']['reasons'][number]): boolean {
  return kind === 'linkCut' || kind === 'linkDead' || kind === 'partitioned';
}

/** Deduplicates actions that several link findings share. */
function LinkRepairs({ ensemble }: { readonly ensemble: EnsembleView }) {
  const acts = ensemble.health.reasons.filter(isAboutLinks).flatMap((reason) => aidFor(reason, ensemble));
  const each = new Map(acts.map((act) => [JSON.stringify(act), act]));
  return (
    <div className="flex flex-wrap gap-2">
      {[...each].map(([key, act]) => (
        <AidButton key={key} act={act} />
      ))}
    </div>
  );
}

function isAtWork({ process }: MemberView): boolean {
  return process.kind === 'up';
}

/** A member that lost its data directory has lost its votes and acknowledged entries, so it must not vote. */
function mayStart({ id, standing }: MemberView, survey: RecoverySurvey | null): boolean {
  if (standing === 'lost') return false;
  const directory = survey?.members.find(({ member }) => member === id)?.directory;
  return directory === undefined || directory.kind === 'readable';
}

/** Lists the most up-to-date member first. */
function Starters(props: { readonly ensemble: EnsembleView; readonly survey: RecoverySurvey | null }) {
  const t = useTranslate();
  const { ensemble, survey } = props;
  const inOrder = ensemble.members.toSorted(
    (one, other) => Number(other.id === survey?.recommended) - Number(one.id === survey?.recommended),
  );
  return (
    <ul className="flex flex-col gap-1.5">
      {inOrder.map((member) => (
        <li key={member.id} className="flex flex-wrap items-center gap-2">
          <span className="w-24 font-medium">{t('common.member', { id: member.id })}</span>
          <Tag tone={isAtWork(member) ? 'ok' : 'idle'}>{t(conditionLabels[conditionOf(member, null)])}</Tag>
          {!mayStart(member, survey) ? (
            <span className="text-xs text-warn">{t('recovery.assemble.notThisOne')}</span>
          ) : (
            startOf(member).map((act) => <AidButton key={act.kind} act={act} />)
          )}
        </li>
      ))}
    </ul>
  );
}

function startOf({ id, process }: MemberView): readonly AidAct[] {
  if (process.kind === 'paused') return [{ kind: 'resume', member: id }];
  return process.kind === 'stopped' || process.kind === 'crashed' ? [{ kind: 'start', member: id }] : [];
}

function Campaign({ ensemble }: { readonly ensemble: EnsembleView }) {
  const t = useTranslate();
  if (ensemble.leader !== null) return <p>{t('overview.leaderIs', { member: ensemble.leader })}</p>;
  if (ensemble.settings.elections !== 'manual') return <p>{t('recovery.aid.noLeader')}</p>;
  return (
    <div className="flex flex-col items-start gap-2">
      <p>{t('recovery.aid.campaign')}</p>
      {ensemble.members.filter(isAtWork).map(({ id }) => (
        <AidButton key={id} act={{ kind: 'campaign', member: id }} />
      ))}
    </div>
  );
}
