/** Numbered steps, each with a command that can be copied. */
import type { AdviceStep } from '../../cluster/api/outage-diagnosis.ts';
import { useTranslate } from '../i18n/language-context.tsx';
import { CodeBlock } from '../ui/code-block.tsx';
import { useOperations } from './operations-context.tsx';
import { ServerText } from './server-text.tsx';

export function StepList({ steps }: { readonly steps: readonly AdviceStep[] }) {
  const t = useTranslate();
  const { copyText } = useOperations();
  return (
    <ol className="list-decimal pl-5 marker:text-ink-3">
      {steps.map(({ text, command }) => (
        <li key={`${text} ${command}`} className="mt-1 break-words not-first:mt-2">
          <ServerText text={text} />
          {command !== null && (
            <CodeBlock
              label={command}
              language="shell"
              text={command}
              copyLabel={t('common.copy')}
              copiedLabel={t('connect.copied')}
              onCopy={copyText}
              className="mt-1 [&_pre]:break-words [&_pre]:whitespace-pre-wrap"
            />
          )}
        </li>
      ))}
    </ol>
  );
}
