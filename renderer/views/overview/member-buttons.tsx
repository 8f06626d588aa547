/**
 * Buttons over the members in the diagram. Arrow keys move focus and Enter opens the member's menu. In
 * replay, they are replaced by labelled images.
 */
import { type KeyboardEvent, useId, useRef, useState } from 'react';
import type { EnsembleView, MemberView } from '../../../cluster/api/ensemble.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { conditionLabels, conditionOf } from '../member-state.ts';
import { useIsPast } from '../past-context.tsx';
import { useFormats } from '../use-formats.ts';
import { lagsOf } from './lag.ts';
import { MemberMenu } from './member-menu.tsx';
import { troublesOf } from './member-trouble.ts';
import type { Places } from './ring-geometry.ts';

const steps: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

export function MemberButtons(props: {
  readonly ensemble: EnsembleView;
  readonly places: Places;
  readonly judgedAt: number | null;
}) {
  const t = useTranslate();
  const ring = useRef<HTMLDivElement>(null);
  const ids = useId();
  const isPast = useIsPast();
  const { members, leader } = props.ensemble;
  const { radius } = props.places.stage;
  const [chosen, setChosen] = useState<number | null>(null);
  const reached = members.find(({ id }) => id === (chosen ?? leader))?.id ?? members[0]?.id;

  /** Runs in the capture phase, before an arrow key can open the menu. Ignores events from menu portals. */
  function pressed(event: KeyboardEvent): void {
    const buttons = [...(ring.current?.querySelectorAll('button') ?? [])];
    const at = buttons.indexOf(event.target as HTMLButtonElement);
    const step = steps[event.key];
    const next = event.key === 'Home' ? 0 : event.key === 'End' ? buttons.length - 1 : null;
    if (at === -1 || (step === undefined && next === null)) return;
    event.preventDefault();
    event.stopPropagation();
    buttons[next ?? (at + (step ?? 0) + buttons.length) % buttons.length]?.focus();
  }

  return (
    <div ref={ring} onKeyDownCapture={pressed}>
      {members.map((member) => {
        const { id } = member;
        const { x, y } = props.places.at(id);
        const condition = conditionOf(member, props.judgedAt);
        const place = { left: x - radius, top: y - radius, width: 2 * radius, height: 2 * radius };
        const words = {
          'aria-label': `${t('common.member', { id })}${t('common.colon')}${t(conditionLabels[condition])}`,
          'aria-describedby': `${ids}-${id}`,
        };
        return (
          <span key={id}>
            {isPast ? (
              <span role="img" {...words} className="absolute" style={place} />
            ) : (
              <MemberMenu
                member={member}
                trigger={
                  <button
                    type="button"
                    {...words}
                    tabIndex={id === reached ? 0 : -1}
                    onFocus={() => setChosen(id)}
                    className="absolute rounded-full outline-offset-4 hover:bg-[rgb(127_127_127/12%)]"
                    style={place}
                  />
                }
              />
            )}
            <MemberText id={`${ids}-${id}`} member={member} ensemble={props.ensemble} />
          </span>
        );
      })}
    </div>
  );
}

/** Description for screen readers. */
function MemberText(props: {
  readonly id: string;
  readonly member: MemberView;
  readonly ensemble: EnsembleView;
}) {
  const t = useTranslate();
  const { count } = useFormats();
  const { member, ensemble } = props;
  const { report } = member;
  const lag = lagsOf(ensemble).get(member.id) ?? 0;
  const words = [
    ...(report === null
      ? []
      : [
          t('overview.termOf', { term: report.term }),
          t('overview.commitOf', { index: count(report.commit) }),
          t('overview.behind', { count: lag }),
        ]),
    ...troublesOf(ensemble, member.id).map(({ label }) => t(label)),
  ];
  return (
    <span id={props.id} hidden>
      {words.join(', ')}
    </span>
  );
}
