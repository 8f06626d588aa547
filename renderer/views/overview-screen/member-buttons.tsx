/**
 * Buttons over the members in the diagram. Arrow keys move focus and Enter opens the member's menu. In
 * replay, they are replaced by labelled images.
 */

import { useId } from 'react';
import type { EnsembleView, MemberView } from '#api/ensemble/ensemble.ts';
import { memberLag } from '#api/ensemble/lag.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectIsPractice } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useIsReplay } from '../shared/context/replay-context.tsx';
import { conditionIn, conditionLabels } from '../shared/member-display/member-state.ts';
import { labelledPosition } from './lag.ts';
import { MemberMenu } from './member-menu.tsx';
import { memberProblems } from './member-problems.ts';
import { type MemberPositions, startButtonPosition } from './ring-geometry.ts';
import { StartButton } from './start-button.tsx';
import { useRovingFocus } from './use-roving-focus.ts';

export function MemberButtons(props: {
  readonly ensemble: EnsembleView;
  readonly places: MemberPositions;
  readonly evaluatedAtMs: number | null;
}) {
  const t = useTranslate();
  const ids = useId();
  const isPast = useIsReplay();
  // The console of a practice ensemble offers the start of a member as its next step.
  const hasNextStep = useSelect(selectIsPractice);

  const { members, leader } = props.ensemble;
  const { radius } = props.places.layout;
  const focus = useRovingFocus(
    members.map(({ id }) => id),
    leader ?? undefined,
  );

  return (
    <div {...focus.group}>
      {members.map((member) => {
        const { id } = member;
        const { x, y } = props.places.at(id);
        const start = startButtonPosition(props.places.layout, { x, y });
        const condition = conditionIn(props.ensemble, member, props.evaluatedAtMs);
        const position = { left: x - radius, top: y - radius, width: 2 * radius, height: 2 * radius };
        const ariaProps = {
          'aria-label': `${t('common.member', { id })}${t('common.colon')}${t(conditionLabels[condition])}`,
          'aria-describedby': `${ids}-${id}`,
        };
        return (
          <span key={id}>
            {isPast ? (
              <span role="img" {...ariaProps} className="absolute" style={position} />
            ) : (
              <MemberMenu
                member={member}
                trigger={
                  <button
                    type="button"
                    {...ariaProps}
                    {...focus.item(id)}
                    className="absolute rounded-full outline-offset-4 hover:bg-[rgb(127_127_127/12%)]"
                    style={position}
                  />
                }
              />
            )}
            {!hasNextStep && (
              <StartButton
                member={member}
                className="absolute h-6! -translate-1/2 gap-1! px-1.5! text-xs! shadow-sm"
                style={{ left: start.x, top: start.y }}
              />
            )}
            <MemberDescription id={`${ids}-${id}`} member={member} ensemble={props.ensemble} />
          </span>
        );
      })}
    </div>
  );
}

/** Description for screen readers. */
function MemberDescription(props: {
  readonly id: string;
  readonly member: MemberView;
  readonly ensemble: EnsembleView;
}) {
  const t = useTranslate();
  const { member, ensemble } = props;
  const { report } = member;
  const lag = memberLag(member.id, ensemble)?.count ?? null;
  const index = report === null ? null : labelledPosition(ensemble.engine, report);
  const parts = [
    ...(report === null ? [] : [t('overview.termOf', { term: report.term })]),
    ...(index === null ? [] : [t('overview.commitOf', { index })]),
    ...(lag === null ? [] : [t('overview.behind', { count: lag })]),
    ...memberProblems(ensemble, member.id).map(({ label }) => t(label)),
  ];
  return (
    <span id={props.id} hidden>
      {parts.join(', ')}
    </span>
  );
}
