/** Small elements that several tabs of an incident show. */

import type { IncidentProgress, IncidentSummary } from '#api/outage/incidents.ts';
import { isInReport, type ServiceReport } from '#api/outage/service-report.ts';
import { concatText, type DisplayText, uniqueTexts } from '#i18n/message.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { QueryState } from '#renderer/store/queries.ts';
import { classNames } from '#renderer/ui/class-names.ts';
import { Message } from '#renderer/ui/message.tsx';
import { Tag } from '#renderer/ui/tag.tsx';
import { FailureText } from '../shared/text/failure-text.tsx';
import { ServerText } from '../shared/text/server-text.tsx';

export const twoColumns = 'grid grid-cols-1 items-start gap-3 @3xl:grid-cols-[minmax(0,1fr)_minmax(0,20rem)]';

export function Texts({
  texts,
  className,
}: {
  readonly texts: readonly DisplayText[];
  readonly className?: string;
}) {
  return (
    <div className={classNames('flex flex-col gap-1.5 break-words empty:hidden', className)}>
      {uniqueTexts(texts).map((text) => (
        <p key={String(text)}>
          <ServerText text={text} />
        </p>
      ))}
    </div>
  );
}

export function Pending({ query }: { readonly query: QueryState<unknown> }) {
  const t = useTranslate();
  return query.kind === 'failed' ? (
    <Message
      kind="failed"
      title={t('incident.unavailable')}
      detail={<FailureText failure={query.failure} />}
    />
  ) : (
    <Message kind="waiting" title={t('incident.reading')} />
  );
}

const states = {
  open: ['warn', 'incident.open'],
  verified: ['ok', 'incident.verified'],
  replaced: ['idle', 'incident.replaced'],
  unreadable: ['bad', 'incident.unreadable'],
} as const;

export function StateTag({ state }: Pick<IncidentSummary, 'state'>) {
  const [tone, label] = states[state];
  return <Tag tone={tone}>{useTranslate()(label)}</Tag>;
}

/** Whether the service is up, what Muster has changed, and a row for each server. */
function ServiceState({ report: { state, changes, servers } }: { readonly report: ServiceReport }) {
  return (
    <div className="border border-line bg-surface">
      <p className="font-medium">
        <ServerText text={concatText`${state} ${changes}`} />
      </p>
      <table className="mt-1">
        <tbody>
          {servers.map(({ name, role, result = '' }) => (
            <tr key={String(name)} className="*:pr-4 *:text-left">
              <th scope="row" className="font-normal break-all">
                <ServerText text={name} />
              </th>
              <td className="text-ink-2">
                <ServerText text={role} />
              </td>
              <td>
                <ServerText text={result} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** The problems and the end of a run. */
export function RunResult({ progress: { ending, notices } }: { readonly progress: IncidentProgress }) {
  const colors =
    ending?.outcome === 'verified'
      ? 'bg-ok-soft font-medium text-ok'
      : ending?.outcome === 'failed'
        ? 'bg-bad-soft text-bad'
        : 'bg-accent-soft';
  if (notices.length + (ending?.texts.length ?? 0) === 0 && !ending?.report) return null;
  return (
    <div role="status" className="flex flex-col gap-2 *:rounded-lg *:px-3 *:py-2">
      {ending?.report && <ServiceState report={ending.report} />}
      <Texts
        texts={ending?.texts.filter((text) => !ending.report || !isInReport(text)) ?? []}
        className={colors}
      />
      <Texts texts={notices} className="bg-warn-soft text-warn" />
    </div>
  );
}
