/** `transfer`, `campaign` and `snapshot`: member actions that do not change the membership. */

import type { Command } from 'commander';
import { engineTerms } from '#api/engine/engine-terms.ts';
import type { EngineName } from '#api/engine/engines.ts';
import type { ActionOutcome, ActionPlan, ActionRequest } from '#api/ensemble/changes.ts';
import { unreachable } from '#base/assert.ts';
import { ok } from '#base/result.ts';
import { type InstanceOptions, withInstance, withInstanceOptions } from '../shared/instance-client.ts';
import { exitCodes, failureLines, formatOf, printResult } from '../shared/outcome.ts';
import { muster } from '../shared/wording.ts';
import { parseMember } from './members.ts';

interface ActionOptions extends InstanceOptions {
  readonly dryRun?: boolean;
}

export function addActionCommands(program: Command): void {
  actionCommand(program, 'transfer')
    .description('transfer leadership; by default to the most up-to-date member')
    .argument('[member]', 'id of the new leader', parseMember)
    .addHelpText(
      'after',
      `\nThe target catches up before the transfer.\n\nExample:\n  $ ${muster()} transfer 3`,
    )
    .action((to: number | undefined, options: ActionOptions) =>
      run({ kind: 'transfer', to: to ?? null }, options),
    );
  actionCommand(program, 'campaign')
    .description('start an election when there is no leader; required with manual elections')
    .argument('<member>', 'id of the candidate', parseMember)
    .addHelpText('after', `\nExample:\n  $ ${muster()} campaign 2`)
    .action((member: number, options: ActionOptions) => run({ kind: 'campaign', member }, options));
  actionCommand(program, 'snapshot')
    .description('take a snapshot on one member or all running members')
    .argument('[member]', 'member id (default: all running members)', parseMember)
    .addHelpText('after', `\nExample:\n  $ ${muster()} snapshot`)
    .action((member: number | undefined, options: ActionOptions) =>
      run({ kind: 'snapshot', member: member ?? null }, options),
    );
}

function actionCommand(program: Command, name: string): Command {
  return withInstanceOptions(program.command(name)).option(
    '--dry-run',
    'preview the action; exit code 1 if it would be rejected',
  );
}

function run(action: ActionRequest, options: ActionOptions): Promise<void> {
  const format = formatOf(options);
  return withInstance(options, async ({ send }) => {
    if (options.dryRun === true) {
      const plan = await send('action.plan', { action });
      if (!plan.ok) return plan;
      printResult(format, { human: planText(plan.value), json: { dryRun: true, plan: plan.value } });
      if (plan.value.refusals.length > 0) process.exitCode = exitCodes.refused;
      return ok(null);
    }
    const outcome = await send('action.run', { action });
    if (!outcome.ok) return outcome;
    const view = await send('ensemble.read', {});
    if (!view.ok) return view;
    printResult(format, {
      human: outcomeText(outcome.value, view.value.engine),
      json: { outcome: outcome.value },
    });
    return ok(null);
  });
}

function planText(plan: ActionPlan): string {
  if (plan.refusals.length > 0) {
    const refusals = plan.refusals.flatMap((refusal) => failureLines(refusal).map((line) => `  ${line}`));
    return ['The action would be rejected:', ...refusals].join('\n');
  }
  return `${planSentence(plan)} Nothing was changed. Repeat without --dry-run to apply.`;
}

function planSentence({ kind, members, leader }: ActionPlan): string {
  const [first] = members;
  const successor = first === undefined ? 'the most up-to-date follower' : `member ${first}`;
  switch (kind) {
    case 'transfer':
      return `Member ${leader} would pause writes and transfer leadership to ${successor} once it has caught up.`;
    case 'campaign':
      return `Member ${first} would start an election${leader === null ? '' : ` although member ${leader} is the leader`}.`;
    case 'snapshot':
      return `A snapshot would be taken by ${members.length === 1 ? 'member' : 'members'} ${members.join(', ')}.`;
    default:
      return unreachable(kind);
  }
}

function outcomeText(outcome: ActionOutcome, engine: EngineName): string {
  switch (outcome.kind) {
    case 'leads':
      return `Member ${outcome.member} is the leader in ${engineTerms[engine].term} ${outcome.term} (took ${outcome.tookMs} ms).`;
    case 'snapshots':
      return outcome.taken
        .map(
          ({ member, index, sizeBytes }) =>
            `Member ${member} has a snapshot at entry ${index} (${sizeBytes} bytes).`,
        )
        .join('\n');
    default:
      return unreachable(outcome);
  }
}
