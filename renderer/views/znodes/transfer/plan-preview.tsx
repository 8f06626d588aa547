/** Shows the plan of an import or copy once it has loaded. */
import type { RestorePlan } from '../../../../cluster/api/backups.ts';
import { useTranslate } from '../../../i18n/language-context.tsx';
import { CommandResultView } from '../../command-result-view.tsx';
import type { CommandState } from '../../use-command.ts';
import { PlannedChanges } from './planned-changes.tsx';

export function PlanPreview(props: {
  readonly state: CommandState<RestorePlan>;
  /** Resolves to the new value of a path, or null if it is not text. */
  readonly contentOf: (path: string) => Promise<string | null>;
}) {
  const t = useTranslate();
  return (
    <CommandResultView state={props.state} waiting={t('transfer.planning')}>
      {({ difference }) => <PlannedChanges difference={difference} contentOf={props.contentOf} />}
    </CommandResultView>
  );
}
