/** `member add|promote|remove|replace|continue|abort`: membership changes. */

import { setTimeout as delay } from 'node:timers/promises';
import type { Command } from 'commander';
import type { ChangePlan, ChangeRequest, EnsembleChange } from '#api/ensemble/changes.ts';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { fail, ok, type Result } from '#base/result.ts';
import {
  type InstanceClient,
  type InstanceOptions,
  withInstance,
  withInstanceOptions,
} from '../shared/instance-client.ts';
import {
  type CliFailure,
  exitCodes,
  type Format,
  formatOf,
  printLine,
  printResult,
  toCliFailure,
} from '../shared/outcome.ts';
import { cliMessage, muster } from '../shared/wording.ts';
import { parseMember } from './members.ts';
import { ChangeProgress } from './membership-progress.ts';
import { changeTitle, doneText, planText, stepText } from './membership-text.ts';

const pollIntervalMs = 150;
const waitMaxMs = 60 * 60_000;

interface ChangeOptions extends InstanceOptions {
  readonly dryRun?: boolean;
}

type CommandResult = Promise<Result<null, CliFailure>>;

export function addChangeCommands(program: Command): void {
  const member = program
    .command('member')
    .description('add, promote, remove or replace a member; one change at a time')
    .addHelpText('after', changesHelp());
  changeCommand(member, 'add')
    .description('add a learner with the next free id and ports')
    .option('--promote', 'promote it to voter once it has caught up')
    .action((options: ChangeOptions & { readonly promote?: boolean }) =>
      run({ kind: 'add', promote: options.promote === true }, options),
    );
  const subcommands = [
    { kind: 'promote', description: 'promote a learner to voter once it has caught up' },
    { kind: 'remove', description: 'remove a member; its data directory is archived, not deleted' },
    {
      kind: 'replace',
      description: 're-add a lost, corrupt, diverged or removed member with a new data directory',
    },
  ] as const;
  for (const { kind, description } of subcommands) {
    changeCommand(member, kind)
      .description(description)
      .argument('<member>', 'member id', parseMember)
      .addHelpText('after', `\nExample:\n  $ ${muster()} member ${kind} 2 --dry-run`)
      .action((id: number, options: ChangeOptions) => run({ kind, member: id }, options));
  }
  changeCommand(member, 'continue')
    .description('resume a failed or interrupted membership change')
    .action((options: ChangeOptions) => run(null, options));
  changeCommand(member, 'abort').description('abort a membership change at its current step').action(abort);
}

const changesHelp = () => `
Changes are saved before they start. If the instance is killed during a change, restart it,
check \`${muster()} status\` and run \`${muster()} member continue\`.

Example:
  $ ${muster()} member replace 2`;

function changeCommand(parent: Command, name: string): Command {
  return withInstanceOptions(parent.command(name)).option(
    '--dry-run',
    'preview the change; exit code 1 if it would be rejected',
  );
}

/** Previews or applies a change. Null resumes the unfinished change. */
function run(change: ChangeRequest | null, options: ChangeOptions): Promise<void> {
  const format = formatOf(options);
  return withInstance(options, async (client) => {
    const plan = await client.send('change.plan', { change });
    if (!plan.ok) return plan;
    if (options.dryRun === true) return showPlan(plan.value, format);
    const started =
      change === null
        ? await client.send('change.continue', {})
        : await client.send('change.start', { change });
    if (!started.ok) return started;
    if (format === 'human') printLine(`${changeTitle(started.value)}:`);
    const steps = plan.value.steps.filter(({ done }) => !done).map(({ step }) => step);
    return followProgress(client, { started: started.value, progress: new ChangeProgress(steps, format) });
  });
}

function showPlan(plan: ChangePlan, format: Format): Result<null, CliFailure> {
  printResult(format, { human: planText(plan), json: { dryRun: true, plan } });
  if (plan.refusals.length > 0) process.exitCode = exitCodes.refused;
  return ok(null);
}

/** Prints progress until the change ends. The supervisor enforces a separate deadline for each step. */
async function followProgress(
  { send }: InstanceClient,
  { started, progress }: { readonly started: EnsembleChange; readonly progress: ChangeProgress },
): CommandResult {
  for (
    const startedMs = performance.now();
    performance.now() - startedMs < waitMaxMs;
    await delay(pollIntervalMs)
  ) {
    const view = await send('ensemble.read', {});
    if (!view.ok) return fail(progressUnavailable(started, view.error));
    const { change } = view.value;
    if (change?.id !== started.id) return fail(progressUnavailable(started, null));
    progress.show(change);
    if (change.state === 'done') {
      const membership = membershipStatusOf(view.value, change.member);
      printResult(progress.format, { human: doneText(change, membership), json: { change, membership } });
      return ok(null);
    }
    if (change.state !== 'running') return fail(failureOf(change));
  }
  return fail(progressUnavailable(started, null));
}

function abort(options: ChangeOptions): Promise<void> {
  const format = formatOf(options);
  return withInstance(options, async ({ send }) => {
    if (options.dryRun === true) {
      const plan = await send('change.plan', { change: null });
      if (!plan.ok) return plan;
      const pendingSteps = plan.value.steps.filter(({ done }) => !done).map(({ step }) => stepText(step));
      const skipped = pendingSteps.join(', ') || 'none';
      const human = `${changeTitle(plan.value)} would be aborted. Steps skipped: ${skipped}. Nothing was changed.`;
      printResult(format, { human, json: { dryRun: true, plan: plan.value } });
      return ok(null);
    }
    const aborted = await send('change.abort', {});
    if (!aborted.ok) return aborted;
    const human = `${changeTitle(aborted.value)} was aborted. Completed steps are not rolled back; see \`${muster()} status\`.`;
    printResult(format, { human, json: { change: aborted.value } });
    return ok(null);
  });
}

function membershipStatusOf({ members }: EnsembleView, member: number): string | null {
  return members.find(({ id }) => id === member)?.membership ?? null;
}

function failureOf({ kind, member, error, step }: EnsembleChange): CliFailure {
  if (error !== null) {
    return { ...toCliFailure(error), facts: { ...error.facts, step } };
  }
  return {
    exit: exitCodes.refused,
    code: 'changeUnfinished',
    what: `The change (${kind} member ${member}) was aborted by another operator.`,
    meaning: 'Completed steps are not rolled back.',
    todo: cliMessage`Check \`muster status\`.`,
    facts: { step },
  };
}

function progressUnavailable({ kind, member }: EnsembleChange, cause: CliFailure | null): CliFailure {
  return {
    exit: cause?.exit ?? exitCodes.cannotServe,
    code: cause?.code ?? 'deadline',
    what: `The change (${kind} member ${member}) started, but its progress is no longer available.`,
    meaning: cliMessage`${cause === null ? 'Another change started, or the wait timed out.' : cause.what} Its state is saved.`,
    todo: cliMessage`Run \`muster status\` to see the current step and how to continue.`,
    facts: { kind, member },
  };
}
