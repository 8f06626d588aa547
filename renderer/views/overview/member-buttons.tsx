/**
 * Buttons over the members in the diagram. Arrow keys move focus and Enter opens the member's menu. In
 * replay, they are replaced by labelled images.
 */

import { type KeyboardEvent, useId, useRef, useState } from 'react';
import type { EnsembleView, MemberView } from '../../../cluster/api/ensemble/ensemble.ts';
import { memberLag } from '../../../cluster/api/ensemble/lag.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { conditionLabels, conditionOf } from '../member-state.ts';
import { useIsReplay } from '../replay-context.tsx';
import { labelledPosition } from './lag.ts';
import { MemberMenu } from './member-menu.tsx';
import { memberProblems } from './member-problems.ts';
import type { MemberPositions } from './ring-geometry.ts';
import { StartButton } from './start-button.tsx';

const steps: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

/** From the top of a member to the centre of its Start button, in pixels. */
const startButtonGap = 18;

export function MemberButtons(props: {
  readonly ensemble: EnsembleView;
  readonly places: MemberPositions;
  readonly evaluatedAtMs: number | null;
}) {
  const t = useTranslate();
  const ring = useRef<HTMLDivElement>(null);
  const ids = useId();
  const isPast = useIsReplay();

  const { members, leader } = props.ensemble;
  const { radius } = props.places.layout;
  const [focused, setFocused] = useState<number | null>(null);
  const tabStop = members.find(({ id }) => id === (focused ?? leader))?.id ?? members[0]?.id;

  /** Runs in the capture phase, before an arrow key can open the menu. Ignores events from menu portals. */
  function handleKeyDown(event: KeyboardEvent): void {
    const buttons = [...(ring.current?.querySelectorAll<HTMLButtonElement>('button[aria-haspopup]') ?? [])];
    const index = buttons.indexOf(event.target as HTMLButtonElement);
    const step = steps[event.key];
    const next = event.key === 'Home' ? 0 : event.key === 'End' ? buttons.length - 1 : null;
    if (index === -1 || (step === undefined && next === null)) return;
    event.preventDefault();
    event.stopPropagation();
    buttons[next ?? (index + (step ?? 0) + buttons.length) % buttons.length]?.focus();
  }

  return (
    <div ref={ring} onKeyDownCapture={handleKeyDown}>
      {members.map((member) => {
        const { id } = member;
        const { x, y } = props.places.at(id);
        const condition = conditionOf(member, props.evaluatedAtMs);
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
                    tabIndex={id === tabStop ? 0 : -1}
                    onFocus={() => setFocused(id)}
                    className="absolute rounded-full outline-offset-4 hover:bg-[rgb(127_127_127/12%)]"
                    style={position}
                  />
                }
              />
            )}
            <StartButton
              member={member}
              className="absolute -translate-1/2 shadow-sm"
              style={{ left: x, top: y - radius - startButtonGap }}
            />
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
