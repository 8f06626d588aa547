/** The actions that a health finding offers. The CLI shows each as a command, and the console as a button. */

import { unreachable } from '#base/assert.ts';
import { shellQuote } from '#base/command-text.ts';
import { type DisplayText, joinText } from '#i18n/message.ts';
import { adviceMessages } from '#i18n/messages/advice.en.ts';
import type { ComponentRepair } from '../faults/faults.ts';

export type FindingAction =
  | { readonly kind: 'start' | 'resume' | 'restart' | 'campaign' | 'promote'; readonly member: number }
  | { readonly kind: 'replace' | 'remove'; readonly member: number }
  /** Moves the data of a ZooKeeper server aside, so that the server synchronizes from the leader. */
  | { readonly kind: 'resynchronize'; readonly member: number; readonly folders: readonly string[] }
  | { readonly kind: 'transfer' }
  | { readonly kind: 'enablePreVote' | 'addVoter' | 'finishChange' }
  | { readonly kind: 'recover' | 'rebuild' | 'restoreBackup' | 'restoreZnodes' }
  /** Removes the injected faults of one component. */
  | {
      readonly kind: 'repair';
      readonly component: ComponentRepair['component'];
      readonly member: number | null;
    }
  /** Sends the current member addresses to the workload's clients. */
  | { readonly kind: 'refreshClients' }
  | { readonly kind: 'viewLog'; readonly member: number; readonly index: number | null }
  | { readonly kind: 'viewProcessLogs'; readonly member: number | null }
  | { readonly kind: 'viewSessions' };

export interface Remedy {
  readonly advice: DisplayText;
  readonly actions: readonly FindingAction[];
}

/** The advice, followed by the commands for its actions. */
export function adviceWithCommands({ advice, actions }: Remedy): DisplayText {
  const commands = actions.filter(({ kind }) => kind !== 'repair').flatMap(commandsFor);
  const repairs = actions.filter(({ kind }) => kind === 'repair').flatMap(commandsFor);
  const sentences = [advice];
  if (commands.length > 0) sentences.push(commandsText(commands));
  if (repairs.length > 0)
    sentences.push(adviceMessages.repairCommands({ commands: joinText(repairs.map(quoted), ' or ') }));
  return joinText(sentences, ' ');
}

const quoted = (command: string) => adviceMessages.command({ command });

export function commandsText(commands: readonly string[]): DisplayText {
  return adviceMessages.commands({ commands: joinText(commands.map(quoted), ', '), count: commands.length });
}

/** The arguments of `muster`. */
export function commandsFor(action: FindingAction): readonly string[] {
  switch (action.kind) {
    case 'start':
    case 'resume':
    case 'restart':
    case 'campaign':
      return [`${action.kind} ${action.member}`];
    case 'promote':
    case 'replace':
    case 'remove':
      return [`member ${action.kind} ${action.member}`];
    case 'resynchronize':
      return [
        `stop ${action.member}`,
        ...action.folders.map((folder) => `server move-aside ${action.member} ${shellQuote(folder)}`),
        `start ${action.member}`,
      ];
    case 'transfer':
    case 'recover':
    case 'rebuild':
      return [action.kind];
    case 'enablePreVote':
      return ['settings --pre-vote on'];
    case 'addVoter':
      return ['member add --promote'];
    case 'finishChange':
      return ['member continue', 'member abort'];
    case 'restoreBackup':
      return ['backup restore'];
    case 'restoreZnodes':
      return ['log N', 'backup restore --path PATH --before ZXID --dry-run'];
    case 'repair':
      return [`fault repair ${action.component} ${action.member ?? ''}`.trimEnd()];
    case 'refreshClients':
      return ['workload refresh'];
    case 'viewLog':
      return [`log ${action.member}`];
    case 'viewProcessLogs':
      return [`logs ${action.member ?? ''}`.trimEnd()];
    case 'viewSessions':
      return ['session list'];
    default:
      return unreachable(action);
  }
}
