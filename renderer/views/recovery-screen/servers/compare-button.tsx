/** Shows which transactions each server has on disk. It draws no conclusion, so unassisted drills offer it too. */

import type { CopiesComparison } from '#api/outage/data-copies.ts';
import { hexId } from '#base/ids.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Dialog } from '#renderer/ui/dialog.tsx';
import { ProgressBar } from '#renderer/ui/progress-bar.tsx';
import { CommandError } from '../../shared/commands/command-error.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';
import { HistoryChart } from '../copies/history-chart.tsx';
import { TransactionList } from '../copies/transaction-list.tsx';

export function CompareButton() {
  const t = useTranslate();
  const { state, send, clear } = useCommand('recovery.compare');
  return (
    <>
      <Button onClick={() => void send({})}>{t('copies.fromDiagnosis')}</Button>
      <Dialog
        size="wide"
        title={t('serverFiles.comparison')}
        closeLabel={t('common.close')}
        open={state.kind !== 'idle'}
        onClose={clear}
      >
        {state.kind === 'running' && <ProgressBar label={t('diagnose.reading')} done={null} />}
        <CommandError state={state} />
        {state.kind === 'done' && <Comparison view={state.value} />}
      </Dialog>
    </>
  );
}

function Comparison({ view }: { readonly view: CopiesComparison }) {
  const t = useTranslate();
  return (
    <div className="@container flex flex-col gap-2">
      <HistoryChart view={view} />
      {view.histories
        .filter(({ transactions }) => transactions > 0)
        .map(({ id, copies, commonZxid, transactions, writes, entries }) => (
          <div key={id}>
            <strong>{t('copies.history', { id })}</strong> {copies.join(', ')}
            <p className="text-ink-2">{t('copies.own', { zxid: hexId(commonZxid), transactions, writes })}</p>
            <TransactionList label={t('copies.transactions')} entries={entries} />
          </div>
        ))}
    </div>
  );
}
