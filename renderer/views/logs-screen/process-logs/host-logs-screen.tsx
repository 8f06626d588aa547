/** The Process logs screen of a connection. Its hosts are contacted only on request. */

import { useMemo, useState } from 'react';
import { readTerminalKey } from '#renderer/bridge/console-navigation.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Banner } from '#renderer/ui/banner.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { useConnections } from '../../clusters-screen/connections/use-connections.ts';
import type { Hosts } from '../../incidents-screen/host-fields.tsx';
import { HostsDialog } from '../../incidents-screen/hosts-dialog.tsx';
import { useQuery } from '../../shared/commands/use-query.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { ServerText } from '../../shared/text/server-text.tsx';
import { useAge } from '../../shared/text/use-age.ts';
import { ProcessLogsScreen } from './process-logs-screen.tsx';

const requestOf = ({ sources, sudo }: Hosts) => ({ key: readTerminalKey(), sources, sudo });

export function HostLogsScreen() {
  const t = useTranslate();
  const ageOf = useAge();
  const { read } = useOperations();
  const connection = useConnections().saved.find(({ isAsked }) => isAsked);
  const { hosts: sources = [], sudo = false } = connection ?? {};
  const [step, setStep] = useState<'idle' | 'asking' | 'reading'>('idle');
  // The cache keeps the result during a visit to another screen.
  const { query } = useQuery('connection.collectLogs', requestOf({ sources, sudo }), { isEnabled: false });
  const copy = query.kind === 'answered' ? query.last : null;
  const names = useMemo(() => copy?.value.map(({ name }) => name), [copy]);
  const collect = (hosts: Hosts) => {
    setStep('reading');
    void read('connection.collectLogs', requestOf(hosts)).then(() => setStep('idle'));
  };
  const button = (
    <Button
      tone={copy ? 'plain' : 'primary'}
      disabled={connection === undefined || step === 'reading'}
      onClick={() => (sources.length === 0 ? setStep('asking') : collect({ sources, sudo }))}
    >
      {t(copy ? 'hosts.readAgain' : 'hosts.readLogs')}
    </Button>
  );
  return (
    <div className="flex h-full flex-col">
      {query.kind === 'failed' && (
        <Banner tone="bad">
          <FailureText failure={query.failure} />
        </Banner>
      )}
      {copy && names ? (
        <>
          <Banner tone="info" action={button}>
            {t('hosts.logsRead', { age: ageOf(copy.atMs) })}
          </Banner>
          {copy.value.map(
            ({ name, problem }) =>
              problem !== null && (
                <Banner key={name} tone="warn">
                  <ServerText text={problem} />
                </Banner>
              ),
          )}
          <ProcessLogsScreen hosts={names} />
        </>
      ) : (
        <Message
          kind={step === 'reading' ? 'waiting' : 'empty'}
          title={t(step === 'reading' ? 'processLogs.loading' : 'nav.logs')}
          detail={t('hosts.logsHelp')}
        >
          <p className="font-mono text-xs break-all text-ink-2">{sources.join(', ')}</p>
          {button}
        </Message>
      )}
      {step === 'asking' && (
        <HostsDialog connection={connection} onSaved={collect} onClose={() => setStep('idle')} />
      )}
    </div>
  );
}
