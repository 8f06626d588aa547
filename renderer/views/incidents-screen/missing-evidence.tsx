/** Says what a diagnosis without a cause lacks, with the button that gets it. */

import { useState } from 'react';
import type { MissingEvidence } from '#api/outage/outage-diagnosis.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { useConnections } from '../clusters-screen/connections/use-connections.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { ServerText } from '../shared/text/server-text.tsx';
import { HostsDialog } from './hosts-dialog.tsx';
import { type IncidentProps, incidentRoute } from './use-incident.ts';

export function MissingEvidenceNotice({
  incident,
  step,
}: IncidentProps & { readonly step: MissingEvidence }) {
  const t = useTranslate();
  const { navigate } = useOperations();
  const [isNaming, setNaming] = useState(false);
  const connection = useConnections().saved.find(({ id }) => id === incident.connectionId);
  const mayCollect = incident.origin === 'own' && incident.state === 'open';
  return (
    <div className="mx-auto flex w-full max-w-[90rem] flex-wrap items-center gap-2 rounded-md bg-accent-soft px-3 py-2">
      <p className="min-w-0 grow basis-64">
        <ServerText text={step.what} />
      </p>
      {mayCollect && step.actions.includes('collect') && (
        <Button tone="primary" onClick={() => setNaming(true)}>
          {t('diagnose.getMissing')}
        </Button>
      )}
      {step.actions.includes('report') && (
        <Button onClick={() => navigate(incidentRoute(incident.id, 'report'))}>
          {t('diagnose.askOthers')}
        </Button>
      )}
      {isNaming && (
        <HostsDialog incident={incident} connection={connection} onClose={() => setNaming(false)} />
      )}
    </div>
  );
}
