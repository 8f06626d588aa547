/** The clients that a failure has affected. */
import type { AccountFacts } from '#api/history/accounts.ts';
import type { ClientOutcome } from '#api/timeline/story.ts';
import { hexId } from '#base/ids.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { routeHash } from '#renderer/store/route.ts';
import { Message } from '#renderer/ui/message.tsx';
import { ScrollRegion } from '#renderer/ui/scroll-region.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';

const columns = ['account.client', 'table.member', 'account.withoutService', 'account.outcome'] as const;

export function ClientTable({
  account,
  outcomes,
}: {
  readonly account: AccountFacts | undefined;
  /** The waits that the account shows. They include the time until a new session. */
  readonly outcomes: readonly ClientOutcome[];
}) {
  const t = useTranslate();
  const localize = useLocalize();
  const { duration } = useFormats();
  if (!account?.clientGroups.length) return <Message kind="empty" title={t('account.noClients')} />;
  const { clientGroups, clientCount } = account;
  const unlisted = clientGroups.reduce((left, { count }) => left - count, clientCount);
  return (
    <ScrollRegion label={t('account.affected')} className="min-h-0 overflow-y-auto -outline-offset-2">
      <table className="w-full text-left text-xs [&_tr>*]:px-3 [&_tr>*]:py-1">
        <thead className="text-ink-3">
          <tr className="whitespace-nowrap *:font-medium">
            {columns.map((column) => (
              <th key={column}>{t(column)}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {clientGroups.map(
            ({
              session,
              name,
              firstMembers,
              lastMembers,
              withoutServiceMs,
              isUpperBound,
              hasEnded,
              outcome,
            }) => (
              <tr key={`${session} ${firstMembers} ${name} ${outcome}`} className="border-t border-line">
                <th scope="row" className="min-w-36 font-medium wrap-anywhere">
                  {session === null ? (
                    localize(name)
                  ) : (
                    <a
                      href={routeHash({ screen: 'sessions', session: hexId(session) })}
                      className="text-accent hover:underline"
                    >
                      {localize(name)}
                    </a>
                  )}
                </th>
                <td className="whitespace-nowrap">
                  {[...new Set([firstMembers.join(', '), lastMembers.join(', ')])].join(' → ')}
                </td>
                <td className="whitespace-nowrap">
                  {localize(
                    outcomes.find((it) => session !== null && it.session === session)?.wait ??
                      `${isUpperBound ? '≤ ' : ''}${duration(withoutServiceMs)}`,
                  )}
                </td>
                <td className={hasEnded ? 'text-bad' : 'text-ink-2'}>{localize(outcome)}</td>
              </tr>
            ),
          )}
        </tbody>
      </table>
      {unlisted > 0 && (
        <p className="px-3 py-1 text-xs text-ink-2">{t('account.moreClients', { count: unlisted })}</p>
      )}
    </ScrollRegion>
  );
}
