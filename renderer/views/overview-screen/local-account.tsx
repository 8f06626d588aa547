/** The account of an ensemble that Muster runs. A drill shows only what its operator may know. */
import type { ComponentProps } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectIsPractice } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { IncidentOffer, selectHasOutageToDiagnose } from '../recovery-screen/incident-offer.tsx';
import { ObservedAccount } from '../shared/account/observed-account.tsx';
import { OutcomePanel } from './experiments/outcome-panel.tsx';

export function LocalAccount(props: ComponentProps<typeof OutcomePanel>) {
  const t = useTranslate();
  const isPractice = useSelect(selectIsPractice);
  const hasOutage = useSelect(selectHasOutageToDiagnose);
  if (isPractice) return <OutcomePanel {...props} />;
  return (
    <ObservedAccount
      fitted={props.fitted}
      note={t('account.drillNote')}
      action={hasOutage && !props.isReadOnly && <IncidentOffer />}
    />
  );
}
