/** Table of the `srvr` and `mntr` statistics of each remote server. */
import type { RemoteServerStats, RemoteServerStatus } from '../../../cluster/api/remote-status.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import type { LabelKey } from '../../i18n/translate.ts';
import { transactionsBehind } from '../../store/remote-health.ts';
import { ScrollRegion } from '../../ui/scroll-region.tsx';
import { Tag, type Tone } from '../../ui/tag.tsx';
import { ServerText } from '../server-text.tsx';
import { useFormats } from '../use-formats.ts';
import { useFormatServerState } from './server-state.tsx';

const columns: readonly LabelKey[] = [
  'remote.server',
  'remote.state',
  'remote.lastTransaction',
  'remote.connections',
  'remote.perSecond',
  'remote.latency',
  'remote.outstanding',
  'remote.znodes',
  'remote.watches',
  'remote.version',
];

export function ServerTable({ servers }: { readonly servers: readonly RemoteServerStatus[] }) {
  const t = useTranslate();
  return (
    <ScrollRegion label={t('remote.statistics')} className="overflow-x-auto px-3 pb-3">
      <table className="w-full text-left text-sm">
        <thead className="text-xs text-ink-3">
          <tr>
            {columns.map((label) => (
              <th key={label} className="py-1 pr-4 font-medium whitespace-nowrap">
                {t(label)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {servers.map((server) => (
            <Row key={server.number} server={server} servers={servers} />
          ))}
        </tbody>
      </table>
    </ScrollRegion>
  );
}

function Row({
  server,
  servers,
}: {
  readonly server: RemoteServerStatus;
  readonly servers: readonly RemoteServerStatus[];
}) {
  const formatState = useFormatServerState();
  const { address, state } = server;
  return (
    <tr className="border-t border-line align-top">
      <th scope="row" className="py-1.5 pr-4 font-mono text-xs leading-5 font-normal whitespace-nowrap">
        {address}
      </th>
      {state.kind === 'answered' ? (
        <StatCells server={server} stats={state} servers={servers} />
      ) : (
        <td colSpan={columns.length - 1} className="py-1.5">
          <Tag tone={state.kind === 'unreachable' ? 'bad' : state.kind === 'notServing' ? 'warn' : 'idle'}>
            {formatState(server)}
          </Tag>{' '}
          {state.kind === 'unreachable' && <ServerText text={state.words} />}
        </td>
      )}
    </tr>
  );
}

const tones: Readonly<Record<string, Tone>> = { leader: 'accent', 'read-only': 'warn' };

function StatCells(props: {
  readonly server: RemoteServerStatus;
  readonly stats: RemoteServerStats;
  readonly servers: readonly RemoteServerStatus[];
}) {
  const t = useTranslate();
  const formatState = useFormatServerState();
  const { bytes, count, duration, elapsed } = useFormats();
  const { server, stats, servers } = props;
  const lag = transactionsBehind(server, servers);
  const { min, average, max } = stats.latencyMs;
  const uptimeMs = stats.more?.uptimeMs ?? null;
  const cell = 'py-1.5 pr-4 whitespace-nowrap';
  return (
    <>
      <td className={cell}>
        <Tag tone={tones[stats.mode] ?? 'idle'}>{formatState(server)}</Tag>
        {uptimeMs !== null && (
          <span className="block text-xs text-ink-3">{t('remote.up', { span: elapsed(uptimeMs) })}</span>
        )}
      </td>
      <td className={cell}>
        <span className="font-mono text-xs">{stats.zxid}</span>
        {lag !== null && lag > 0 && (
          <span className="block text-xs text-ink-3">{t('remote.behind', { count: lag })}</span>
        )}
      </td>
      <td className={cell}>{count(stats.connections)}</td>
      <td className={cell}>
        {stats.perSecond === null ? t('common.unknown') : count(Math.round(stats.perSecond))}
      </td>
      <td className={cell}>
        {duration(average)}
        <span className="block text-xs text-ink-3">
          {t('remote.latencyRange', { min: duration(min), max: duration(max) })}
        </span>
      </td>
      <td className={cell}>{count(stats.outstanding)}</td>
      <td className={cell}>
        {count(stats.znodes)}
        {stats.more !== null && (
          <span className="block text-xs text-ink-3">{bytes(stats.more.dataBytes)}</span>
        )}
      </td>
      <td className={cell}>
        {stats.more === null ? (
          <span className="text-xs text-ink-3">{t('remote.noMntr')}</span>
        ) : (
          count(stats.more.watches)
        )}
      </td>
      <td className={cell}>{stats.version}</td>
    </>
  );
}
