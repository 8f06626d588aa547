/** Chooses whose results the history shows, and exports one's own. */
import { Download, Trash2 } from 'lucide-react';
import { type FormEvent, useState } from 'react';
import { isPracticeRun, type PastRun } from '#api/drills/drill-report.ts';
import { playerName, resultsText } from '#api/drills/drill-sharing.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Dialog, DialogButtons } from '#renderer/ui/dialog.tsx';
import { Field, Select, TextInput } from '#renderer/ui/field.tsx';
import { ConfirmButton } from '../shared/commands/confirm-button.tsx';
import { useQuery } from '../shared/commands/use-query.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { useKeptState } from '../shared/context/use-kept-state.ts';
import { fileNameOf } from './export-campaign-button.tsx';

export function PlayerBar({
  player,
  runs,
}: {
  readonly player: string | undefined;
  readonly runs: readonly PastRun[];
}) {
  const t = useTranslate();
  const { navigate } = useOperations();
  const players = useQuery('drill.players', {}).query.last?.value ?? [];
  const [isExporting, setExporting] = useState(false);
  const show = (name: string) =>
    navigate({ screen: 'drills', part: 'history', ...(name !== '' && { player: name }) });
  const practised = runs.filter(isPracticeRun);
  return (
    <div className="flex shrink-0 flex-wrap items-center gap-3 px-3 pt-3 empty:hidden">
      {players.length > 0 && (
        <Select
          aria-label={t('sharing.player')}
          className="max-w-64"
          value={player ?? ''}
          onChange={({ target }) => show(target.value)}
        >
          <option value="">{t('sharing.own')}</option>
          {players.map((name) => (
            <option key={name} value={name}>
              {name}
            </option>
          ))}
        </Select>
      )}
      {player !== undefined && (
        <>
          <p className="text-ink-2">{t('sharing.imported')}</p>
          <ConfirmButton
            name="drill.deletePlayer"
            input={{ name: player }}
            label={t('sharing.deletePlayer', { name: player })}
            question={t('sharing.deleteQuestion')}
            icon={<Trash2 size="1rem" aria-hidden />}
            onDone={() => show('')}
          />
        </>
      )}
      {player === undefined && practised.length > 0 && (
        <Button icon={<Download size="0.875rem" aria-hidden />} onClick={() => setExporting(true)}>
          {t('sharing.exportResults')}
        </Button>
      )}
      {isExporting && <ExportDialog runs={practised} onClose={() => setExporting(false)} />}
    </div>
  );
}

function ExportDialog({
  runs,
  onClose,
}: {
  readonly runs: readonly PastRun[];
  readonly onClose: () => void;
}) {
  const t = useTranslate();
  const { saveFile } = useOperations();
  const [typed, setTyped] = useKeptState('player name', () => '');
  const name = playerName.safeParse(typed).data;

  function submit(event: FormEvent): void {
    event.preventDefault();
    if (name === undefined) return;
    saveFile(fileNameOf(name, 'results'), new Blob([resultsText(name, runs)], { type: 'application/json' }));
    onClose();
  }

  return (
    <Dialog title={t('sharing.exportResults')} closeLabel={t('common.close')} open onClose={onClose}>
      <form onSubmit={submit}>
        <Field
          label={t('sharing.name')}
          help={t('sharing.resultsHelp', { count: runs.length })}
          control={(ids) => (
            <TextInput
              {...ids}
              autoFocus
              maxLength={100}
              value={typed}
              onChange={({ target }) => setTyped(target.value)}
            />
          )}
        />
        <DialogButtons>
          <Button onClick={onClose}>{t('common.cancel')}</Button>
          <Button type="submit" tone="primary" disabled={name === undefined}>
            {t('sharing.export')}
          </Button>
        </DialogButtons>
      </form>
    </Dialog>
  );
}
