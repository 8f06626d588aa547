/** Table of the `srvr` and `mntr` statistics of each remote server. */
import type { ServerFacts, ServerLook } from '../../../cluster/api/connections.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import type { LabelKey } from '../../i18n/translate.ts';
import { transactionsBehind } from '../../store/foreign-health.ts';
import { ScrollRegion } from '../../ui/scroll-region.tsx';
import { Tag, type Tone } from '../../ui/tag.tsx';
import { ServerText } from '../server-text.tsx';
import { useFormats } from '../use-formats.ts';
import { useServerState } from './server-state.tsx';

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

export function ServerTable({ servers }: { readonly servers: readonly ServerLook[] }) {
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
            <Row key={server.number} server={server} all={servers} />
          ))}
        </tbody>
      </table>
    </ScrollRegion>
  );
}

function Row({ server, all }: { readonly server: ServerLook; readonly all: readonly ServerLook[] }) {
  const say = useServerState();
  const { address, state } = server;
  return (
    <tr className="border-t border-line align-top">
      <th scope="row" className="py-1.5 pr-4 font-mono text-xs leading-5 font-normal whitespace-nowrap">
        {address}
      </th>
      {state.kind === 'answered' ? (
        <Figures server={server} facts={state} all={all} />
      ) : (
        <td colSpan={columns.length - 1} className="py-1.5">
          <Tag tone={state.kind === 'unreachable' ? 'bad' : state.kind === 'notServing' ? 'warn' : 'idle'}>
            {say(server)}
          </Tag>{' '}
          {state.kind === 'unreachable' && <ServerText text={state.words} />}
        </td>
      )}
    </tr>
  );
}

const tones: Readonly<Record<string, Tone>> = { leader: 'accent', 'read-only': 'warn' };

function Figures(props: {
  readonly server: ServerLook;
  readonly facts: ServerFacts;
  readonly all: readonly ServerLook[];
}) {
  const t = useTranslate();
  const say = useServerState();
  const { bytes, count, duration, span } = useFormats();
  const { server, facts, all } = props;
  const behind = transactionsBehind(server, all);
  const { min, average, max } = facts.latencyMs;
  const uptimeMs = facts.more?.uptimeMs ?? null;
  const cell = 'py-1.5 pr-4 whitespace-nowrap';
  return (
    <>
      <td className={cell}>
        <Tag tone={tones[facts.mode] ?? 'idle'}>{say(server)}</Tag>
        {uptimeMs !== null && (
          <span className="block text-xs text-ink-3">{t('remote.up', { span: span(uptimeMs) })}</span>
        )}
      </td>
      <td className={cell}>
        <span className="font-mono text-xs">{facts.zxid}</span>
        {behind !== null && behind > 0 && (
          <span className="block text-xs text-ink-3">{t('remote.behind', { count: behind })}</span>
        )}
      </td>
      <td className={cell}>{count(facts.connections)}</td>
      <td className={cell}>
        {facts.perSecond === null ? t('common.unknown') : count(Math.round(facts.perSecond))}
      </td>
      <td className={cell}>
        {duration(average)}
        <span className="block text-xs text-ink-3">
          {t('remote.latencyRange', { min: duration(min), max: duration(max) })}
        </span>
      </td>
      <td className={cell}>{count(facts.outstanding)}</td>
      <td className={cell}>
        {count(facts.znodes)}
        {facts.more !== null && (
          <span className="block text-xs text-ink-3">{bytes(facts.more.dataBytes)}</span>
        )}
      </td>
      <td className={cell}>
        {facts.more === null ? (
          <span className="text-xs text-ink-3">{t('remote.noMntr')}</span>
        ) : (
          count(facts.more.watches)
        )}
      </td>
      <td className={cell}>{facts.version}</td>
    </>
  );
}
