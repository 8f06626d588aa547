/** Overview of a remote ensemble: server statistics, health findings and connection details. */

import { Pencil, Unplug } from 'lucide-react';
import type { RemoteEnsembleView } from '#api/remote/connections.ts';
import type { RemoteFinding } from '#api/remote/remote-status.ts';
import { chrootOf } from '#base/connect-string.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Banner } from '#renderer/ui/banner.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { FactList } from '#renderer/ui/fact-list.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { environmentStyles } from '../../clusters-screen/connections/connection-labels.ts';
import { FindingItem } from '../../frame/finding-item.tsx';
import { useLocalInstances } from '../../frame/use-local-instances.ts';
import { DiagnoseOutage } from '../../incidents-screen/diagnose-outage.tsx';
import { ObservedAccount } from '../../shared/account/observed-account.tsx';
import { ApplicationSummary } from '../../shared/applications/application-summary.tsx';
import { CommandError } from '../../shared/commands/command-error.tsx';
import { ConfirmButton } from '../../shared/commands/confirm-button.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { ServerText } from '../../shared/text/server-text.tsx';
import { useTimeline } from '../../shared/timeline/use-timeline.ts';
import { OverviewLayout, RingAndAccount } from '../overview-layout.tsx';
import { OverviewTabs } from '../overview-tabs.tsx';
import { ConnectionBackupsPanel } from './backups-panel.tsx';
import { GameDayPanel } from './game-day-panel.tsx';
import { RemoteRing } from './remote-ring.tsx';
import { RestartPanel } from './restart-panel.tsx';
import { RemoteServerTable } from './server-table.tsx';

export function RemoteOverview() {
  const t = useTranslate();
  const remote = useSelect((state) => state.remote);
  if (remote === null) return <Message kind="waiting" title={t('remote.querying')} />;
  return (
    <>
      <Picture remote={remote} />
      <div className="flex flex-col gap-2 px-2 pb-2">
        <ApplicationSummary path="/" className="rounded-lg border border-line bg-surface" />
        <RestartPanel remote={remote} />
        <ConnectionBackupsPanel remote={remote} />
        <Connection remote={remote} />
        <GameDayPanel />
      </div>
    </>
  );
}

/** The first screen: the ring, the account with the findings, the timeline and the servers. */
function Picture({ remote }: { readonly remote: RemoteEnsembleView }) {
  const t = useTranslate();
  const fitted = useTimeline(undefined);
  const { servers, findings } = remote;
  const { dataLoss } = remote.health;
  const hasFailure =
    findings.some(({ impact }) => impact !== 'nothing') || fitted.lanes?.observed !== undefined;
  return (
    <OverviewLayout>
      <h2 className="sr-only">{t('nav.overview')}</h2>
      <TunnelBanner remote={remote} />
      <ProblemBanner remote={remote} />
      <RingAndAccount
        ring={<RemoteRing remote={remote} />}
        account={
          <ObservedAccount
            fitted={fitted}
            note={t('account.remoteNote')}
            action={hasFailure && <DiagnoseOutage remote={remote} />}
            earlierLoss={dataLoss && t(dataLoss.isRestore ? 'remote.dataRestored' : 'remote.dataWentBack')}
            aside={dataLoss && <AcceptLoss />}
          >
            <RemoteFindings findings={findings} />
          </ObservedAccount>
        }
      />
      <OverviewTabs tables={[]} fitted={fitted} laneCount={1 + servers.length} />
      <div className="shrink-0 overflow-hidden rounded-lg border border-line">
        <RemoteServerTable servers={servers} />
      </div>
    </OverviewLayout>
  );
}

function AcceptLoss() {
  const t = useTranslate();
  return (
    <div className="my-1 shrink-0 *:text-xs!">
      <ConfirmButton
        name="remote.dismissLoss"
        input={{}}
        label={t('remote.acceptLoss')}
        question={t('remote.acceptLossQuestion')}
      />
    </div>
  );
}

function ProblemBanner({ remote }: { readonly remote: RemoteEnsembleView }) {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const { session, hasRoot, connection, findings } = remote;
  const open = () =>
    dispatch({ kind: 'frame.changed', change: { connections: { kind: 'open', id: connection.id } } });
  // During an outage, the findings explain why there is no session.
  const isExplained = findings.some(({ impact }) => impact === 'service');
  if (session.kind === 'connecting' && session.words !== null && !isExplained)
    return (
      <Banner
        tone="bad"
        // The password may be wrong; reconnecting prompts for it again.
        action={connection.login !== null && <Button onClick={open}>{t('remote.reconnect')}</Button>}
      >
        {t('remote.noSession')} <ServerText text={session.words} />
      </Banner>
    );
  return hasRoot === false ? (
    <Banner tone="warn">{t('remote.noRoot', { path: chrootOf(connection.servers) })}</Banner>
  ) : null;
}

function Connection({ remote }: { readonly remote: RemoteEnsembleView }) {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const { connection, session } = remote;
  const { id, servers, environment, login, tls } = connection;
  const edit = () => dispatch({ kind: 'frame.changed', change: { connections: { kind: 'edit', id } } });
  return (
    <Panel
      title={t('remote.connection')}
      aside={
        <Button icon={<Pencil size="0.875rem" aria-hidden />} onClick={edit}>
          {t('connections.change')}
        </Button>
      }
    >
      <FactList
        className="px-3 pb-3"
        facts={[
          { name: t('connect.string'), value: servers, mono: true },
          { name: t('connections.environment'), value: t(environmentStyles[environment].label) },
          {
            name: t('remote.session'),
            value: session.kind === 'connected' ? session.server : t('common.none'),
            mono: session.kind === 'connected',
          },
          {
            name: t('connections.login'),
            value:
              login === null ? t('connections.noAuth') : [login.scheme, login.user].filter(Boolean).join(':'),
          },
          { name: 'TLS', value: tls === null ? t('common.none') : t('remote.encrypted') },
          ...(connection.ssh ? [{ name: 'SSH', value: connection.ssh, mono: true }] : []),
        ]}
      />
      <Disconnect id={id} />
    </Panel>
  );
}

/** Closing the connection also stops this console, so navigate to another ensemble. */
function Disconnect({ id }: { readonly id: string }) {
  const t = useTranslate();
  const { state, send } = useCommand('connection.close');
  const { others, goTo } = useLocalInstances();
  const next = others.find(({ drill }) => drill === null) ?? others[0];
  const close = async (): Promise<void> => {
    const closed = await send({ id });
    if (closed.ok && next !== undefined) goTo(next);
  };
  return (
    <div className="flex flex-wrap items-center gap-3 border-t border-line px-3 py-2">
      <Button
        icon={<Unplug size="0.875rem" aria-hidden />}
        disabled={state.kind === 'running'}
        onClick={() => void close()}
      >
        {t('remote.disconnect')}
      </Button>
      <span className="text-xs text-ink-3">{t('remote.disconnectHelp')}</span>
      <CommandError state={state} />
    </div>
  );
}

/** The doctor's findings for a remote ensemble. */
function RemoteFindings({ findings }: { readonly findings: readonly RemoteFinding[] }) {
  const t = useTranslate();
  if (findings.length === 0) return null;
  return (
    <section aria-label={t('remote.findings')} className="border-t border-line text-xs">
      <ul className="flex flex-col">
        {findings.map(({ kind, member, impact, what, todo, sinceMs, page }) => (
          <FindingItem
            key={`${kind} ${member}`}
            title={<ServerText text={what} />}
            impact={impact}
            sinceMs={sinceMs}
            page={page}
          >
            <p className="text-ink-2">
              <ServerText text={todo} />
            </p>
          </FindingItem>
        ))}
      </ul>
    </section>
  );
}

/** Reports a dropped SSH tunnel. */
function TunnelBanner({ remote: { tunnel, connection } }: { readonly remote: RemoteEnsembleView }) {
  const t = useTranslate();
  const { dispatch } = useOperations();
  if (tunnel === undefined || tunnel.kind === 'open') return null;
  const hasFailed = tunnel.kind === 'failed';
  const reopen = () =>
    dispatch({ kind: 'frame.changed', change: { connections: { kind: 'open', id: connection.id } } });
  return (
    <Banner tone="bad" action={hasFailed && <Button onClick={reopen}>{t('remote.reconnect')}</Button>}>
      {t(hasFailed ? 'connections.tunnelFailed' : 'connections.tunnelDown', {
        destination: connection.ssh ?? '',
      })}{' '}
      <ServerText text={tunnel.problem ?? ''} />
    </Banner>
  );
}
