/** Formats the result of `doctor SOURCES`. */
import type { RestartCheck } from '#api/outage/restart-check.ts';
import { escapeControls } from '#base/command-text.ts';
import { quoteArgument } from '#control/console-server/invocation.ts';
import { serviceMessages } from '#i18n/messages/service.en.ts';
import { findingsText, risksText, verdictText } from '../shared/restart-check-text.ts';
import { type NextCommand, serviceText } from '../shared/service-text.ts';
import { cliMessage } from '../shared/wording.ts';

/** These risks are the same on most days, and would distract from an obstacle. */
const recurringRisks = ['noAutopurge', 'releaseDefect', 'backup'];

/** `target` has the arguments that name the servers again. */
function nextCommand({ isSafe, servers, risks }: RestartCheck, target: readonly string[]): NextCommand {
  const command = (name: string, ...more: string[]) =>
    cliMessage`muster ${[name, ...[...target, ...more].map((word) => quoteArgument(word))].join(' ')}`;
  const obstacles = servers.flatMap((server) => server.obstacles);
  if (risks.some(({ risk }) => risk === 'dataLoss'))
    return { heading: 'To compare the data, run:', command: command('recover') };
  if (isSafe) return { heading: 'To restart them one at a time, run:', command: command('restart') };
  if (obstacles.some(({ needsRecovery }) => needsRecovery))
    return { heading: 'To repair the ensemble, run:', command: command('recover') };
  if (obstacles.every(({ isConfirmable }) => isConfirmable))
    return { heading: 'If that is intended, run:', command: command('restart') };
  const namesServers = target.some((word) => word.includes('://'));
  return { heading: 'Then check again:', command: command('doctor', ...(namesServers ? [] : ['--hosts'])) };
}

export function restartCheckText(check: RestartCheck, target: readonly string[]): string {
  const { state = serviceMessages.unknown, isSafe } = check;
  const servers = check.servers.map((server) => ({
    name: escapeControls(server.name),
    role: server.mode ?? (server.safe === 'no' ? 'not serving' : 'unknown'),
    result: verdictText(server),
  }));
  const risks = check.risks.filter(({ risk }) => isSafe || !recurringRisks.includes(risk));
  return serviceText(
    { state, changes: serviceMessages.unchanged, servers },
    [findingsText(check), risksText({ ...check, risks })],
    nextCommand(check, target),
  );
}
