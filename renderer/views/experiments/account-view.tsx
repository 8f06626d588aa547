/** The account of one failure: its three answers, and the details of its data, its clients and its events. */

import type { ReactNode } from 'react';
import type {
  DataChange,
  FailureAccount,
  FailureExplanation,
} from '../../../cluster/api/history/explanations.ts';
import { hexId } from '../../../cluster/base/ids.ts';
import { clockTime } from '../../../cluster/base/timestamp.ts';
import { joinText } from '../../../cluster/i18n/message.ts';
import { accountMessages } from '../../../cluster/i18n/messages/account.en.ts';
import { useLocalize, useTranslate } from '../../i18n/language-context.tsx';
import { entryRoutes, type Route, routeHash } from '../../store/route.ts';
import { classNames } from '../../ui/class-names.ts';
import { CommandText } from '../host-context.tsx';
import { hasLostData } from '../use-failures.ts';

/** Only the cause is announced to screen readers, because the figures change every second. */
export function Answers({ failure }: { readonly failure: FailureExplanation }) {
  const t = useTranslate();
  const localize = useLocalize();
  const { sentences, account, state } = failure;
  const [cause = '', service, clients] = sentences;
  const rows = [
    ['account.service', state === undefined ? service : joinText([service, state], ' '), false],
    ['account.data', account?.answers.data, hasLostData(failure)],
    [
      'account.clients',
      clients,
      account?.clients.some(({ end }) => end !== null) || Boolean(account?.outstanding?.length),
    ],
  ] as const;
  return (
    <div className="flex flex-col gap-1">
      <p role="status" className="font-semibold">
        {localize(cause)}
      </p>
      <dl className="grid grid-cols-[auto_minmax(0,1fr)] gap-x-2.5 gap-y-1 text-xs">
        {rows.map(([label, text = '', isLoss]) => (
          <div key={label} className={classNames('contents', isLoss === true && 'text-bad')}>
            <dt className="font-semibold whitespace-nowrap">{t(label)}</dt>
            <dd>{localize(text)}</dd>
          </div>
        ))}
      </dl>
    </div>
  );
}

/** What the applications have not recovered. The advice follows the last item to which it applies. */
export function Outstanding({ failure }: { readonly failure: FailureExplanation }) {
  const t = useTranslate();
  const localize = useLocalize();
  const items = failure.account?.outstanding ?? [];
  return (
    <AccountSection title={t('account.outstanding')}>
      {items.map(({ text, advice }, index) => (
        <li key={String(text)}>
          {localize(text)}{' '}
          {String(items[index + 1]?.advice) !== String(advice) && (
            <span className="text-ink-2">{localize(advice)}</span>
          )}
        </li>
      ))}
    </AccountSection>
  );
}

export function AccountDetails(props: { readonly account: FailureAccount }) {
  const t = useTranslate();
  const localize = useLocalize();
  const { data, clients, clientCount, events } = props.account;
  const clientRows = (isApplication: boolean) =>
    clients
      .filter(({ role }) => (role === 'application') === isApplication)
      .map(({ session, name, text }) => (
        <li key={session}>
          <Link to={{ screen: 'sessions', session: hexId(session) }}>{localize(name)}</Link>: {localize(text)}
        </li>
      ));
  const changeRows = (isDiscarded: boolean) =>
    data
      .filter(({ kind }) => (kind === 'discarded') === isDiscarded)
      .map((change) => <Change key={String(change.text)} change={change} />);
  return (
    <>
      <AccountSection title={t('account.losses')}>{changeRows(false)}</AccountSection>
      <AccountSection title={t('account.applications')}>{clientRows(true)}</AccountSection>
      <AccountSection title={t('account.events')}>
        {events.map(({ atMs, text }) => (
          <li key={`${atMs} ${text}`} className="flex gap-2">
            <span className="shrink-0 text-ink-3 tabular-nums">{clockTime(atMs)}</span>
            {localize(text)}
          </li>
        ))}
      </AccountSection>
      <p className="text-xs">
        <Link to={entryRoutes.log}>{t('account.compareLogs')}</Link>
      </p>
      <AccountSection title={t('account.discarded')}>{changeRows(true)}</AccountSection>
      <AccountSection title={t('account.ownClients')}>{clientRows(false)}</AccountSection>
      {clientCount > clients.length && (
        <p className="text-xs text-ink-2">
          {t('account.moreClients', { count: clientCount - clients.length })}
        </p>
      )}
    </>
  );
}

export function AccountSection(props: { readonly title: string; readonly children: readonly ReactNode[] }) {
  if (props.children.length === 0) return null;
  return (
    <div className="text-xs">
      <h3 className="font-semibold text-ink-2">{props.title}</h3>
      <ul className="flex flex-col gap-1">{props.children}</ul>
    </div>
  );
}

function Change({ change: { kind, text, writes, index, member, restore } }: { readonly change: DataChange }) {
  const t = useTranslate();
  const localize = useLocalize();
  return (
    <li>
      {localize(text)} <Link to={{ screen: 'log', index, member }}>{t('account.inLog')}</Link>
      {restore !== null && (
        <p>
          <Link to={{ screen: 'backups', backup: restore.backup, restoring: restore }}>
            {t('account.restore', { path: restore.path })}
          </Link>
          <code className="block font-mono text-ink-3">
            <CommandText text={`muster ${restore.command}`} />
          </code>
        </p>
      )}
      {kind !== 'deleted' &&
        writes.map((group) => (
          <p key={`${group.session} ${group.path}`} className="pl-3 text-ink-2">
            {localize(accountMessages.writeGroup(group))}
          </p>
        ))}
    </li>
  );
}

function Link({ to, children }: { readonly to: Route; readonly children: ReactNode }) {
  return (
    <a href={routeHash(to)} className="text-accent underline underline-offset-2">
      {children}
    </a>
  );
}
