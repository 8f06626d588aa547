/** The whole account of one failure, in a dialog: its three answers, what has not recovered, and its data. */

import type { ReactNode, RefObject } from 'react';
import type { DataChange, FailureExplanation } from '../../../cluster/api/history/explanations.ts';
import { joinText } from '../../../cluster/i18n/message.ts';
import { accountMessages } from '../../../cluster/i18n/messages/account.en.ts';
import { useLocalize, useTranslate } from '../../i18n/language-context.tsx';
import { entryRoutes, type Route, routeHash } from '../../store/route.ts';
import { classNames } from '../../ui/class-names.ts';
import { Dialog } from '../../ui/dialog.tsx';
import { hasLostData } from '../commands/use-failures.ts';
import { CommandText } from '../context/host-context.tsx';
import { useFormats } from '../text/use-formats.ts';

export function AccountDetails(props: {
  readonly failure: FailureExplanation;
  readonly returnTo: RefObject<HTMLElement | null>;
  readonly onClose: () => void;
}) {
  const t = useTranslate();
  const { time } = useFormats();
  const { failure } = props;
  const changeRows = (isDiscarded: boolean) =>
    (failure.account?.data ?? [])
      .filter(({ kind }) => (kind === 'discarded') === isDiscarded)
      .map((change) => <Change key={String(change.text)} change={change} />);
  return (
    <Dialog
      title={t('account.title', { time: time(failure.atMs) })}
      closeLabel={t('common.close')}
      size="wide"
      open
      {...props}
    >
      <div className="flex flex-col gap-3 wrap-anywhere">
        <Answers failure={failure} />
        <Outstanding failure={failure} />
        <AccountSection title={t('account.losses')}>{changeRows(false)}</AccountSection>
        <AccountSection title={t('account.discarded')}>{changeRows(true)}</AccountSection>
        <p>
          <Link to={entryRoutes.log}>{t('account.compareLogs')}</Link>
        </p>
      </div>
    </Dialog>
  );
}

function Answers({ failure }: { readonly failure: FailureExplanation }) {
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
    [
      'experiment.traffic',
      account?.summary?.workload?.text,
      account?.summary?.workload?.verdict === 'failed',
    ],
    ['experiment.repair', account?.summary?.repair ?? undefined, false],
    ['account.comparison', account?.summary?.comparison?.text, false],
  ] as const;
  return (
    <div className="flex flex-col gap-1">
      <p className="font-semibold">{localize(cause)}</p>
      <dl className="grid grid-cols-[auto_minmax(0,1fr)] gap-x-2.5 gap-y-1">
        {rows.map(
          ([label, text, isLoss]) =>
            text !== undefined && (
              <div key={label} className={classNames('contents', isLoss === true && 'text-bad')}>
                <dt className="font-semibold whitespace-nowrap">{t(label)}</dt>
                <dd>{localize(text)}</dd>
              </div>
            ),
        )}
      </dl>
    </div>
  );
}

/** What the applications have not recovered. The advice follows the last item to which it applies. */
function Outstanding({ failure }: { readonly failure: FailureExplanation }) {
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
