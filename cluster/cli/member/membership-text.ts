/** Formats the plan, progress and result of a membership change. */
import type {
  ChangeKind,
  ChangePlan,
  ChangeStep,
  EnsembleChange,
  PlannedStep,
} from '#api/ensemble/changes.ts';
import { unreachable } from '#base/assert.ts';
import { failureLines } from '../shared/outcome.ts';
import { muster, shown } from '../shared/wording.ts';

const titleVerbs: Readonly<Record<ChangeKind, string>> = {
  add: 'Adding',
  promote: 'Promoting',
  remove: 'Removing',
  replace: 'Replacing',
};

export function changeTitle({ kind, member }: Pick<EnsembleChange, 'kind' | 'member'>): string {
  return `${titleVerbs[kind]} member ${member}`;
}

export function planText(plan: ChangePlan): string {
  const steps = plan.steps.map((planned, index) => {
    const done = planned.done ? ' (done or not needed)' : '';
    return `  ${index + 1}. ${plannedStepText(planned)}${done}`;
  });
  const lines = [`${changeTitle(plan)} would take these steps:`, ...steps, ''];
  if (plan.refusals.length === 0)
    return [...lines, 'Nothing was changed. Repeat without --dry-run to apply.'].join('\n');
  return [
    ...lines,
    'The change would be rejected:',
    ...plan.refusals.flatMap((refusal) => failureLines(refusal).map((line) => `  ${line}`)),
  ].join('\n');
}

function plannedStepText({ step, facts }: PlannedStep): string {
  const fact = (name: string): string => shown(facts[name] ?? '');
  switch (step) {
    case 'handOver':
      return `transfer leadership if member ${fact('member')} is the leader`;
    case 'removeMember': {
      const remaining = facts['votersLeft'] === undefined ? '' : `; remaining voters: ${fact('votersLeft')}`;
      return `remove incarnation ${fact('incarnation')} from the membership (requires quorum)${remaining}`;
    }
    case 'stopProcess':
      return `stop the process of member ${fact('member')}`;
    case 'archive':
      return `move ${fact('from')} to ${fact('to')} in the data folder; nothing is deleted`;
    case 'makeDirectory':
      return `create the data directory ${fact('folder')} with a new incarnation and start member ${fact('member')}`;
    case 'introduce':
      return 'send its address to all running members';
    case 'addLearner':
      return `add member ${fact('member')} as a non-voting learner`;
    case 'catchUp':
      return `wait until it has replicated ${fact('entries')} entries`;
    case 'promote':
      return `promote member ${fact('member')} to voter (requires a quorum of both the old and the new voters)`;
    default:
      return unreachable(step);
  }
}

const stepLabels: Readonly<Record<ChangeStep, string>> = {
  handOver: 'transferring leadership',
  removeMember: 'removing it from the membership',
  stopProcess: 'stopping its process',
  archive: 'archiving its data directory',
  makeDirectory: 'starting it with a new data directory',
  introduce: 'sending its address to the other members',
  addLearner: 'adding it as a learner',
  catchUp: 'catching up',
  promote: 'promoting it to voter',
};

export function stepText(step: ChangeStep): string {
  return stepLabels[step];
}

export function progressText({ done, total }: NonNullable<EnsembleChange['progress']>): string {
  return `${done} of ${total} entries`;
}

/** Empty if the link works. Omits the outage duration so that the line is printed only once. */
export function linkDownText({ member, cut }: Pick<EnsembleChange, 'member' | 'cut'>): string {
  if (cut === null) return '';
  return `: the link between leader ${cut.leader} and member ${member} is down; repair it to continue`;
}

export function doneText({ kind, member, archive }: EnsembleChange, membershipStatus: string | null): string {
  switch (kind) {
    case 'add':
      return membershipStatus === 'voter'
        ? `Member ${member} was added as a voter.`
        : `Member ${member} was added as a non-voting learner. To promote it: ${muster()} member promote ${member}`;
    case 'promote':
      return `Member ${member} is now a voter.`;
    case 'remove':
      return `Member ${member} was removed. Its data directory, if any, was moved to ${archive} in the data folder.`;
    case 'replace':
      return (
        `Member ${member} was replaced and is a ${membershipStatus ?? 'member'} again. ` +
        `Its old data directory, if any, was moved to ${archive} in the data folder.`
      );
    default:
      return unreachable(kind);
  }
}

export function unfinishedText(change: EnsembleChange): string {
  const reason = change.error === null ? 'the supervisor was stopped or killed.' : change.error.what;
  return (
    `${changeTitle(change)} stopped while ${stepLabels[change.step]}: ${shown(reason)} ` +
    `Run \`${muster()} member continue\` or \`${muster()} member abort\`.`
  );
}
