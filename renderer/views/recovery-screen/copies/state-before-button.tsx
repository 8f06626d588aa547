/** Shows the znodes of the opened files as they were before a transaction. */
import { History } from 'lucide-react';
import type { LogEntryView } from '#api/history/log.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { CommandError } from '../../shared/commands/command-error.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';

export function StateBeforeButton({ entry: { index, path } }: { readonly entry: LogEntryView }) {
  const t = useTranslate();
  const { navigate } = useOperations();
  const survivor = useSelect((state) => state.copies?.selection.survivor ?? null);
  const { state, send } = useCommand('copies.select');
  const show = async () => {
    const selected = await send({
      survivor,
      limit: { at: { kind: 'zxid', zxid: String(index) }, isInclusive: false },
    });
    if (selected.ok) navigate({ screen: 'znodes', path: path ?? '/' });
  };
  return (
    <>
      <Button
        icon={<History size="0.875rem" aria-hidden />}
        disabled={state.kind === 'running'}
        onClick={() => void show()}
      >
        {t('copies.showBefore')}
      </Button>
      <CommandError state={state} />
    </>
  );
}
