/** The Recovery screen of an engine whose servers are repaired through their files. */

import { useState } from 'react';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { entryRoutes } from '#renderer/store/route.ts';
import { selectIsLive, selectRoute } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { Panel } from '#renderer/ui/panel.tsx';
import { Tabs } from '#renderer/ui/tabs.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { MemberTabLabel } from '../../shared/member-display/member-tab-label.tsx';
import { useNextStep } from '../../shared/next-step/use-next-step.ts';
import { OpenCopiesPanel } from '../copies/open-copies.tsx';
import { IncidentOffer, selectOffersIncident } from '../incident-offer.tsx';
import { RepairsPanel } from '../repairs-panel.tsx';
import { StatusPanel } from '../status-panel.tsx';
import { CompareButton } from './compare-button.tsx';
import { ServerDirectory } from './server-directory.tsx';

export function ServerRecovery({ ensemble }: { readonly ensemble: EnsembleView }) {
  const t = useTranslate();
  const { replace } = useOperations();
  const live = useSelect(selectIsLive);
  const route = useSelect(selectRoute);
  const offersIncident = useSelect(selectOffersIncident);
  const isPractice = useSelect(({ run }) => run.facts?.purpose === 'ensemble');
  const step = useNextStep();
  const { members } = ensemble;
  const requested = route.screen === 'recovery' ? route.member : null;
  // The first member that is down, when the screen opens. The tab must not change while the operator works.
  const [initial] = useState(members.find(({ process }) => !('pid' in process))?.id);
  const selected = members.find(({ id }) => id === (requested ?? initial)) ?? members[0];
  return (
    <div className={classNames('flex flex-col gap-2.5 p-2.5', !live && 'grayscale')}>
      {isPractice && <StatusPanel ensemble={ensemble} step={step} />}
      {offersIncident && <IncidentOffer />}
      <RepairsPanel ensemble={ensemble} />
      <Panel title={t('recovery.directories')} aside={<CompareButton />} className="@container">
        <Tabs
          label={t('recovery.directories')}
          value={String(selected?.id)}
          tabs={members.map((member) => ({
            value: String(member.id),
            label: <MemberTabLabel member={member} />,
            content: <ServerDirectory member={member} />,
          }))}
          onChoose={(id) => replace({ ...entryRoutes.recovery, member: Number(id) })}
        />
      </Panel>
      {!ensemble.unassisted && !offersIncident && (
        <OpenCopiesPanel paths={members.map(({ dataFolder }) => dataFolder)} />
      )}
    </div>
  );
}
