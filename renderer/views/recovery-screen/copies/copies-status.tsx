/** The top bar of a console that shows copies of data directories. */

import { hexId } from '#base/ids.ts';
import { readReturnIncident } from '#renderer/bridge/console-navigation.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { entryRoutes } from '#renderer/store/route.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Tag } from '#renderer/ui/tag.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';

export function CopiesStatus() {
  const t = useTranslate();
  const { sendCommand, goHome } = useOperations();
  const view = useSelect((state) => state.copies);
  if (view === null) return null;
  const back = readReturnIncident();
  const { plan, zxid } = view;
  return (
    <>
      <p className="truncate px-1 font-medium text-ink-2">{t('copies.status', { zxid: hexId(zxid) })}</p>
      <Tag tone={plan?.isComplete ? 'ok' : 'warn'}>
        {t(plan === null ? 'copies.undecided' : plan.isComplete ? 'copies.complete' : 'copies.incomplete')}
      </Tag>
      {/* The command fails only if the console has already closed. */}
      <Button
        onClick={() => void sendCommand('copies.close', {}).then(() => goHome(back ?? entryRoutes.overview))}
      >
        {t(back === null ? 'common.close' : 'incident.back')}
      </Button>
    </>
  );
}
