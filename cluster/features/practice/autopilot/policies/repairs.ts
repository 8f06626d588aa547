/**
 * The policies that repair members. `next-step/rules.ts` decides what a member needs. A policy only permits such a
 * step, delays it and limits its repetitions.
 */
import type { AutopilotPolicy } from '#api/ensemble/autopilot.ts';
import {
  findingText,
  isDirectoryMisconfigured,
  isEnsembleServing,
  runbookPageOf,
} from '#api/findings/findings.ts';
import type { Finding } from '#api/findings/health.ts';
import type { NextStep } from '#api/recovery/next-step.ts';
import { autopilotMessages as messages } from '#i18n/messages/autopilot.en.ts';
import {
  type Advice,
  findingsOfKind,
  hasQuorumWithout,
  type Policy,
  type PolicyContext,
  pastActions,
} from '../policy.ts';

type MemberFinding = Extract<Finding, { readonly member: number }>;
type Repair = 'start' | 'resume' | 'restart' | 'replace';

interface Permission {
  readonly policy: AutopilotPolicy;
  readonly findings: readonly MemberFinding['kind'][];
  readonly steps: readonly Repair[];
  /** The finding must last this long: an operator may undo its cause, and a busy machine can stall a process. */
  readonly delayMs: number;
}

const permissions: readonly Permission[] = [
  // A start has its own backoff.
  { policy: 'restartCrashed', findings: ['memberDown', 'crashLoop'], steps: ['start'], delayMs: 0 },
  // A member that another process has suspended is only silent. It has the step `resume` once the signal is confirmed.
  {
    policy: 'resumePaused',
    findings: ['memberPaused', 'memberUnresponsive'],
    steps: ['resume'],
    delayMs: 2_000,
  },
  { policy: 'restartStalled', findings: ['applyStalled'], steps: ['restart', 'resume'], delayMs: 5_000 },
  {
    policy: 'restartStalled',
    findings: ['memberUnresponsive'],
    steps: ['restart', 'resume'],
    delayMs: 20_000,
  },
  {
    policy: 'replaceLost',
    findings: ['directoryRefused', 'memberLost', 'memberDown', 'crashLoop'],
    steps: ['replace'],
    delayMs: 10_000,
  },
  {
    policy: 'replaceDiverged',
    findings: ['memberFenced', 'diverged'],
    steps: ['replace'],
    delayMs: 3_000,
  },
];

const startsMax = 6;
/** The pause before a start doubles after each start. */
const backoffMs = 1_000;
const backoffMaxMs = 60_000;
const fullDiskPauseMs = 30_000;
/** The limit of restarts and of replacements, and the pause between them. */
const attemptsMax = 3;
const retryMs = 10_000;
/**
 * Restarting an overloaded member adds load. A stalled member also queues requests and so appears overloaded;
 * only a long period without progress distinguishes the two.
 */
const overloadedMinMs = 90_000;

const attempts: Record<
  Repair,
  (finding: MemberFinding, context: PolicyContext, step: NextStep) => readonly Advice[]
> = {
  start,
  resume: ({ member }) => [{ kind: 'act', action: { kind: 'resume', member }, why: messages.paused }],
  restart,
  replace,
};

/** Creates the policy that takes the steps which `permissions` lists for it. */
export function takeSteps(policy: AutopilotPolicy): Policy {
  const own = permissions.filter((permission) => permission.policy === policy);
  return (context) =>
    context.memberSteps.flatMap((step) =>
      own.flatMap((permission) => {
        if (step.kind === 'finishChange' && permission.steps.includes('replace'))
          return continueReplacement(context);
        const repair = permission.steps.find((kind) => kind === step.kind);
        const finding = permittedFindings(permission, context).find(
          ({ member, sinceMs }) => member === step.member && context.nowMs - sinceMs >= permission.delayMs,
        );
        return repair === undefined || finding === undefined ? [] : attempts[repair](finding, context, step);
      }),
    );
}

/**
 * Whether an enabled policy may take the member's step, now or after an inspection, another operation or the return
 * of the quorum. A lost quorum has its own escalation.
 */
export function isHandled(
  finding: Finding,
  context: PolicyContext,
  enabled: ReadonlySet<AutopilotPolicy>,
): boolean {
  const isPending =
    !isEnsembleServing(context.ensemble) ||
    context.memberSteps.some(({ kind }) => kind === 'inspect' || kind === 'wait');
  const hasStep = (id: number, repair: Repair) =>
    context.memberSteps.some(({ kind, member }) => member === id && kind === repair);
  return permissions.some((permission) => {
    // No inspection and no quorum can turn a silent member into a suspended one.
    const isResumeOnly = finding.kind === 'memberUnresponsive' && permission.policy === 'resumePaused';
    const own = permittedFindings(permission, context).find((it) => it === finding);
    if (own === undefined || !enabled.has(permission.policy)) return false;
    return (isPending && !isResumeOnly) || permission.steps.some((repair) => hasStep(own.member, repair));
  });
}

/** A stopped member was stopped deliberately, and a misconfigured directory may hold another member's data. */
function permittedFindings({ findings }: Permission, context: PolicyContext): readonly MemberFinding[] {
  return findingsOfKind(context, findings).filter(
    (finding) =>
      !(finding.kind === 'memberDown' && finding.state !== 'crashed') &&
      !(finding.kind === 'directoryRefused' && isDirectoryMisconfigured(finding)),
  );
}

function start(finding: MemberFinding, context: PolicyContext): readonly Advice[] {
  const { member, sinceMs } = finding;
  const lastOutput = 'lastOutput' in finding ? finding.lastOutput : null;
  const starts = pastActions(context, { kind: 'start', member }).filter(
    ({ action }) => !('afterKill' in action),
  );
  const waitedMs = context.nowMs - Math.max(sinceMs, starts.at(-1)?.atMs ?? 0);
  const process = context.ensemble.members.find(({ id }) => id === member)?.process;
  const afterKill = process?.kind === 'crashed' && process.killed ? { afterKill: true as const } : {};
  const action = { kind: 'start', member, ...afterKill } as const;
  // The operator must free space. A failed start is harmless, so it is repeated without a limit.
  if (process?.kind === 'crashed' && process.code === 'noSpace') {
    const what = messages.diskFull({ member });
    const escalation: Advice = {
      kind: 'escalate',
      member,
      what,
      todo: messages.diskFullHint,
      page: 'full-disk',
    };
    if (waitedMs < fullDiskPauseMs) return [escalation];
    return [escalation, { kind: 'act', action, why: lastOutput ?? messages.spaceMayBeAvailable }];
  }
  if (starts.length >= startsMax) {
    const what = messages.crashLoop({
      member,
      attempts: startsMax,
      reason: lastOutput ?? messages.noErrorMessage,
    });
    return [{ kind: 'escalate', member, what, todo: messages.crashLoopHint({ member }), page: 'crash-loop' }];
  }
  if (waitedMs < Math.min(backoffMaxMs, backoffMs * 2 ** starts.length)) return [];
  return [{ kind: 'act', action, why: lastOutput ?? messages.exitedWithoutError }];
}

/** While there is a leader, a restart waits until the others form a quorum. Without one, it cannot reduce availability. */
function restart(finding: MemberFinding, context: PolicyContext): readonly Advice[] {
  const { member, sinceMs } = finding;
  const { nowMs, ensemble } = context;
  // Restarts that applied settings do not count towards the limit.
  const restarts = pastActions(context, { kind: 'restart', member }).filter(
    ({ policy }) => policy === 'restartStalled',
  );
  if (findingsOfKind(context, ['overload']).length > 0 && nowMs - sinceMs < overloadedMinMs) return [];
  if (nowMs - (restarts.at(-1)?.atMs ?? 0) < retryMs) return [];
  const reason = findingText(finding, ensemble.engine);
  if (restarts.length >= attemptsMax) {
    const what = messages.restartsExhausted({ attempts: attemptsMax, reason });
    const todo = messages.restartsExhaustedHint({ member });
    return [{ kind: 'escalate', member, what, todo, page: runbookPageOf(finding, ensemble.engine) }];
  }
  if (ensemble.leader !== null && !hasQuorumWithout(member, context)) return [];
  return [{ kind: 'act', action: { kind: 'restart', member }, why: reason }];
}

function replacementsOf(member: number, { history, nowMs }: PolicyContext) {
  const past = history.filter(
    ({ action }) => action.member === member && (action.kind === 'replace' || action.kind === 'continue'),
  );
  return { isExhausted: past.length >= attemptsMax, isTooSoon: nowMs - (past.at(-1)?.atMs ?? 0) < retryMs };
}

function replace(finding: MemberFinding, context: PolicyContext, { why }: NextStep): readonly Advice[] {
  const { member } = finding;
  const { engine } = context.ensemble;
  const { isExhausted, isTooSoon } = replacementsOf(member, context);
  if (isTooSoon || context.memberSteps.some(({ kind }) => kind === 'finishChange')) return [];
  if (!isExhausted) return [{ kind: 'act', action: { kind: 'replace', member }, why }];
  const what = messages.replacementsExhausted({
    attempts: attemptsMax,
    member,
    reason: findingText(finding, engine),
  });
  const todo = messages.replacementsExhaustedHint;
  return [{ kind: 'escalate', member, what, todo, page: runbookPageOf(finding, engine) }];
}

/** Continues only a change that the autopilot started. It needs no finding, because the member may already be removed. */
function continueReplacement(context: PolicyContext): readonly Advice[] {
  const { change } = context.ensemble;
  if (change?.by !== 'autopilot') return [];
  const { member, error } = change;
  const { isExhausted, isTooSoon } = replacementsOf(member, context);
  if (isExhausted || isTooSoon) return [];
  return [
    {
      kind: 'act',
      action: { kind: 'continue', member },
      why: error?.what ?? messages.replacementInterrupted,
    },
  ];
}
