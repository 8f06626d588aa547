/** The fields of a log entry, with links to its znodes and session. */

import type { ReactNode } from 'react';
import type { LogEntryView } from '#api/history/log.ts';
import { escapeControls } from '#base/command-text.ts';
import { hexId } from '#base/ids.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { emptyLogCriteria } from '#renderer/store/log-criteria.ts';
import { routeHash } from '#renderer/store/route.ts';
import { useFormats } from '../../shared/text/use-formats.ts';
import { EntryClient } from './entry-client.tsx';
import { operationLabels } from './operation-labels.ts';
import { TermTag } from './term-tag.tsx';

const link = 'underline underline-offset-2';
/** Stacked links with a minimum touch target height. */
const links = 'flex flex-col items-end [&>a]:min-h-6';

const modeLabels: Readonly<Record<NonNullable<LogEntryView['mode']>, LabelKey>> = {
  persistent: 'log.mode.persistent',
  ephemeral: 'log.mode.ephemeral',
  persistentSequential: 'log.mode.persistentSequential',
  ephemeralSequential: 'log.mode.ephemeralSequential',
  container: 'log.mode.container',
  ttl: 'log.mode.ttl',
  ttlSequential: 'log.mode.ttlSequential',
};

export function EntryDetails({ entry }: { readonly entry: LogEntryView }) {
  const t = useTranslate();
  const { bytes, dateTime } = useFormats();
  const { mode, version, session, membership, timeMs, origin, zxid } = entry;
  const rows: readonly (readonly [LabelKey, ReactNode] | null)[] = [
    [
      'log.operation',
      <strong key="operation" className="font-medium">
        {t(operationLabels[entry.operation])}
      </strong>,
    ],
    mode === null ? null : ['log.mode', t(modeLabels[mode])],
    version === null ? null : ['log.version', version],
    entry.path === null ? null : ['log.path', <Znodes key="path" entry={entry} />],
    membership === null ? null : ['log.members', <Membership key="members" membership={membership} />],
    ['log.term', <TermTag key="term" term={entry.term} />],
    zxid === null
      ? null
      : [
          'log.zxid',
          <span key="zxid" className="font-mono">
            {hexId(zxid)}
          </span>,
        ],
    session === null
      ? null
      : ['sessions.name', <SessionLinks key="session" entry={entry} session={session} />],
    origin === null ? null : ['log.origin', t('common.member', { id: origin })],
    ['log.size', bytes(entry.sizeBytes)],
    timeMs === null ? null : ['log.time', dateTime(timeMs)],
  ];
  return (
    <dl className="text-xs">
      {rows.map(
        (row) =>
          row !== null && (
            <div key={row[0]} className="flex justify-between gap-3 py-0.5">
              <dt className="shrink-0 text-ink-3">{t(row[0])}</dt>
              <dd className="min-w-0 text-right break-all">{row[1]}</dd>
            </div>
          ),
      )}
    </dl>
  );
}

/** Shows the entry's path, or each operation and path of a `multi`. */
function Znodes({ entry: { path, parts, result } }: { readonly entry: LogEntryView }) {
  const t = useTranslate();
  const { count } = useFormats();
  if (path === null) return null;
  if (parts === null) return <ZnodeLinks path={result?.kind === 'created' ? result.path : path} />;
  const more = parts.total - parts.first.length;
  return (
    <ol className="[&>li]:min-h-6">
      {parts.first.map((part, index) => (
        <li
          // biome-ignore lint/suspicious/noArrayIndexKey: entries are immutable, and paths can repeat.
          key={index}
          className={result?.kind === 'refused' && result.part === index ? 'text-bad' : undefined}
        >
          {t(operationLabels[part.operation])}{' '}
          <a href={routeHash({ screen: 'znodes', path: part.path })} className={`font-mono ${link}`}>
            {escapeControls(part.path)}
          </a>
        </li>
      ))}
      {more > 0 && <li>{t('log.moreParts', { count: count(more) })}</li>}
    </ol>
  );
}

function ZnodeLinks({ path }: { readonly path: string }) {
  const t = useTranslate();
  return (
    <span className={links}>
      <a href={routeHash({ screen: 'znodes', path })} className={`font-mono ${link}`}>
        {escapeControls(path)}
      </a>
      <a href={routeHash({ ...logRoute, question: { ...emptyLogCriteria, path } })} className={link}>
        {t('log.allOfZnode')}
      </a>
    </span>
  );
}

function SessionLinks({ entry, session }: { readonly entry: LogEntryView; readonly session: string }) {
  const t = useTranslate();
  return (
    <span className={links}>
      <EntryClient entry={entry} />
      <a href={routeHash({ ...logRoute, question: { ...emptyLogCriteria, session } })} className={link}>
        {t('log.allOfSession')}
      </a>
    </span>
  );
}

const logRoute = { screen: 'log', index: null, member: null } as const;

/** Voters are filled, learners dashed, and outgoing voters struck through. */
function Membership({
  membership: { voters, outgoing, learners, cause },
}: {
  readonly membership: NonNullable<LogEntryView['membership']>;
}) {
  const t = useTranslate();
  const leaving = outgoing.filter((id) => !voters.includes(id));
  const badge = 'inline-flex size-5 items-center justify-center rounded-full border font-semibold';
  return (
    <span className="flex flex-col items-end gap-1">
      <span className="flex gap-1">
        {voters.map((id) => (
          <span key={id} title={t('log.voter')} className={`${badge} border-accent bg-accent-soft`}>
            {id}
          </span>
        ))}
        {learners.map((id) => (
          <span key={id} title={t('log.learner')} className={`${badge} border-dashed border-line-strong`}>
            {id}
          </span>
        ))}
        {leaving.map((id) => (
          <span key={id} title={t('log.leaving')} className={`${badge} border-bad text-bad line-through`}>
            {id}
          </span>
        ))}
      </span>
      {t(causes[cause])}
    </span>
  );
}

const causes = {
  founded: 'log.cause.founded',
  changed: 'log.cause.changed',
  recovered: 'log.cause.recovered',
} as const;
