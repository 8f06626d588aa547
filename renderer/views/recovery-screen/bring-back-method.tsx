/**
 * The "Bring members back" method (`bringBack`) restores quorum without data loss. The most up-to-date member
 * starts first, and members without a readable data directory stay down.
 */

import type { EnsembleView, MemberView } from '#api/ensemble/ensemble.ts';
import type { FindingAction } from '#api/findings/actions.ts';
import { isEnsembleServing, remedyFor } from '#api/findings/findings.ts';
import type { RecoveryScan } from '#api/recovery/recovery.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { Tag } from '#renderer/ui/tag.tsx';
import { FindingActionButton } from '../shared/findings/finding-action-button.tsx';
import { conditionLabels, conditionOf } from '../shared/member-display/member-state.ts';
import { DirectoriesTable, ScanNote } from './directories-table.tsx';
import { isLinkFinding, MethodLink, permittedMethod } from './method-link.tsx';
import { MethodPanel } from './method-panel.tsx';
import { RecoveryCheckList } from './recovery-check-list.tsx';
import { allChecksPassed } from './recovery-checks.ts';
import type { MethodStep } from './step.ts';
import { useRecoveryChecks } from './use-recovery-checks.ts';

export function BringBackMethod(props: {
  readonly ensemble: EnsembleView;
  readonly scan: RecoveryScan | null;
}) {
  const t = useTranslate();
  const { ensemble, scan } = props;
  const checks = useRecoveryChecks(ensemble);
  const isServing = isEnsembleServing(ensemble);
  if (!isServing && scan === null) return <Message kind="waiting" title={t('recovery.inspecting')} />;
  const hasLinkProblem = ensemble.health.reasons.some(isLinkFinding);
  const cannotFormQuorum = !isServing && !ensemble.unassisted && scan?.majority === null;
  const startable = ensemble.members.filter((member) => !isUp(member) && mayStart(member, scan));
  const steps: readonly MethodStep[] = [
    {
      title: 'recovery.bringBack.inspect',
      why: 'recovery.bringBack.inspectWhy',
      state: cannotFormQuorum ? 'failed' : 'done',
      by: 'measured',
      open: true,
      ...(scan === null
        ? {}
        : {
            content: (
              <>
                <DirectoriesTable scan={scan} />
                <ScanNote scan={scan} />
                {cannotFormQuorum && <MethodLink method={permittedMethod(scan)} />}
              </>
            ),
          }),
    },
    {
      title: 'recovery.bringBack.start',
      why: 'recovery.bringBack.startWhy',
      state: startable.length === 0 ? 'done' : 'now',
      by: 'measured',
      content: <StartMembers ensemble={ensemble} scan={scan} />,
    },
    {
      title: 'recovery.bringBack.links',
      why: 'recovery.bringBack.linksWhy',
      state: hasLinkProblem ? 'now' : 'done',
      by: 'measured',
      content: <LinkRepairs ensemble={ensemble} />,
    },
    {
      title: 'recovery.bringBack.leader',
      why: 'recovery.bringBack.leaderWhy',
      state: ensemble.leader === null ? 'now' : 'done',
      by: 'measured',
      content: <Campaign ensemble={ensemble} />,
    },
    {
      title: 'recovery.after.verify',
      why: 'recovery.after.verifyWhy',
      state: allChecksPassed(checks) ? 'done' : 'now',
      by: 'measured',
      content: <RecoveryCheckList checks={checks} />,
    },
  ];
  // Only findings tell the state of the links.
  const known = steps.filter(({ title }) => !ensemble.unassisted || title !== 'recovery.bringBack.links');
  return (
    <MethodPanel
      title={t('recovery.method.bringBack')}
      purpose={t('recovery.bringBack.purpose')}
      // Skip the directory inspection while the ensemble is serving.
      steps={isServing ? known.slice(1) : known}
    />
  );
}

/** Deduplicates actions that several link findings share. */
function LinkRepairs({ ensemble }: { readonly ensemble: EnsembleView }) {
  const actions = ensemble.health.reasons
    .filter(isLinkFinding)
    .flatMap((reason) => remedyFor(reason, ensemble).actions);
  const unique = new Map(actions.map((action) => [JSON.stringify(action), action]));
  return (
    <div className="flex flex-wrap gap-2">
      {[...unique].map(([key, action]) => (
        <FindingActionButton key={key} action={action} />
      ))}
    </div>
  );
}

function isUp({ process }: MemberView): boolean {
  return process.kind === 'up';
}

/** A member that lost its data directory has lost its votes and acknowledged entries, so it must not vote. */
function mayStart({ id, membership }: MemberView, scan: RecoveryScan | null): boolean {
  if (membership === 'lost') return false;
  if (scan?.unassisted) return true;
  const directory = scan?.members.find(({ member }) => member === id)?.directory;
  return directory === undefined || directory.kind === 'readable';
}

/** Lists the most up-to-date member first. */
function StartMembers(props: { readonly ensemble: EnsembleView; readonly scan: RecoveryScan | null }) {
  const t = useTranslate();
  const { ensemble, scan } = props;
  const sorted = ensemble.members.toSorted(
    (a, b) => Number(b.id === scan?.recommended) - Number(a.id === scan?.recommended),
  );
  return (
    <ul className="flex flex-col gap-1.5">
      {sorted.map((member) => (
        <li key={member.id} className="flex flex-wrap items-center gap-2">
          <span className="w-24 font-medium">{t('common.member', { id: member.id })}</span>
          <Tag tone={isUp(member) ? 'ok' : 'idle'}>{t(conditionLabels[conditionOf(member, null)])}</Tag>
          {!mayStart(member, scan) ? (
            <span className="text-xs text-warn">{t('recovery.bringBack.doNotStart')}</span>
          ) : (
            startActions(member).map((action) => <FindingActionButton key={action.kind} action={action} />)
          )}
        </li>
      ))}
    </ul>
  );
}

function startActions({ id, process }: MemberView): readonly FindingAction[] {
  if (process.kind === 'paused') return [{ kind: 'resume', member: id }];
  return process.kind === 'stopped' || process.kind === 'crashed' ? [{ kind: 'start', member: id }] : [];
}

function Campaign({ ensemble }: { readonly ensemble: EnsembleView }) {
  const t = useTranslate();
  if (ensemble.leader !== null) return <p>{t('overview.leaderIs', { member: ensemble.leader })}</p>;
  if (ensemble.settings.elections !== 'manual') return <p>{t('recovery.advice.noLeader')}</p>;
  return (
    <div className="flex flex-col items-start gap-2">
      <p>{t('recovery.advice.campaign')}</p>
      {ensemble.members.filter(isUp).map(({ id }) => (
        <FindingActionButton key={id} action={{ kind: 'campaign', member: id }} />
      ))}
    </div>
  );
}
