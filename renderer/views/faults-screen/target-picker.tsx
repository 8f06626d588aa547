/** Selects fault targets by member ID, or by a role that is resolved at injection time. */

import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { selectMembers } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { Select } from '#renderer/ui/field.tsx';

const roles: Readonly<Record<string, LabelKey>> = {
  leader: 'faults.target.leader',
  follower: 'faults.target.follower',
  followers: 'faults.target.followers',
  minority: 'faults.target.minority',
  majority: 'faults.target.majority',
  random: 'faults.target.random',
  all: 'faults.target.all',
};

/** Selectors that only the CLI creates, such as `random:2`, are not ID lists and are kept unchanged. */
const isIdList = (target: string) => /^[\d,]*$/.test(target);

export function TargetPicker(props: {
  readonly id: string;
  readonly value: string;
  /** Label of the empty selection. If omitted, a target is required. */
  readonly emptyLabel?: string;
  readonly onChange: (target: string) => void;
}) {
  const t = useTranslate();
  const members = useSelect(selectMembers).map(({ id }) => id);
  const selectedIds = isIdList(props.value) ? props.value.split(',').filter(Boolean).map(Number) : [];
  const isById = props.value !== '' && isIdList(props.value);
  const toggle = (id: number) => {
    const next = selectedIds.includes(id)
      ? selectedIds.filter((other) => other !== id)
      : [...selectedIds, id];
    if (next.length > 0) props.onChange(next.sort((a, b) => a - b).join(','));
    else if (props.emptyLabel !== undefined) props.onChange('');
  };
  return (
    <div className="flex flex-wrap items-center gap-1.5">
      <Select
        id={props.id}
        value={isById ? 'named' : props.value}
        onChange={({ target }) =>
          props.onChange(target.value === 'named' ? String(members[0] ?? 1) : target.value)
        }
      >
        {props.emptyLabel !== undefined && <option value="">{props.emptyLabel}</option>}
        {Object.entries(roles).map(([role, label]) => (
          <option key={role} value={role}>
            {t(label)}
          </option>
        ))}
        {props.value !== '' && !isById && roles[props.value] === undefined && (
          <option value={props.value}>{props.value}</option>
        )}
        <option value="named">{t('faults.target.named')}</option>
      </Select>
      {isById &&
        members.map((id) => (
          <button
            key={id}
            type="button"
            aria-pressed={selectedIds.includes(id)}
            aria-label={t('common.member', { id })}
            onClick={() => toggle(id)}
            className={classNames(
              'flex size-7 items-center justify-center rounded-md border text-sm font-semibold',
              selectedIds.includes(id)
                ? 'border-accent bg-accent text-on-accent'
                : 'border-line bg-surface text-ink-2 hover:border-line-strong',
            )}
          >
            {id}
          </button>
        ))}
    </div>
  );
}
