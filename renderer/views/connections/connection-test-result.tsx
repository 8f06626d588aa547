/** Result of a connection test: whether a session opened, and the state of each server. */
import { CircleAlert, CircleCheck } from 'lucide-react';
import type { RemoteEnsembleView } from '../../../cluster/api/connections.ts';
import { chrootOf } from '../../../cluster/base/connect-string.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { CommandError } from '../command-error.tsx';
import { ServerText } from '../server-text.tsx';
import type { CommandState } from '../use-command.ts';
import { useFormatServerState } from './server-state.tsx';

export function ConnectionTestResult({ attempt }: { readonly attempt: CommandState<RemoteEnsembleView> }) {
  return attempt.kind === 'done' ? <TestDetails view={attempt.value} /> : <CommandError state={attempt} />;
}

function TestDetails({ view }: { readonly view: RemoteEnsembleView }) {
  const t = useTranslate();
  const formatState = useFormatServerState();
  const { session, hasRoot, servers } = view;
  const isUsable = session.kind === 'connected' && hasRoot !== false;
  const Icon = isUsable ? CircleCheck : CircleAlert;
  const errorText = session.kind === 'connecting' ? session.words : null;
  return (
    <div role="status" className="rounded-md bg-sunken p-3">
      <p className="flex items-center gap-2 font-medium">
        <Icon size="1rem" className={isUsable ? 'text-ok' : 'text-bad'} aria-hidden />
        {session.kind === 'connected'
          ? hasRoot === false
            ? t('remote.noRoot', { path: chrootOf(view.connection.servers) })
            : t('connections.testPassed', { server: session.server })
          : t('remote.noSession')}
      </p>
      {errorText !== null && <ServerText text={errorText} />}
      <ul className="mt-2 grid grid-cols-[auto_minmax(0,1fr)] gap-x-4 gap-y-1 text-sm">
        {servers.map((server) => (
          <li key={server.number} className="contents">
            <span className="font-mono text-xs leading-5">{server.address}</span>
            <span className="text-ink-2">{formatState(server)}</span>
          </li>
        ))}
      </ul>
    </div>
  );
}
