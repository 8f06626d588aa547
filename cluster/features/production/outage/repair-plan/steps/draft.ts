/** A step before it has its number. */

import type { PlanStep } from '#api/outage/repair-plan.ts';
import { escapeControls, shellQuote } from '#base/command-text.ts';
import type { DisplayText } from '#i18n/message.ts';
import { planMessages as messages } from '#i18n/messages/plan.en.ts';
import { memberName } from '../names.ts';
import { phasesOf } from '../phases.ts';
import type { Member } from '../situation.ts';
import type { Command } from './supervisors.ts';

export interface Draft extends Command {
  readonly action: PlanStep['action'];
  readonly member?: Pick<Member, 'id' | 'site'> | undefined;
  readonly text: DisplayText;
  readonly checks?: DisplayText | null;
  readonly expect?: DisplayText;
  /**
   * What to do if the step fails. By default, the operator skips to the collection at the end of the plan, which
   * leads to a new plan.
   */
  readonly otherwise?: readonly [next: 'repeat' | 'continue' | 'stop', text: DisplayText | null];
}

export const pathArguments = (paths: readonly string[]): string =>
  paths.map((path) => shellQuote(escapeControls(path.replace(/^-/, './-')))).join(' ');

/** `ending` collects the evidence and diagnoses it. */
export function numberSteps(drafts: readonly Draft[], ending: readonly Draft[] = []): PlanStep[] {
  const skip = ['skip', messages.otherwiseSkip({ step: drafts.length + 1 })] as const;
  const phases = phasesOf([...drafts, ...ending].map(({ action }) => action));
  return [...drafts, ...ending].map(
    ({ action, member, runOn, user, text, command, checks = null, expect, otherwise }, index) => {
      const [next, advice] = otherwise ?? skip;
      const server = member === undefined ? messages.eachServer : memberName(member);
      const onServer =
        user === undefined ? messages.onServer({ server }) : messages.onServerAs({ server, user });
      return {
        phase: phases[index] ?? 'verify',
        action,
        member: member?.id ?? null,
        ...(member && { server: memberName(member) }),
        runOn,
        user: user ?? null,
        place: { local: messages.onThisComputer, client: messages.onClient, server: onServer }[runOn],
        text,
        command,
        checks,
        expect: expect ?? (command === null || action === 'advice' ? null : messages.expectSuccess),
        otherwise: advice,
        nextOnFailure: { repeat: index + 1, continue: index + 2, skip: drafts.length + 1, stop: null }[next],
      };
    },
  );
}
