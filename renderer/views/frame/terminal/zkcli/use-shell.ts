/** Executes shell input and appends the output to the store. */
import { useState } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { ShellLine } from '#renderer/store/action.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useOperations } from '../../../shared/context/operations-context.tsx';
import { failureMeaning } from '../../../shared/text/failure-text.tsx';
import { type Completion, complete } from './complete.ts';
import { parseArguments } from './parse-arguments.ts';
import type { ShellCommand, ShellFailure } from './shell-command.ts';
import { shellCommands } from './shell-commands.ts';
import { failureText } from './shell-text.ts';
import { splitWords } from './split-words.ts';

type OutputLines = readonly Omit<ShellLine, 'id'>[];

/** Commands handled without a server request. */
const builtins = ['help', 'history', 'redo', 'clear'] as const;
const names = [...Object.keys(shellCommands), ...builtins].sort();

const output = (texts: readonly string[]): OutputLines => texts.map((text) => ({ kind: 'output', text }));

export interface Shell {
  readonly isRunning: boolean;
  enter(line: string): Promise<void>;
  complete(line: string): Promise<Completion>;
}

export function useShell(): Shell {
  const t = useTranslate();
  const { sendCommand, dispatch } = useOperations();
  const history = useSelect((state) => state.shell.history);
  const [isRunning, setRunning] = useState(false);

  function formatFailure(command: ShellCommand, failure: ShellFailure): OutputLines {
    if (failure.kind === 'usage') return [{ kind: 'failure', text: command.usage }, hint(t(command.help))];
    if (failure.kind === 'mistake') return [{ kind: 'failure', text: command.usage }, hint(t(failure.hint))];
    const text = failureText(failure.failure, failure.path);
    return [
      { kind: 'failure', text },
      hint(t(failureMeaning(failure.failure.code))),
      ...output(failure.warnings ?? []),
    ];
  }

  async function execute(line: string): Promise<OutputLines> {
    const words = splitWords(line);
    if (!words.ok) return [hint(t('shell.openQuote'))];
    const [name, ...rest] = words.value;
    if (name === undefined) return [];
    if (name === 'help') return help();
    if (name === 'history') return output(history.map((entry, index) => `${index} - ${entry}`));
    if (name === 'redo') {
      const previous = history[Number(rest[0] ?? Number.NaN)];
      return previous === undefined || /^\s*redo\b/.test(previous)
        ? [hint(t('shell.help.redo'))]
        : execute(previous);
    }
    const command = Object.hasOwn(shellCommands, name) ? shellCommands[name] : undefined;
    if (command === undefined)
      return [{ kind: 'failure', text: `Command not found: ${name}` }, hint(t('shell.unknown'))];
    const parsed = parseArguments(rest, command.options);
    if (!parsed.ok) return formatFailure(command, { kind: 'usage' });
    const outcome = await command.run(parsed.value, sendCommand);
    return outcome.ok ? output(outcome.value) : formatFailure(command, outcome.error);
  }

  function help(): OutputLines {
    const commandHelp = Object.values(shellCommands).map(
      ({ usage, help }) => `${usage.padEnd(52)}${t(help)}`,
    );
    const builtinHelp = [
      ['history', t('shell.help.history')],
      ['redo number', t('shell.help.redo')],
      ['clear', t('shell.help.clear')],
    ].map(([usage = '', text]) => `${usage.padEnd(52)}${text}`);
    return output([...commandHelp, ...builtinHelp]);
  }

  return {
    isRunning,
    async enter(line) {
      // Mask passwords in the output and the history.
      dispatch({ kind: 'shell.typed', text: line.replace(/^(\s*addauth\s+digest\s+[^:\s]+:).+$/, '$1•••') });
      if (line.trim() === 'clear') return dispatch({ kind: 'shell.cleared' });
      setRunning(true);
      dispatch({ kind: 'shell.printed', lines: await execute(line) });
      setRunning(false);
    },
    complete: (line) => complete(line, { commands: names, sendCommand }),
  };
}

function hint(text: string): Omit<ShellLine, 'id'> {
  return { kind: 'hint', text };
}
