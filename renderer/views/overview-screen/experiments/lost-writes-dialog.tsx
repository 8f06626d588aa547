/** The acknowledged writes that a failure has lost. */

import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Dialog } from '#renderer/ui/dialog.tsx';
import { useFreshQuery } from '../../shared/commands/use-fresh-query.ts';
import { AfterLoss } from '../../shared/lost-writes/after-loss.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';

export function LostWritesDialog(props: { readonly failure: number; readonly onClose: () => void }) {
  const t = useTranslate();
  const { response, query } = useFreshQuery('account.lostWrites', { id: props.failure });
  return (
    <Dialog
      title={t('lostWrites.title')}
      closeLabel={t('common.close')}
      size="wide"
      open
      onClose={props.onClose}
    >
      {query.kind === 'failed' && <FailureText failure={query.failure} />}
      {response !== null && <AfterLoss loss={response} />}
    </Dialog>
  );
}
