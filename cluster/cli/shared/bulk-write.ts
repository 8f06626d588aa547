/** What the commands for bulk writes share: the lines of a preview and a result, and the undo file. */
import type { Command } from 'commander';
import type { UndoRule, WriteImpact } from '../../api/tree/write-impact.ts';
import { lossText, sourceText } from '../../api/tree/write-preview.ts';
import { shellQuote } from '../../base/command-text.ts';
import { fail, type Result } from '../../base/result.ts';
import { bulkWriteMessages } from '../../i18n/messages/bulk-write.en.ts';
import { confirm, isInteractive } from './confirm.ts';
import type { TargetOptions } from './instance-connection.ts';
import { type CliFailure, printError, withInstalledCommand } from './outcome.ts';

export interface UndoOptions extends TargetOptions {
  /** False with `--no-undo`. */
  readonly undo?: boolean;
}

export function withUndoOption(command: Command): Command {
  return command.option('--no-undo', 'on a remote cluster: do not save an undo file');
}

export function withVersionsOption(command: Command): Command {
  return command.option(
    '--keep-versions',
    'on a remote cluster: restore data versions, with one write for each',
  );
}

/** Where the data comes from and what is lost. `name` is that of the source file. */
export function impactLines(impact: WriteImpact | undefined, name?: string): string[] {
  if (impact === undefined) return [];
  return [sourceText(impact, name), lossText(impact)].flatMap((text) => (text === null ? [] : String(text)));
}

/** A warning already says why an undo file is unavailable. */
export function undoPreviewLines(impact: WriteImpact | undefined, options: UndoOptions): string[] {
  if (impact?.undo === 'off') return [String(bulkWriteMessages.undoOff)];
  return impact?.undo === 'on' && options.undo !== false ? [String(bulkWriteMessages.savesUndo)] : [];
}

export function undoResultLines(id: string | undefined, options: UndoOptions): string[] {
  return id === undefined ? [] : [withInstalledCommand(`To undo it: ${undoCommand(id, options)}`)];
}

export function undoCommand(id: string, { connection = '' }: UndoOptions): string {
  return `muster undo ${id} --connection ${shellQuote(connection)}`;
}

/**
 * Runs a write. If its undo file cannot be saved, this says so before the first write, and then asks on a terminal.
 * In a script, the command goes on after the warning.
 */
export async function withUndo<Value>(
  options: UndoOptions,
  write: (undo: UndoRule) => Promise<Result<Value, CliFailure>>,
): Promise<Result<Value, CliFailure>> {
  const written = await write(options.undo === false ? 'off' : 'required');
  if (written.ok) return written;
  const { what, todo, facts } = written.error;
  if (facts['reason'] === 'undoNotSaved') {
    printError(`Warning: ${what} This write cannot be undone.`);
    const goesOn =
      options.json === true || !isInteractive() || (await confirm('Write without an undo file?'));
    return goesOn ? write('off') : written;
  }
  if (typeof facts['undo'] !== 'string') return written;
  const advice = `To undo the completed writes, run \`${undoCommand(facts['undo'], options)}\`.`;
  return fail({ ...written.error, todo: `${todo} ${advice}` });
}
