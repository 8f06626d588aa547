/** Says why a path is missing, and offers to look at it or to restore it. */

import type { TreeChange, ZnodeFate } from '#api/tree/tree-history.ts';
import { escapeControls } from '#base/command-text.ts';
import { hexId } from '#base/ids.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { ofRun, pastAt } from '#renderer/store/past-route.ts';
import { selectNow, selectPast } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { useLastKnown } from '../../shared/commands/use-last-known.ts';
import { useQuery } from '../../shared/commands/use-query.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import { halfDayMs } from './moment.ts';
import { RestoreButton } from './restore-button.tsx';

const vanished = { gap: 'fate.gap', restore: 'fate.restore', recovery: 'fate.recovery' } as const;

export function FateText(props: {
  readonly path: string;
  /** Null is the present. */
  readonly at: string | null;
  /** The moment at which the screen already shows the znode. */
  readonly restorePoint?: string;
}) {
  const t = useTranslate();
  const { navigate } = useOperations();
  const { path, at } = props;
  const past = useSelect(selectPast);
  const { query } = useQuery('history.fate', { ...ofRun(past), path, at });
  const fate = useLastKnown(query.kind === 'answered' ? query.last.value : undefined);
  const sentence = useSentence(fate);
  if (query.kind === 'failed') return <FailureText failure={query.failure} />;
  const gone = fate?.kind === 'deleted' || fate?.kind === 'vanished' ? fate : null;
  const isEphemeral = fate?.kind === 'deleted' && fate.change.isEphemeral;
  return (
    <div className="flex flex-wrap items-center justify-center gap-x-3 gap-y-2">
      <p className="grow text-sm font-medium text-ink">{sentence}</p>
      {gone !== null && (
        <div className="flex gap-2">
          {props.restorePoint !== gone.restorePoint && (
            <Button
              onClick={() => navigate({ screen: 'znodes', path, past: pastAt(gone.restorePoint, past?.run) })}
            >
              {t('fate.show')}
            </Button>
          )}
          {!isEphemeral && (
            <RestoreButton tone="primary" hint={t('fate.restoreHelp')} path={path} at={gone.restorePoint}>
              {t('fate.restoreButton')}
            </RestoreButton>
          )}
        </div>
      )}
    </div>
  );
}

function useSentence(fate: ZnodeFate | undefined): string {
  const t = useTranslate();
  const localize = useLocalize();
  const formats = useFormats();
  const isOld = useSelect((state) => selectNow(state) - timeOf(fate) > halfDayMs);
  const time = (isOld ? formats.dateTime : formats.time)(timeOf(fate));
  const clientOf = ({ client, session }: TreeChange) => {
    if (client === undefined) return t('fate.session', { id: hexId(session ?? '0') });
    const name = escapeControls(localize(client.name));
    const pid = client.process?.pid;
    return pid === undefined || name.includes(`pid ${pid}`)
      ? name
      : t('fate.client', { name, pid: String(pid) });
  };
  if (fate === undefined) return t('fate.searching');
  if (fate.kind === 'present') return t('fate.present');
  if (fate.kind === 'absent') return fate.isComplete ? t('fate.never') : t('fate.notSince', { time });
  if (fate.kind === 'vanished') return t(vanished[fate.mark.kind], { time });
  const { change, znodes } = fate;
  const facts = { client: clientOf(change), time };
  if (change.operation === 'membership') return t('fate.recovery', { time });
  if (change.operation === 'expireSession') return t('fate.expired', facts);
  if (change.operation === 'closeSession') return t('fate.closed', facts);
  if (change.session === null) return t('fate.cleanedUp', { time });
  return znodes > 1 ? t('fate.deletedWith', { ...facts, count: znodes - 1 }) : t('fate.deleted', facts);
}

function timeOf(fate: ZnodeFate | undefined): number {
  if (fate?.kind === 'absent') return fate.since.atMs ?? 0;
  return fate?.kind === 'deleted' ? fate.change.atMs : fate?.kind === 'vanished' ? fate.mark.toMs : 0;
}
