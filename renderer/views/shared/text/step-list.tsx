/** Numbered steps, each with a command that can be copied. */
import type { DisplayText } from '#i18n/message.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { CodeBlock } from '#renderer/ui/code-block.tsx';
import { useOperations } from '../context/operations-context.tsx';
import { ServerText } from './server-text.tsx';

interface Step {
  readonly place?: DisplayText;
  readonly text: DisplayText;
  readonly command: string | null;
  /** Shown in place of the command, which is still copied whole. */
  readonly excerpt?: string | undefined;
  readonly outcome?: DisplayText;
}

export function StepList({ steps, start = 1 }: { readonly steps: readonly Step[]; readonly start?: number }) {
  const t = useTranslate();
  const { copyText } = useOperations();
  return (
    <ol start={start} className="list-decimal pl-6 marker:text-ink-3">
      {[...steps.entries()].map(([position, { place, text, command, excerpt, outcome }]) => (
        <li key={position} className="mt-1 break-words not-first:mt-3">
          {place && (
            <span className="block text-xs font-semibold text-ink-2">
              <ServerText text={place} />
            </span>
          )}
          <ServerText text={text} />
          {command !== null && (
            <CodeBlock
              label={`${start + position}. ${excerpt ?? command}`}
              language="shell"
              text={excerpt ?? command}
              copyLabel={t('common.copy')}
              copiedLabel={t('connect.copied')}
              onCopy={() => copyText(command)}
              className="mt-1 [&_pre]:break-words [&_pre]:whitespace-pre-wrap"
            />
          )}
          {outcome && (
            <p className="mt-1 text-xs text-ink-2">
              <ServerText text={outcome} />
            </p>
          )}
        </li>
      ))}
    </ol>
  );
}
