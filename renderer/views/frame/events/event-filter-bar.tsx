/** Filters the events by level, member and text. */
import { Search } from 'lucide-react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { Level } from '#renderer/store/event-filter.ts';
import { selectMembers } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Select, TextInput } from '#renderer/ui/field.tsx';
import { Segmented } from '#renderer/ui/segmented.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';

export function EventFilterBar(props: { readonly shown: number; readonly total: number }) {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const filter = useSelect((state) => state.eventList.filter);
  const members = useSelect(selectMembers);
  const serverCount = useSelect((state) => state.remote?.servers.length ?? 0);
  const ids = [
    ...members.map(({ id }) => id),
    ...Array.from({ length: serverCount }, (_, index) => index + 1),
  ];
  const change = (to: Partial<typeof filter>) =>
    dispatch({ kind: 'timeline.filtered', filter: { ...filter, ...to } });
  return (
    <div className="flex min-w-0 grow flex-wrap items-center gap-2 py-1">
      <Segmented<Level>
        label={t('timeline.level')}
        value={filter.level}
        choices={[
          { value: 'info', label: t('timeline.level.info') },
          { value: 'warn', label: t('timeline.level.warn') },
          { value: 'error', label: t('timeline.level.error') },
        ]}
        onChoose={(level) => change({ level })}
      />
      <Select
        aria-label={t('timeline.member')}
        value={filter.member ?? ''}
        onChange={({ target }) => change({ member: target.value === '' ? null : Number(target.value) })}
      >
        <option value="">{t('timeline.allMembers')}</option>
        {ids.map((id) => (
          <option key={id} value={id}>
            {t('common.member', { id })}
          </option>
        ))}
      </Select>
      <div className="relative min-w-24 max-w-64 grow basis-24">
        <Search size="0.875rem" className="absolute top-1/2 left-2 -translate-y-1/2 text-ink-3" aria-hidden />
        <TextInput
          type="search"
          aria-label={t('timeline.search')}
          placeholder={t('timeline.search')}
          value={filter.text}
          onChange={({ target }) => change({ text: target.value })}
          className="w-full pl-7"
        />
      </div>
      <span className="ml-auto text-xs whitespace-nowrap text-ink-3">
        {t('timeline.count', { shown: props.shown, total: props.total })}
      </span>
    </div>
  );
}
