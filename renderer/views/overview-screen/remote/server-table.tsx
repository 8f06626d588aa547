/** Fills the server table from the `srvr` and `mntr` statistics of each remote server. */

import { remoteServerLag } from '#api/ensemble/lag.ts';
import type { RemoteServerStatus, ServerMembership } from '#api/remote/remote-status.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { Tag } from '#renderer/ui/tag.tsx';
import { LagFigure } from '../../shared/member-display/lag-figure.tsx';
import { type ServerRow, ServerTable } from '../../shared/member-display/server-table.tsx';
import { useAge } from '../../shared/text/use-age.ts';
import { useFormats } from '../../shared/text/use-formats.ts';
import { serverTone, useFormatServerState } from './server-state.tsx';

export function RemoteServerTable({ servers }: { readonly servers: readonly RemoteServerStatus[] }) {
  const t = useTranslate();
  const { bytes, count, duration } = useFormats();
  const rows = servers.map((server): ServerRow => {
    const { number: id, address, state, lastKnown } = server;
    const stats = state.kind === 'answered' ? state : lastKnown?.stats;
    const { min = 0, average = 0, max = 0 } = stats?.latencyMs ?? {};
    const figures = stats && {
      zxid: stats.zxid,
      lag: <LagFigure lag={remoteServerLag(server, servers)} />,
      connections: stats.connections,
      packets: stats.perSecond,
      latency: (
        <span title={t('remote.latencyRange', { min: duration(min), max: duration(max) })}>
          {duration(average)}
        </span>
      ),
      outstanding: stats.outstanding,
      znodes: stats.more === null ? stats.znodes : `${count(stats.znodes)} (${bytes(stats.more.dataBytes)})`,
      watches: stats.more?.watches ?? t('remote.noMntr'),
      // ZooKeeper restarts `zk_uptime` with each election.
      serving: state.kind === 'answered' ? stats.more?.uptimeMs : null,
      version: stats.product === 'keeper' ? `Keeper ${stats.version}` : stats.version,
    };
    return {
      id,
      address,
      state: <State server={server} />,
      figures: figures ?? {},
      isStale: lastKnown !== null,
    };
  });
  return <ServerTable rows={rows} />;
}

const note = 'text-xs text-ink-3';

const membershipLabels: Partial<Record<ServerMembership, LabelKey>> = {
  unconfirmed: 'remote.standing.unconfirmed',
  duplicate: 'remote.standing.duplicate',
  foreign: 'remote.standing.foreign',
  nonVoter: 'remote.standing.nonVoter',
};

function State({ server }: { readonly server: RemoteServerStatus }) {
  const t = useTranslate();
  const formatState = useFormatServerState();
  const ageOf = useAge();
  const { time } = useFormats();
  const { state, sinceMs, lastKnown, standing = 'confirmed' } = server;
  const membershipLabel = membershipLabels[standing];
  return (
    <>
      <Tag tone={serverTone(server)}>{formatState(server)}</Tag>
      {membershipLabel !== undefined && <span className={note}>{t(membershipLabel)}</span>}
      {server.isObserver && state.kind !== 'answered' && <span className={note}>{t('remote.observer')}</span>}
      {state.kind !== 'answered' && sinceMs !== null && (
        <span className={note}>{t('remote.since', { time: time(sinceMs) })}</span>
      )}
      {lastKnown !== null && (
        <span className={note}>
          {t('remote.lastKnown', {
            state: formatState({ ...server, state: lastKnown.stats }),
            age: ageOf(lastKnown.atMs),
          })}
        </span>
      )}
    </>
  );
}
