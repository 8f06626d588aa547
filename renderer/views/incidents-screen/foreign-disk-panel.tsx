/** The decision about a disk that shares no transaction with the others. Its first offer is to leave that disk out. */
import type { IncidentPlan } from '#api/outage/incidents.ts';
import { serverLabel } from '#features/production/outage/diagnosis/report/server-rows.ts';
import { joinText } from '#i18n/message.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { ConfirmPhrase } from '#renderer/ui/confirm-phrase.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { CommandError } from '../shared/commands/command-error.tsx';
import { Texts } from './parts.tsx';
import { type IncidentProps, useDecision } from './use-incident.ts';

export function ForeignDiskPanel({ incident, plan }: IncidentProps & { readonly plan: IncidentPlan }) {
  const t = useTranslate();
  const localize = useLocalize();
  const { decide, state, isBusy } = useDecision(incident);
  const { loss, confirm, foreignDisk: { without = [] } = {} } = plan;
  const servers = incident.progress.servers.filter(({ id }) => id !== null && without.includes(id));
  return (
    <Panel title={t('incident.foreignDisk')}>
      <div className="flex flex-col gap-3 px-3 pb-3">
        <Texts texts={loss} />
        {servers.length > 0 && (
          <div>
            <Button tone="primary" disabled={isBusy} onClick={() => decide({ without })}>
              {t('incident.leaveOut', { servers: localize(joinText(servers.map(serverLabel), ', ')) })}
            </Button>
          </div>
        )}
        {confirm !== null && (
          <details>
            <summary className="mb-2 cursor-pointer text-ink-2">{t('incident.ownDisk')}</summary>
            <ConfirmPhrase
              key={confirm}
              phrase={confirm}
              request={t('incident.typeLoss', { id: confirm })}
              action={t('incident.compareDisks')}
              disabled={isBusy}
              onConfirm={() => decide({}, confirm)}
            />
          </details>
        )}
        <CommandError state={state} />
      </div>
    </Panel>
  );
}
