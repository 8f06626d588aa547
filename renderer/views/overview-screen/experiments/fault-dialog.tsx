/** Injects any fault without leaving the Overview. */

import type { RefObject } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { routeHash } from '#renderer/store/route.ts';
import { Dialog } from '#renderer/ui/dialog.tsx';
import { newDraft } from '../../faults-screen/fault-draft.ts';
import { FaultPicker } from '../../faults-screen/fault-form.tsx';
import { useKeptState } from '../../shared/context/use-kept-state.ts';

const otherParts = [
  ['links', 'faults.part.links'],
  ['schedule', 'faults.part.schedule'],
  ['history', 'faults.part.history'],
] as const;

export function FaultDialog(props: {
  readonly returnTo: RefObject<HTMLElement | null>;
  readonly onClose: () => void;
}) {
  const t = useTranslate();
  const [draft, setDraft] = useKeptState('fault', () => newDraft('kill'));
  return (
    <Dialog title={t('experiment.moreFaults')} closeLabel={t('common.close')} size="wide" open {...props}>
      <div className="flex h-[calc(76vh-7rem)] min-h-72 rounded-lg border border-line">
        <FaultPicker
          draft={draft}
          onChange={setDraft}
          onInjected={() => {
            setDraft(newDraft('kill'));
            props.onClose();
          }}
        />
      </div>
      <p className="mt-2 flex gap-4">
        {otherParts.map(([part, label]) => (
          <a key={part} href={routeHash({ screen: 'faults', part })} className="text-accent hover:underline">
            {t(label)}
          </a>
        ))}
      </p>
    </Dialog>
  );
}
