// biome-ignore-all lint/a11y/useSemanticElements: virtualized rows need absolute positioning, which tables lack.
// biome-ignore-all lint/a11y/useFocusableInteractive: the grid keeps focus and uses aria-activedescendant.
/** Column headers of the log grid: each member's role, log range, and commit and applied indexes. */

import { Crown } from 'lucide-react';
import type { MemberView } from '#api/ensemble/ensemble.ts';
import { highestCommit } from '#api/ensemble/lag.ts';
import { hex } from '#base/ids.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { CopyColumn } from '#renderer/store/log-columns.ts';
import { selectLogColumns } from '#renderer/store/log-columns.ts';
import { selectIsLive, selectMembers, selectNow, selectRoute } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { lagWarningThreshold } from '../../shared/member-display/lag-figure.tsx';
import { conditionLabels, conditionOf, isCurrent } from '../../shared/member-display/member-state.ts';
import { useAge } from '../../shared/text/use-age.ts';
import { useFormats } from '../../shared/text/use-formats.ts';
import { useLogFormat } from './use-log-format.ts';

export function LogHeader(props: { readonly columns: string; readonly height: number }) {
  const t = useTranslate();
  const members = useSelect(selectLogColumns);
  return (
    <div
      role="rowgroup"
      className="sticky top-0 z-10 border-b border-line bg-surface"
      style={{ height: props.height }}
    >
      <div role="row" className="grid h-full items-stretch" style={{ gridTemplateColumns: props.columns }}>
        <div
          role="columnheader"
          className="sticky left-0 flex items-end justify-end bg-surface px-3 pb-1.5 text-xs text-ink-3"
        >
          {t('log.index')}
        </div>
        {members.map((member) =>
          'copy' in member ? (
            <CopyHeader key={member.id} column={member} />
          ) : (
            <MemberHeader key={member.id} member={member} />
          ),
        )}
      </div>
    </div>
  );
}

function CopyHeader({ column: { id, copy } }: { readonly column: CopyColumn }) {
  const t = useTranslate();
  const last = useSelect((state) => state.log.members.get(id)?.last ?? 0);
  return (
    <div
      role="columnheader"
      className="flex min-w-0 flex-col justify-center gap-0.5 border-l border-line px-2"
    >
      <span className="truncate font-semibold">{copy}</span>
      <span className="truncate text-xs text-ink-3">
        {last === 0 ? t('log.noFiles') : t('log.lastLogged', { zxid: hex(last) })}
      </span>
    </div>
  );
}

function MemberHeader({ member }: { readonly member: MemberView }) {
  const t = useTranslate();
  const { count } = useFormats();
  const { indexIsZxid } = useLogFormat();
  const ageOf = useAge();
  const nowMs = useSelect(selectNow);
  const live = useSelect(selectIsLive);
  const loaded = useSelect((state) => state.log.members.get(member.id));
  const isSelected = useSelect((state) => {
    const route = selectRoute(state);
    return route.screen === 'log' && route.member === member.id;
  });
  const newest = useSelect((state) => highestCommit(selectMembers(state)));
  // Approximate: members are sampled at different times.
  const lag = newest - (member.report?.persisted ?? newest);
  const behind = lag > lagWarningThreshold ? lag : 0;
  const condition = conditionOf(member, live ? nowMs : null);
  const current = live && isCurrent(condition);
  // Logs are read only while this screen is open, so the last report may be much newer.
  const log = current ? loaded : (member.report ?? loaded);
  return (
    <div
      role="columnheader"
      className={classNames(
        'flex min-w-0 flex-col justify-center gap-0.5 border-l border-line px-2',
        isSelected && 'bg-accent-soft',
      )}
    >
      <span className="flex items-center gap-1.5 font-semibold">
        {t('common.member', { id: member.id })}
        {condition === 'leader' && <Crown size="0.875rem" className="text-accent" aria-hidden />}
        <span className={classNames('text-xs font-normal', current ? 'text-ink-3' : 'text-warn')}>
          {t(conditionLabels[condition])}
        </span>
      </span>
      {loaded?.files !== undefined && (
        <span className="truncate text-xs text-ink-3">
          {loaded.last === 0 ? t('log.noFiles') : t('log.lastLogged', { zxid: hex(loaded.last) })}
        </span>
      )}
      {log !== undefined && !indexIsZxid && (
        <span className="truncate text-xs text-ink-3">
          {t(current ? 'log.range' : 'log.rangeAtLeast', { first: count(log.first), last: count(log.last) })}
          {' · '}
          {behind > 0 && (
            <strong className="font-medium text-warn">{t('log.behind', { count: count(behind) })} · </strong>
          )}
          {t('log.commitAt', { index: count(log.commit) })}
          {' · '}
          {current
            ? t('log.appliedAt', { index: count(log.applied) })
            : t('log.readAt', { age: ageOf(member.reportedAtMs ?? loaded?.readAtMs ?? null) })}
        </span>
      )}
    </div>
  );
}
