/** Opens a shell with ZooKeeper's tools, or shows its command if this page has no terminal. */

import { SquareTerminal } from 'lucide-react';
import { useState } from 'react';
import { desktopBridge } from '#renderer/bridge/desktop.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { CodeBlock } from '#renderer/ui/code-block.tsx';
import { useOpenTerminal } from '../../frame/terminal/use-open-terminal.ts';
import { useQuery } from '../../shared/commands/use-query.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { CodeText } from '../../shared/text/code-text.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';

export function ServerShell({
  member,
  hasTerminal = false,
}: {
  readonly member: number;
  readonly hasTerminal?: boolean;
}) {
  const t = useTranslate();
  const { copyText } = useOperations();
  const { query } = useQuery('serverFile.shell', { member });
  const [problem, setProblem] = useState<string | null>(null);
  const openTerminal = useOpenTerminal();
  const desktop = desktopBridge();
  if (query.last === null)
    return query.kind === 'failed' ? (
      <div className="text-ink-2">
        <FailureText failure={query.failure} />
      </div>
    ) : null;
  return (
    <div className="flex flex-col gap-1.5">
      <p className="text-xs text-ink-2" hidden={hasTerminal}>
        <CodeText text={t('serverFiles.shellHelp')} />
      </p>
      <div className="flex items-center gap-2">
        {hasTerminal ? (
          <Button changes onClick={() => openTerminal(member)}>
            {t('serverFiles.showTerminal')}
          </Button>
        ) : (
          <CodeBlock
            label={t('serverFiles.shell')}
            language="properties"
            text={query.last.value.command}
            copyLabel={t('common.copy')}
            copiedLabel={t('connect.copied')}
            onCopy={copyText}
            className="min-w-0 grow"
          />
        )}
        {desktop !== null && (
          <Button
            changes
            icon={<SquareTerminal size="0.875rem" aria-hidden />}
            onClick={async () => {
              const opened = await desktop.openTerminal({ member });
              setProblem(opened.ok ? null : opened.error);
            }}
          >
            {t('serverFiles.openTerminal')}
          </Button>
        )}
      </div>
      {problem !== null && (
        <p role="alert" className="text-bad">
          {problem}
        </p>
      )}
    </div>
  );
}
