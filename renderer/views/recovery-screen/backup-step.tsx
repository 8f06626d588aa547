/** Recovery step that asks for a backup taken after the outage started, as a fallback besides the archive. */

import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { routeHash } from '#renderer/store/route.ts';
import { CommandButton } from '../shared/commands/command-button.tsx';
import { useQuery } from '../shared/commands/use-query.ts';
import { useAge } from '../shared/text/use-age.ts';
import type { MethodStep } from './step.ts';

export function useBackupStep({ health }: EnsembleView): MethodStep {
  const { query, refetch } = useQuery('backup.list', {}, { everyMs: 5_000 });
  const list = query.last?.value;
  // Imported backups do not contain this ensemble's data.
  const newest = list?.backups.findLast(({ cluster }) => cluster === list.cluster) ?? null;
  const isNew = newest !== null && newest.takenAtMs >= health.sinceMs;
  return {
    title: 'recovery.force.backup',
    why: 'recovery.force.backupWhy',
    state: isNew ? 'done' : 'now',
    by: 'measured',
    open: true,
    content: <BackupFacts newest={newest} isNew={isNew} onTaken={refetch} />,
  };
}

function BackupFacts(props: {
  readonly newest: { readonly name: string; readonly takenAtMs: number } | null;
  readonly isNew: boolean;
  readonly onTaken: () => void;
}) {
  const t = useTranslate();
  const ageOf = useAge();
  const { newest } = props;
  return (
    <div className="flex flex-col items-start gap-2">
      {newest === null ? (
        <p>{t('recovery.backup.none')}</p>
      ) : (
        <p>
          {t(props.isNew ? 'recovery.backup.taken' : 'recovery.backup.older', {
            age: ageOf(newest.takenAtMs),
          })}{' '}
          <a
            href={routeHash({ screen: 'backups', backup: newest.name, restoring: null })}
            className="font-mono text-xs break-all underline underline-offset-2"
          >
            {newest.name}
          </a>
        </p>
      )}
      <CommandButton
        name="backup.take"
        input={{ to: null }}
        tone={props.isNew ? 'plain' : 'primary'}
        onDone={props.onTaken}
      >
        {t('recovery.backup.take')}
      </CommandButton>
    </div>
  );
}
