/** What the commands that write znodes share: the lines of a preview and a result, and the undo file. */
import { type Command, Option } from 'commander';
import type { SingleWriteResult, UndoRule, WriteImpact } from '#api/tree/write-impact.ts';
import { lossText, sourceText } from '#api/tree/write-preview.ts';
import { shellQuote } from '#base/command-text.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { DisplayText } from '#i18n/message.ts';
import { bulkWriteMessages } from '#i18n/messages/bulk-write.en.ts';
import type { TargetOptions } from './instance-connection.ts';
import { type CliFailure, printError } from './outcome.ts';
import { warningLines } from './tree-text.ts';
import { cliMessage, shown } from './wording.ts';

export interface UndoOptions extends TargetOptions {
  /** False with `--no-undo`. */
  readonly undo?: boolean;
  readonly requireUndo?: true;
}

export function withUndoOption(command: Command): Command {
  return command
    .option('--no-undo', 'on a remote cluster: write without an undo file')
    .addOption(
      new Option(
        '--require-undo',
        'save an undo file even if the connection has them switched off',
      ).conflicts('undo'),
    )
    .hook('preAction', () => {
      const { requireUndo, connection } = command.opts<UndoOptions>();
      if (requireUndo && connection === undefined)
        command.error('--require-undo needs --connection, because a local ensemble has no undo files');
    });
}

export function withVersionsOption(command: Command): Command {
  return command
    .option('--keep-versions', 'on a remote cluster: keep the data versions also in a copy to another path')
    .option('--no-keep-versions', 'on a remote cluster: let data versions go back, which needs fewer writes');
}

/** Where the data comes from and what is lost. `name` is that of the source file. */
export function impactLines(impact: WriteImpact | undefined, name?: string): string[] {
  if (impact === undefined) return [];
  return [sourceText(impact, name), lossText(impact)].flatMap((text) => (text === null ? [] : shown(text)));
}

/** A warning says why an undo file is unavailable. */
export function undoPreviewLines(impact: WriteImpact | undefined, options: UndoOptions): string[] {
  if (options.undo === false) return [];
  if (impact?.undo === 'off') return [shown(bulkWriteMessages.undoOff)];
  if (impact?.undo === 'unavailable') return ['Without that file, the write needs --no-undo.'];
  return impact?.undo === 'on' ? [shown(bulkWriteMessages.savesUndo)] : [];
}

export function undoResultLines(id: string | undefined, options: UndoOptions): string[] {
  return id === undefined ? [] : [`To undo it: ${shown(undoCommand(id, options))}`];
}

export function undoCommand(id: string, { connection = '' }: UndoOptions): DisplayText {
  return cliMessage`muster undo ${id} --connection ${shellQuote(connection)}`;
}

/** Runs a write. If it fails after it has changed something, the error names its undo. */
export async function withUndo<Value>(
  options: UndoOptions,
  write: (undo: UndoRule) => Promise<Result<Value, CliFailure>>,
): Promise<Result<Value, CliFailure>> {
  const written = await write(options.undo === false ? 'off' : undefined);
  return written.ok ? written : fail(withUndoAdvice(written.error, options));
}

/** Runs a write to one znode. Scripts read its standard output, so the undo goes to standard error. */
export async function withSingleUndo<Value extends SingleWriteResult | null>(
  options: UndoOptions,
  write: (rule: { readonly undo?: UndoRule }) => Promise<Result<Value, CliFailure>>,
  print: (result: Value) => void,
): Promise<Result<null, CliFailure>> {
  const written = await withUndo(options, (undo) => write(undo ? { undo } : {}));
  if (!written.ok) return written;
  print(written.value);
  for (const line of [
    ...warningLines(written.value?.warnings),
    ...undoResultLines(written.value?.undo, options),
  ])
    printError(line);
  return ok(null);
}

function withUndoAdvice(failure: CliFailure, options: UndoOptions): CliFailure {
  const id = failure.facts['undo'];
  if (typeof id !== 'string') return failure;
  return {
    ...failure,
    todo: cliMessage`${failure.todo} To undo the completed writes, run \`${undoCommand(id, options)}\`.`,
  };
}
