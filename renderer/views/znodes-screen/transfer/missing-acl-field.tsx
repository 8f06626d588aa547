/** Chooses the ACL of new znodes for which the source has none. It appears only below a protected znode. */
import type { NewAclRule, RestorePlan } from '#api/recovery/backups.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import type { CommandState } from '../../shared/commands/use-command.ts';

export function NewAclField(props: {
  readonly state: CommandState<RestorePlan>;
  readonly value: NewAclRule;
  readonly onChange: (rule: NewAclRule) => void;
}) {
  const t = useTranslate();
  const { state, value } = props;
  const inherits =
    state.kind === 'done' && state.value.difference.warnings?.some(({ kind }) => kind === 'inheritedAcls');
  const cannotInherit = state.kind === 'failed' && state.failure.code === 'noAuth';
  if (value === 'parent' && !inherits && !cannotInherit) return null;
  return (
    <Checkbox
      label={t('transfer.inheritAcl')}
      checked={value === 'parent'}
      onChange={(checked) => props.onChange(checked ? 'parent' : 'open')}
    />
  );
}
