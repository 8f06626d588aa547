/** The rest of the account of a failure: what is still wrong, what has not recovered, and its data. */

import { type ReactNode, useEffect, useRef } from 'react';
import type { DataChange, FailureAccount } from '#api/history/accounts.ts';
import { outstandingLines } from '#api/history/outstanding-lines.ts';
import type { TimeRange } from '#api/history/timeline.ts';
import { accountMessages } from '#i18n/messages/account.en.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { allRequests } from '#renderer/store/clients-route.ts';
import { entryRoutes, type Route, routeHash } from '#renderer/store/route.ts';
import { MusterCommand } from '../context/host-context.tsx';
import { TimeLink } from '../moments/moment-links.tsx';
import { useFormats } from '../text/use-formats.ts';

export function AccountDetails(props: {
  readonly failure: FailureAccount;
  /** From its first cause to the next failure. */
  readonly period: TimeRange;
}) {
  const { failure, period } = props;
  const t = useTranslate();
  const localize = useLocalize();
  const { time } = useFormats();
  const { account, state } = failure;
  const toMs = Math.min(period.toMs, account.endedAtMs ?? period.toMs);
  const requests = { ...allRequests, fromMs: period.fromMs, toMs: Number.isFinite(toMs) ? toMs : null };
  const recovery = account.events.flatMap(({ kind, text }) => (kind === 'data' ? text : []));
  const frame = useRef<HTMLElement>(null);
  useEffect(() => {
    frame.current?.scrollIntoView({ block: 'nearest' });
  }, []);
  const changeRows = (isDiscarded: boolean) =>
    account.data
      .filter(({ kind }) => (kind === 'discarded') === isDiscarded)
      .map((change) => <Change key={String(change.text)} change={change} />);
  // A loss has a section of its own.
  const data = changeRows(false).length === 0 ? account.summary.data : undefined;
  const texts = new Set(
    [state, data, ...recovery].flatMap((text) => (text === undefined ? [] : localize(text))),
  );
  for (const { text } of account.data) texts.delete(localize(text));
  return (
    <section
      ref={frame}
      aria-label={t('account.details')}
      className="flex flex-col gap-1.5 border-t border-line pt-1 text-xs"
    >
      <AccountSection title={t('account.title', { time: time(failure.atMs) })}>
        {[...texts].map((text) => (
          <li key={text}>{text}</li>
        ))}
      </AccountSection>
      <Outstanding failure={failure} />
      <AccountSection title={t('account.losses')}>{changeRows(false)}</AccountSection>
      <AccountSection title={t('account.discarded')}>{changeRows(true)}</AccountSection>
      <p className="flex flex-wrap gap-x-4 *:min-h-6">
        <Link to={requests}>{t('requests.ofAccount')}</Link>
        <TimeLink atMs={failure.atMs - 1}>{t('past.beforeFailure')}</TimeLink>
        <Link to={entryRoutes.log}>{t('account.compareLogs')}</Link>
      </p>
    </section>
  );
}

/** What the applications have not recovered. */
function Outstanding({ failure }: { readonly failure: FailureAccount }) {
  const t = useTranslate();
  const localize = useLocalize();
  return (
    <AccountSection title={t('account.outstanding')}>
      {outstandingLines(failure.account).map(({ text, isAdvice }) => (
        <li key={String(text)} className={isAdvice ? 'text-ink-2' : 'wrap-anywhere'}>
          {localize(text)}
        </li>
      ))}
    </AccountSection>
  );
}

function AccountSection(props: { readonly title: string; readonly children: readonly ReactNode[] }) {
  if (props.children.length === 0) return null;
  return (
    <div>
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
            <MusterCommand args={restore.command} />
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
