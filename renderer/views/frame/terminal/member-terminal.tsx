/** The shell of one member. */

import { useCallback, useEffect, useState } from 'react';
import { connectTerminal } from '#renderer/bridge/terminal-connection.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { Failure } from '#renderer/store/failure.ts';
import { selectIsLive } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Banner } from '#renderer/ui/banner.tsx';
import { useBlocked } from '#renderer/ui/blocked.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { type ConnectTerminal, TerminalView } from '#renderer/ui/terminal-view.tsx';
import { ServerShell } from '../../recovery-screen/servers/server-shell.tsx';
import { useUnavailableReason } from '../../shared/capabilities/use-capability.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';

type Terminal = Parameters<ConnectTerminal>[0];

/** The shell is attached again whenever the console reconnects. */
export function MemberTerminal({ member }: { readonly member: number }) {
  const t = useTranslate();
  const blockedReason = useBlocked();
  const live = useSelect(selectIsLive);
  const [attempt, setAttempt] = useState(0);
  if (blockedReason !== null)
    return <Message kind="empty" title={t('terminal.unavailable')} detail={blockedReason} />;
  if (!live) return <Message kind="waiting" title={t('app.loading')} />;
  return <Shell key={attempt} member={member} onRestart={() => setAttempt(attempt + 1)} />;
}

function Shell({ member, onRestart }: { readonly member: number; readonly onRestart: () => void }) {
  const t = useTranslate();
  const { sendCommand } = useOperations();
  const [ready, setReady] = useState<Terminal | null>(null);
  usePendingInput(member, ready);
  const hasServerFiles = useUnavailableReason('serverFiles') === null;
  const [ending, setEnding] = useState<Failure | 'exited' | null>(null);
  const connect = useCallback<ConnectTerminal>(
    async (terminal, signal) => {
      const failure = await connectTerminal(terminal, {
        member,
        signal,
        sendCommand,
        onOutput: () => setReady(terminal),
      });
      if (!signal.aborted) setEnding(failure ?? 'exited');
    },
    [member, sendCommand],
  );
  if (ending !== null && ending !== 'exited' && ending.code === 'refused')
    return (
      <div className="flex flex-col gap-3 overflow-y-auto p-3">
        <div role="status">
          <FailureText failure={ending} />
        </div>
        {hasServerFiles && <ServerShell member={member} />}
      </div>
    );
  return (
    <>
      <TerminalView connect={connect} />
      {ending === null ? (
        <p className="border-t border-line px-3 text-2xs text-ink-2">
          <strong className="font-semibold">{t('terminal.realShell')}</strong> {t('terminal.keys')}
        </p>
      ) : (
        <Banner
          tone="warn"
          action={
            <Button changes onClick={onRestart}>
              {t('terminal.reopen')}
            </Button>
          }
        >
          {ending === 'exited' ? t('terminal.exited') : <FailureText failure={ending} />}
        </Banner>
      )}
    </>
  );
}

/** Ctrl+E and Ctrl+U discard what was typed before. A line break would run the command, so control characters become spaces. */
function usePendingInput(member: number, terminal: Terminal | null): void {
  const { dispatch } = useOperations();
  const pending = useSelect(({ frame }) => frame.pendingInput);
  useEffect(() => {
    if (terminal === null || pending?.member !== member) return;
    dispatch({ kind: 'frame.changed', change: { pendingInput: null } });
    terminal.input(`\x05\x15${pending.text.replace(/\p{Cc}+/gu, ' ').trim()}`);
    terminal.focus();
  }, [terminal, pending, member, dispatch]);
}
