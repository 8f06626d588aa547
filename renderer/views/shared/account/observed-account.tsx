/** The account of a drill or a connection. It says only what the states of the members show. */
import type { ReactNode } from 'react';
import { currentLeader } from '#api/timeline/describe-timeline.ts';
import { stopsDuring } from '#api/timeline/story.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { useSelect } from '#renderer/store/store-context.tsx';
import type { FailureTimeline } from '../timeline/use-timeline.ts';
import { AccountFrame } from './account-frame.tsx';
import { type Figure, Figures } from './figures.tsx';
import { Opening, OtherLosses } from './opening.tsx';
import { Story } from './story.tsx';

export function useObservedHeadline(lanes: FailureTimeline['lanes']): string {
  const t = useTranslate();
  const localize = useLocalize();
  const observed = lanes?.observed;
  return observed === undefined ? t('outcome.unobserved') : localize((observed.opening ?? observed).headline);
}

export function ObservedAccount(props: {
  readonly fitted: Pick<FailureTimeline, 'lanes'>;
  /** What this account cannot know or must not reveal. */
  readonly note: string;
  /** The headline for a loss of data that precedes the lanes, while they show no failure. */
  readonly earlierLoss?: string | undefined;
  readonly action?: ReactNode;
  /** A control beside the headline. */
  readonly aside?: ReactNode;
  readonly children?: ReactNode;
}) {
  const t = useTranslate();
  const { lanes } = props.fitted;
  const observedHeadline = useObservedHeadline(lanes);
  const observed = lanes?.observed;
  const earlierLoss = observed === undefined ? props.earlierLoss : undefined;
  const opening = observed?.opening;
  const working = useSelect(({ ensemble, remote }) => (ensemble.view ?? remote)?.health.working);
  const total = useSelect(({ ensemble, remote }) => (ensemble.view ?? remote)?.health.total);
  const isUnknown = useSelect(({ remote }) => remote?.health.level === 'unknown');
  const period = { fromMs: observed?.fromMs ?? lanes?.fromMs ?? 0, toMs: Number.POSITIVE_INFINITY };
  const leader = lanes && currentLeader(lanes);
  const writes = lanes?.writes.at(-1)?.state ?? 'unknown';
  const others: readonly Figure[] = [
    {
      label: t('account.leaderNow'),
      value:
        writes === 'unknown' ? null : leader ? t('common.member', { id: leader.member }) : t('common.none'),
      tone: leader ? 'plain' : 'bad',
    },
    {
      label: t('account.working'),
      value:
        isUnknown || working === undefined ? null : t('account.workingOf', { working, total: total ?? 0 }),
      tone: working === total ? 'ok' : 'warn',
    },
  ];
  return (
    <AccountFrame
      headline={earlierLoss ?? observedHeadline}
      severity={earlierLoss === undefined ? opening?.severity : 'data'}
      aside={props.aside}
      footer={
        props.action && (
          <div className="shrink-0 text-xs leading-4 *:rounded-t-none *:border-x-0 *:border-b-0 *:py-1">
            {props.action}
          </div>
        )
      }
    >
      {lanes !== undefined && (
        <>
          {opening && <Opening opening={opening} atMs={period.fromMs} />}
          <Figures
            stops={stopsDuring(lanes, period)}
            hasGap={lanes.writes.some(({ state, toMs }) => state === 'unknown' && toMs > period.fromMs)}
            stoppedAtMs={opening?.stoppedAtMs ?? null}
            others={others}
          />
          {opening && <OtherLosses opening={opening} />}
          {observed !== undefined && <Story lanes={lanes} period={period} />}
        </>
      )}
      {props.children}
      <p className="text-xs leading-4 text-ink-3">{props.note}</p>
    </AccountFrame>
  );
}
