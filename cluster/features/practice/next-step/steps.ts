/** Builds each kind of step: its title, and the commands that perform it. */

import type { CommandInput, CommandName } from '#api/commands.ts';
import { commandsFor, type FindingAction } from '#api/findings/actions.ts';
import type { NextStep } from '#api/recovery/next-step.ts';
import { shellQuote } from '#base/command-text.ts';
import { type DisplayText, joinText } from '#i18n/message.ts';
import { nextStepMessages as messages } from '#i18n/messages/next-step.en.ts';
import type { Component, MemberFacts } from './situation.ts';

type Call = NextStep['calls'][number];

/** `command` is the arguments of `muster`, or the action of a finding that has the same command. */
export function call<Name extends CommandName>(
  name: Name,
  input: CommandInput<Name>,
  command: string | FindingAction,
): Call {
  return { name, input, command: typeof command === 'string' ? command : (commandsFor(command)[0] ?? '') };
}

export function step(
  kind: NextStep['kind'],
  parts: Pick<NextStep, 'title' | 'why'> & Partial<NextStep>,
): NextStep {
  return { kind, member: null, preview: [], calls: [], ...parts };
}

export const wait = (why: DisplayText): NextStep => step('wait', { title: messages.wait, why });

/** Something outside Muster prevents the repair, or Muster cannot tell what does. */
export const obstacle = (title: DisplayText, why: DisplayText): NextStep => step('obstacle', { title, why });

export const inspect = step('inspect', { title: messages.inspect, why: messages.inspectWhy });

export function operate(kind: 'start' | 'resume' | 'restart', member: number, why: DisplayText): NextStep {
  const calls = [call(`member.${kind}`, { member }, { kind, member })];
  return step(kind, { member, title: messages[kind]({ member }), why, calls });
}

export function campaign(member: number): NextStep {
  const action = { kind: 'campaign', member } as const;
  return step('campaign', {
    member,
    title: messages.campaign({ member }),
    why: messages.campaignWhy({ member }),
    calls: [call('action.run', { action }, action)],
  });
}

export function changeMembership(kind: 'replace' | 'remove', member: number, why: DisplayText): NextStep {
  const change = { kind, member };
  const calls = [call('change.start', { change }, change)];
  return step(kind, { member, title: messages[kind]({ member }), why, calls });
}

export function finishChange(member: number): NextStep {
  return step('finishChange', {
    member,
    title: messages.finishChange({ member }),
    why: messages.finishChangeWhy,
    calls: [call('change.continue', {}, { kind: 'finishChange' })],
  });
}

const componentTexts = {
  links: [messages.repairLinks, messages.repairLinksWhy],
  clientLinks: [messages.repairClientLinks, messages.repairClientLinksWhy],
  disk: [messages.repairDisk, messages.repairDiskWhy],
  clock: [messages.repairClock, messages.repairClockWhy],
  load: [messages.repairLoad, messages.repairLoadWhy],
  removedMembers: [messages.repairRemovedMembers, messages.repairRemovedMembersWhy],
} as const satisfies Record<Component['component'], unknown>;

export function repair({ component, members, client }: Component): NextStep {
  const member = members.length === 1 ? (members[0] ?? null) : null;
  const [title, why] = componentTexts[component];
  return step('repair', {
    member,
    title: client === undefined ? title({ who: nameMembers(members) }) : messages.repairClient({ client }),
    why: client === undefined ? why : messages.repairClientWhy,
    calls: [call('component.repair', { component, member }, { kind: 'repair', component, member })],
  });
}

export function nameMembers(ids: readonly number[]): DisplayText {
  return messages.members({ count: ids.length, members: joinText(ids, ', ') });
}

export const stopCalls = (members: readonly Pick<MemberFacts, 'id' | 'state'>[]): Call[] =>
  members.flatMap(({ id, state }) =>
    state === 'down' ? [] : call('member.stop', { member: id }, `stop ${id}`),
  );

export const moveAsideCalls = (member: number, folders: readonly string[]): Call[] =>
  folders.map((path) =>
    call('serverFile.moveAside', { member, path }, `server move-aside ${member} ${shellQuote(path)}`),
  );
