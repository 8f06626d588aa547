/** The Overview of a console that shows copies of data directories. */
import type { CopiesComparison } from '#api/outage/data-copies.ts';
import { hexId } from '#base/ids.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { Tag } from '#renderer/ui/tag.tsx';
import { CommandError } from '../../shared/commands/command-error.tsx';
import { type CommandState, useCommand } from '../../shared/commands/use-command.ts';
import { ServerText } from '../../shared/text/server-text.tsx';
import { HistoryChart } from './history-chart.tsx';
import { ResultPanel } from './result-panel.tsx';
import { TransactionList } from './transaction-list.tsx';

export function CopiesScreen() {
  const t = useTranslate();
  const view = useSelect((state) => state.copies);
  const { state, send } = useCommand('copies.select');
  if (view === null) return <Message kind="waiting" title={t('app.loading')} />;
  return (
    <div className="@container flex flex-col gap-2.5 p-2.5">
      <HistoryChart view={view} />
      {view.histories.length > 1 && (
        <HistoriesPanel
          view={view}
          state={state}
          disabled={state.kind === 'running'}
          onKeep={(survivor) => void send({ survivor, limit: null })}
        />
      )}
      {view.plan !== null && <ResultPanel key={view.plan.id} plan={view.plan} selection={view.selection} />}
    </div>
  );
}

export function HistoriesPanel({
  view: { histories, plan },
  state,
  disabled,
  onKeep,
}: {
  readonly view: CopiesComparison;
  readonly state: CommandState<unknown>;
  readonly disabled: boolean;
  readonly onKeep: (history: string) => void;
}) {
  const t = useTranslate();
  return (
    <Panel title={t('copies.histories')}>
      {plan === null && <p className="px-3 pb-2 font-medium text-warn">{t('copies.choose')}</p>}
      <CommandError state={state} className="px-3 pb-2" />
      <ul>
        {histories.map(
          ({ id, copies, relation, isCandidate, commonZxid, transactions, writes, why, entries }) => (
            <li key={id} className="flex items-start gap-3 border-t border-line px-3 py-2">
              <div className="min-w-0 grow">
                <p className="flex flex-wrap items-center gap-2">
                  <strong>{t('copies.history', { id })}</strong>
                  <span className="text-ink-2">{copies.join(', ')}</span>
                  {relation === 'main' && (
                    <Tag tone="idle">{t(plan === null ? 'copies.recommended' : 'copies.kept')}</Tag>
                  )}
                </p>
                <p className="text-ink-2">
                  {transactions > 0 && t('copies.own', { zxid: hexId(commonZxid), transactions, writes })}{' '}
                  <ServerText text={why} />
                </p>
                <TransactionList label={t('copies.transactions')} entries={entries} />
              </div>
              {isCandidate && plan?.history !== id && (
                <Button className="shrink-0" disabled={disabled} onClick={() => onKeep(id)}>
                  {t('copies.keep', { id })}
                </Button>
              )}
            </li>
          ),
        )}
      </ul>
    </Panel>
  );
}
