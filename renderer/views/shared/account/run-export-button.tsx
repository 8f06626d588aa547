/** Saves the run of the local ensemble as one file: its faults, accounts, timelines, events and process logs. */
import { eventText } from '#api/history/events.ts';
import { ok } from '#base/result.ts';
import { readRun } from '#renderer/bridge/run-export.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectEngine } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { DownloadButton } from '../commands/download-button.tsx';
import { useOperations } from '../context/operations-context.tsx';

export function RunExportButton() {
  const t = useTranslate();
  const { sendCommand } = useOperations();
  const engine = useSelect(selectEngine);
  // A drill withholds its faults and accounts, and has a report instead.
  const isDrill = useSelect(({ run }) => run.facts?.purpose === 'drill');
  async function read() {
    const run = await readRun(sendCommand, (event) => String(eventText(event, engine)));
    if (!run.ok) return run;
    const name = `muster-run-${new Date().toISOString().replace(/:|\.\d+/g, '')}.json`;
    return ok(new File([`${JSON.stringify(run.value, null, 1)}\n`], name, { type: 'application/json' }));
  }
  return isDrill ? null : (
    <DownloadButton label={t('account.export')} help={t('account.exportHelp')} read={read} />
  );
}
