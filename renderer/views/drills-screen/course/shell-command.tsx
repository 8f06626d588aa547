/** A command of the course. During a drill, a click types it into a server's shell, where the operator runs it. */
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useBlocked } from '#renderer/ui/blocked.tsx';
import { useLastTerminalTab, useTypeInTerminal } from '../../frame/terminal/use-open-terminal.ts';
import { selectOwnRun } from '../run-selectors.ts';

const look = 'mt-0.5 w-full rounded border bg-surface px-1.5 py-1 font-mono text-xs wrap-anywhere';

/** Without `member`, the command goes to the shell that is open. The button names that server. */
export function ShellCommand({
  text,
  caption,
  member,
}: {
  readonly text: string;
  readonly caption?: string;
  readonly member?: number | undefined;
}) {
  const t = useTranslate();
  const typeIn = useTypeInTerminal();
  const tab = useLastTerminalTab();
  const isInDrill = useSelect((state) => selectOwnRun(state) !== null);
  const isBlocked = useBlocked() !== null;
  const target = member ?? tab;
  if (!isInDrill || isBlocked || typeof target !== 'number')
    return (
      <code title={caption} className={`${look} block border-line select-all`}>
        {text}
      </code>
    );
  return (
    <button
      type="button"
      title={caption ?? t('command.type', { member: target })}
      className={`${look} flex cursor-pointer items-baseline justify-between gap-2 border-line-strong text-left select-text hover:bg-hover`}
      onClick={() => typeIn(target, text)}
    >
      <code>{text}</code>
      <span className="shrink-0 font-sans text-2xs text-ink-2">
        {t('command.target', { member: target })}
      </span>
    </button>
  );
}
