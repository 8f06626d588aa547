/** Live ring diagram of the members, their links and the leader. */

import { useRef } from 'react';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { memberLag } from '#api/ensemble/lag.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectIsLive, selectIsPractice, selectNow, selectRoute } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { useRowHeight } from '#renderer/ui/use-row-height.ts';
import { useSize } from '#renderer/ui/use-size.ts';
import { useIsReplay } from '../shared/context/replay-context.tsx';
import { conditionIn, livenessReferenceTime } from '../shared/member-display/member-state.ts';
import { progressForLag } from './lag.ts';
import { LinkLegend } from './link-legend.tsx';
import { LinkLine, VoteArrow } from './link-lines.tsx';
import { type Link, linksOf, notableLinks, type Vote, votesOf } from './links.ts';
import { MemberButtons } from './member-buttons.tsx';
import { MemberDisc, Patterns } from './member-disc.tsx';
import { MemberLabel } from './member-label.tsx';
import { memberProblems } from './member-problems.ts';
import { RingClients } from './ring-clients.tsx';
import { computeRingLayout, type MemberPositions, ringPosition } from './ring-geometry.ts';
import { TermStatus } from './term-status.tsx';

/** How long a new leader and its votes stay highlighted. */
const justElectedMs = 6_000;

/** A larger ring shows votes only during an election, and the details of a link only if it has a problem. */
const detailedMembersMax = 3;

export function EnsembleDiagram({ ensemble }: { readonly ensemble: EnsembleView }) {
  const t = useTranslate();
  const frame = useRef<HTMLDivElement>(null);
  const { width, height } = useSize(frame);
  const rem = useRowHeight(1);
  const live = useSelect(selectIsLive);
  const isPractice = useSelect(selectIsPractice);
  const isPast = useIsReplay();
  const nowMs = useSelect(selectNow);
  const leaderChangedAtMs = useSelect((state) => state.ensemble.leaderChangedAtMs);
  const { members, leader } = ensemble;
  const layout = computeRingLayout({ width, height, rem, members: members.length });
  const points = new Map(members.map(({ id }, index) => [id, ringPosition(layout, index, members.length)]));
  const places: MemberPositions = { layout, at: (member) => points.get(member) ?? layout.centre };
  const evaluatedAtMs = live ? livenessReferenceTime(ensemble, nowMs) : null;
  const isNewLeader = leaderChangedAtMs !== null && nowMs - leaderChangedAtMs < justElectedMs;
  const isDetailed = members.length <= detailedMembersMax;
  const votes = votesOf(ensemble, { nowMs: evaluatedAtMs, isNewLeader: isNewLeader && isDetailed });
  const links = isDetailed
    ? linksOf(ensemble, evaluatedAtMs)
    : notableLinks(linksOf(ensemble, evaluatedAtMs));
  const hasClients = isPractice && !isPast;
  const leaderText = leader === null ? t('overview.leaderNone') : t('overview.leaderIs', { member: leader });
  return (
    <div className="flex size-full flex-col">
      {/* biome-ignore lint/a11y/useSemanticElements: this groups diagram nodes, and a fieldset is for form controls. */}
      <div
        ref={frame}
        role="group"
        aria-label={t('overview.diagramDescription', { count: members.length, leader: leaderText })}
        className={classNames('relative min-h-0 grow', !live && 'opacity-80')}
      >
        {width > 0 && (
          <>
            <Drawing
              ensemble={ensemble}
              places={places}
              evaluatedAtMs={evaluatedAtMs}
              links={links}
              votes={votes}
              isNewLeader={isNewLeader}
            />
            <TermStatus
              layout={layout}
              ensemble={ensemble}
              votes={votes}
              evaluatedAtMs={evaluatedAtMs}
              changedAtMs={isNewLeader ? leaderChangedAtMs : null}
            />
            {hasClients && <RingClients ensemble={ensemble} places={places} />}
            <MemberButtons ensemble={ensemble} places={places} evaluatedAtMs={evaluatedAtMs} />
          </>
        )}
      </div>
      <LinkLegend links={links} hasVotes={votes.length > 0} hasClients={hasClients} />
    </div>
  );
}

function Drawing(props: {
  readonly ensemble: EnsembleView;
  readonly places: MemberPositions;
  readonly evaluatedAtMs: number | null;
  readonly links: readonly Link[];
  readonly votes: readonly Vote[];
  readonly isNewLeader: boolean;
}) {
  const { ensemble, places, evaluatedAtMs, links, votes, isNewLeader } = props;
  const route = useSelect(selectRoute);
  const beat = Math.floor(useSelect(selectNow) / 1_000);
  const { members, leader } = ensemble;
  const { layout, at } = places;
  const hasManyCuts = links.filter(({ forward }) => forward === 'cut').length >= members.length + 1;
  const lags = new Map(ensemble.members.map(({ id }) => [id, memberLag(id, ensemble)]));
  return (
    <svg
      width={layout.width}
      height={layout.height}
      className="absolute inset-0 overflow-visible"
      aria-hidden
    >
      <Patterns />
      {/* The votes come first, so that the labels of the links cover them. */}
      {votes
        .filter(({ from, to }) => from !== to)
        .map(({ from, to }) => (
          <VoteArrow key={from} layout={layout} ends={{ from: at(from), to: at(to) }} />
        ))}
      {links.map((link) => (
        <LinkLine
          key={`${link.a}-${link.b}`}
          layout={layout}
          link={link}
          ends={{ from: at(link.a), to: at(link.b) }}
          showTime={link.problem !== null || members.length <= detailedMembersMax}
          isFaint={hasManyCuts}
          beat={beat}
        />
      ))}
      {members.map((member) => {
        const { id, membership } = member;
        const condition = conditionIn(ensemble, member, evaluatedAtMs);
        const [problem = null] = memberProblems(ensemble, id);
        const lag = lags.get(id) ?? null;
        const position = at(id);
        const own = links.filter(({ a, b }) => a === id || b === id);
        return (
          <g key={id}>
            <MemberDisc
              id={id}
              condition={condition}
              position={position}
              radius={layout.radius}
              problem={problem?.kind ?? null}
              isLearner={membership !== 'voter' && membership !== 'lost'}
              progress={progressForLag(lag?.count ?? null)}
              justElected={isNewLeader && id === leader}
              selected={route.screen === 'overview' && route.member === id}
            />
            <MemberLabel
              layout={layout}
              member={member}
              condition={condition}
              problem={problem}
              lag={lag}
              isCutOff={
                own.length > 0 && own.every(({ forward, back }) => forward === 'cut' && back === 'cut')
              }
              position={position}
            />
          </g>
        );
      })}
    </svg>
  );
}
