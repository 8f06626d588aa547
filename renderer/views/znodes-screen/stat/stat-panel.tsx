/** Stat fields of a znode, most used first. */

import type { ReactNode } from 'react';
import type { ZnodeLifetime } from '#api/tree/tree-listing.ts';
import type { ZnodeValue } from '#api/tree/znode.ts';
import { hexId } from '#base/ids.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { selectShowsRun } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useCan } from '../../shared/capabilities/use-can.ts';
import { OwnerLink } from '../../shared/client-display/client-link.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { useAge } from '../../shared/text/use-age.ts';
import { useFormats } from '../../shared/text/use-formats.ts';
import { selectShownTime } from '../past/moment.ts';

export function StatPanel(props: {
  readonly value: ZnodeValue;
  /** Null until loaded. */
  readonly nature: ZnodeLifetime | null;
}) {
  const t = useTranslate();
  const { count, bytes } = useFormats();
  const { value, nature } = props;
  const { stat } = value;
  const rows: readonly (readonly [LabelKey, ReactNode])[] = [
    ...(stat.ephemeralOwner === '0'
      ? []
      : [['stat.owner', <OwnerLink key="owner" id={stat.ephemeralOwner} />] as const]),
    ...(nature?.kind === 'ttl'
      ? [['stat.ttl', <TimeLeft key="ttl" value={value} ttlMs={nature.ttlMs ?? 0} />] as const]
      : []),
    ['stat.version', count(stat.version)],
    ['stat.length', bytes(stat.dataLength)],
    ['stat.children', count(stat.numChildren)],
    ['stat.mtime', <Timestamp key="mtime" atMs={stat.mtimeMs} />],
    ['stat.ctime', <Timestamp key="ctime" atMs={stat.ctimeMs} />],
    ['stat.cversion', count(stat.cversion)],
    ['stat.aversion', count(stat.aversion)],
    ['stat.mzxid', <ZxidLink key="mzxid" zxid={stat.mzxid} />],
    ['stat.czxid', <ZxidLink key="czxid" zxid={stat.czxid} />],
    ['stat.pzxid', <ZxidLink key="pzxid" zxid={stat.pzxid} />],
  ];
  return (
    <dl className="px-3 py-2 text-xs">
      {rows.map(([label, content]) => (
        <div key={label} className="flex min-h-6 items-baseline justify-between gap-3 py-0.5">
          <dt className="text-ink-3">{t(label)}</dt>
          <dd className="min-w-0 text-right">{content}</dd>
        </div>
      ))}
    </dl>
  );
}

function Timestamp({ atMs }: { readonly atMs: number }) {
  const t = useTranslate();
  const { dateTime } = useFormats();
  const age = useAge();
  if (atMs === 0) return t('common.unknown');
  return (
    <time dateTime={new Date(atMs).toISOString()} title={dateTime(atMs)}>
      {age(atMs)}
      <span className="block text-2xs text-ink-3">{dateTime(atMs)}</span>
    </time>
  );
}

/** A TTL znode expires only while it has no children. Each data write restarts the countdown. */
function TimeLeft({ value, ttlMs }: { readonly value: ZnodeValue; readonly ttlMs: number }) {
  const t = useTranslate();
  const { elapsed } = useFormats();
  const nowMs = useSelect(selectShownTime);
  const { mtimeMs, numChildren } = value.stat;
  if (numChildren > 0) return t('stat.ttlWaits', { ttl: elapsed(ttlMs) });
  const leftMs = mtimeMs + ttlMs - nowMs;
  return leftMs > 0
    ? t('stat.ttlLeft', { left: elapsed(leftMs), ttl: elapsed(ttlMs) })
    : t('stat.ttlExpired');
}

/** A zxid that links to its log entry. The index is looked up on click. */
function ZxidLink({ zxid }: { readonly zxid: string }) {
  const showsRun = useSelect(selectShowsRun);
  return useCan('log') && !showsRun ? (
    <LogLink zxid={zxid} />
  ) : (
    <span className="font-mono">{hexId(zxid)}</span>
  );
}

function LogLink({ zxid }: { readonly zxid: string }) {
  const t = useTranslate();
  const { navigate } = useOperations();
  const find = useCommand('log.find');
  const openEntry = async () => {
    const found = await find.send({ member: null, position: { kind: 'zxid', zxid } });
    if (found.ok && found.value.index !== null)
      navigate({ screen: 'log', index: found.value.index, member: null });
  };
  const isNotInLog = find.state.kind === 'done' && find.state.value.index === null;
  return (
    <>
      <button
        type="button"
        title={t('stat.showInLog')}
        disabled={find.state.kind === 'running'}
        onClick={() => void openEntry()}
        className="rounded-sm font-mono text-accent hover:underline"
      >
        {hexId(zxid)}
      </button>
      {(isNotInLog || find.state.kind === 'failed') && (
        <span role="status" className="block text-2xs text-ink-3">
          {isNotInLog ? t('stat.notInLog') : t('stat.logFailed')}
        </span>
      )}
    </>
  );
}
