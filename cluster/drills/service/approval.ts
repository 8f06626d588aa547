/** The conditions under which the command of a drill's application may run. */
import type { CommandInput } from '#api/commands.ts';
import type { EngineName } from '#api/engine/engines.ts';
import type { ApiError } from '#api/errors.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { Drill } from '#drills/drill-file.ts';
import { authorizeHosts } from '#features/shared/terminal/host-access.ts';
import type { TerminalAccess } from '#features/shared/terminal/terminal-service.ts';
import { savedDrillErrors } from '#i18n/messages/saved-drill.en.ts';
import { runnableDrill } from './briefing.ts';

/** A console's token alone must not give a shell. */
export function authorizedCommand(
  approval: CommandInput<'drill.start'>['approval'],
  terminal: TerminalAccess | undefined,
): Result<string | undefined, ApiError> {
  return approval === undefined || authorizeHosts(terminal, approval.key).ok
    ? ok(approval?.command)
    : fail(savedDrillErrors.commandsDisabled());
}

/** Like `runnableDrill`, but a drill with an application needs the approval of its exact command. */
export function approvedDrill(
  drill: Drill,
  {
    engine,
    approvedCommand,
  }: { readonly engine: EngineName | undefined; readonly approvedCommand: string | undefined },
): Result<Drill, ApiError> {
  const { command = approvedCommand } = drill.application ?? {};
  return command === approvedCommand
    ? runnableDrill(drill, engine)
    : fail(savedDrillErrors.notApproved({ command: command ?? '' }));
}
