/** The terminal's ZooKeeper client, modelled on zkCli.sh. */

import { type KeyboardEvent, useLayoutEffect, useRef, useState } from 'react';
import { escapeControls } from '#base/command-text.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectConnectString } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { useShell } from './use-shell.ts';

const lineClasses = {
  typed: 'text-ink',
  output: 'text-ink-2',
  failure: 'text-bad',
  hint: 'font-sans text-ink-3',
} as const;

export function ShellPanel() {
  const t = useTranslate();
  const { lines, history } = useSelect((state) => state.shell);
  const connect = useSelect(selectConnectString);
  const shell = useShell();
  const [line, setLine] = useState('');
  const [choices, setChoices] = useState<readonly string[]>([]);
  /** Offset from the end of the history; 0 is the new input line. */
  const [historyOffset, setHistoryOffset] = useState(0);
  const input = useRef<HTMLInputElement>(null);
  const end = useRef<HTMLDivElement>(null);
  const prompt = `[zk: ${connect.split(',')[0] ?? ''}${connect.includes(',') ? ',…' : ''}]`;

  // biome-ignore lint/correctness/useExhaustiveDependencies: scroll whenever output is added.
  useLayoutEffect(() => {
    end.current?.scrollIntoView({ block: 'nearest' });
  }, [lines, choices]);

  function recall(step: number): void {
    const next = Math.min(history.length, Math.max(0, historyOffset + step));
    setHistoryOffset(next);
    setLine(next === 0 ? '' : (history[history.length - next] ?? ''));
  }

  async function completeLine(): Promise<void> {
    const completed = await shell.complete(line);
    setLine(completed.line);
    setChoices(completed.choices);
  }

  function handleKeyDown(event: KeyboardEvent): void {
    const keys: Readonly<Record<string, () => void>> = {
      ArrowUp: () => recall(1),
      ArrowDown: () => recall(-1),
      ...(line === '' || event.shiftKey ? {} : { Tab: () => void completeLine() }),
      ...(line === '' ? {} : { Escape: () => setLine('') }),
    };
    const run = keys[event.key];
    if (run === undefined) return;
    event.preventDefault();
    run();
  }

  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: a click only focuses the input, as in a terminal.
    // biome-ignore lint/a11y/useKeyWithClickEvents: keyboard users focus the input directly.
    <div
      className="min-h-0 grow cursor-text overflow-auto p-3 font-mono text-xs leading-5"
      onClick={() => getSelection()?.isCollapsed === true && input.current?.focus()}
    >
      <p className="mb-2 font-sans text-ink-3">{t('shell.intro')}</p>
      <div role="log" aria-label={t('shell.output')}>
        {lines.map(({ id, kind, text }) => (
          <div
            key={id}
            translate="no"
            className={classNames('min-h-5 break-words whitespace-pre-wrap', lineClasses[kind])}
          >
            {kind === 'typed' && <span className="text-accent">{prompt} </span>}
            {escapeControls(String(text))}
          </div>
        ))}
      </div>
      {choices.length > 0 && (
        <p role="status" className="flex flex-wrap gap-x-4 text-ink-3">
          {choices.map((choice) => (
            <span key={choice}>{escapeControls(choice)}</span>
          ))}
        </p>
      )}
      <form
        className="flex items-baseline gap-2"
        onSubmit={(event) => {
          event.preventDefault();
          if (shell.isRunning) return;
          setLine('');
          setHistoryOffset(0);
          setChoices([]);
          void shell.enter(line);
        }}
      >
        <span aria-hidden className="shrink-0 text-accent">
          {prompt}
        </span>
        <input
          ref={input}
          aria-label={t('shell.input')}
          value={line}
          onChange={({ target }) => {
            setLine(target.value);
            setChoices([]);
          }}
          onKeyDown={handleKeyDown}
          spellCheck={false}
          autoComplete="off"
          autoCapitalize="off"
          className="min-w-0 grow border-b border-line-strong bg-transparent outline-none focus:border-accent"
        />
        {shell.isRunning && <span role="status">{t('shell.running')}</span>}
      </form>
      <div ref={end} className="h-2" />
    </div>
  );
}
