/** Matrix of directed links. Each cell shows a link's status and toggles a cut. */
import { type KeyboardEvent, useRef, useState } from 'react';
import type { MemberView } from '#api/ensemble/ensemble.ts';
import type { DirectedLink } from '#api/faults/fault-plans.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { useBlocked } from '#renderer/ui/blocked.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { conditionLabels, conditionOf } from '../shared/member-display/member-state.ts';
import { useFormats } from '../shared/text/use-formats.ts';
import { type Cuts, linkName } from './link-cuts.ts';

/** A link without traffic for this long is shown as a warning. */
const silentAfterMs = 2_500;

export interface MatrixProps {
  readonly members: readonly MemberView[];
  readonly leader: number | null;
  readonly cut: Cuts;
  /** Cuts being previewed. When null, a click takes effect immediately. */
  readonly planned: Cuts | null;
  readonly nowMs: number | null;
  readonly isBusy: boolean;
  readonly onToggle: (link: DirectedLink) => void;
}

const moves: Readonly<Record<string, readonly [number, number]>> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
};

export function LinkMatrix(props: MatrixProps) {
  const t = useTranslate();
  const table = useRef<HTMLTableElement>(null);
  const [focused, setFocused] = useState('');
  const { members } = props;
  const ids = members.map(({ id }) => id);
  const first = linkName({ from: ids[0] ?? 0, to: ids[1] ?? 0 });

  function handleKeyDown(event: KeyboardEvent): void {
    const move = moves[event.key];
    if (move === undefined) return;
    event.preventDefault();
    const [from = 0, to = 0] = (focused === '' ? first : focused)
      .split('>')
      .map((id) => ids.indexOf(Number(id)));
    let row = from + move[0];
    let column = to + move[1];
    // Skip the diagonal.
    if (row === column) [row, column] = [row + move[0], column + move[1]];
    const next = linkName({ from: ids[row] ?? 0, to: ids[column] ?? 0 });
    table.current?.querySelector<HTMLElement>(`[data-link="${next}"]`)?.focus();
  }

  return (
    <table ref={table} onKeyDown={handleKeyDown} className="border-separate border-spacing-1 text-center">
      <caption className="pb-1 text-left text-xs text-ink-3">{t('links.caption')}</caption>
      <thead>
        <tr>
          <td className="text-right text-2xs text-ink-3">{t('links.fromTo')}</td>
          {members.map((member) => (
            <MemberHead key={member.id} member={member} scope="col" {...props} />
          ))}
        </tr>
      </thead>
      <tbody>
        {members.map((from) => (
          <tr key={from.id}>
            <MemberHead member={from} scope="row" {...props} />
            {members.map((to) =>
              from.id === to.id ? (
                <td key={to.id} className="rounded-md bg-hatched" />
              ) : (
                <td key={to.id} className="p-0">
                  <Cell
                    {...props}
                    from={from}
                    to={to}
                    isTabStop={linkName({ from: from.id, to: to.id }) === (focused === '' ? first : focused)}
                    onFocus={setFocused}
                  />
                </td>
              ),
            )}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function MemberHead(props: {
  readonly member: MemberView;
  readonly scope: 'row' | 'col';
  readonly leader: number | null;
  readonly nowMs: number | null;
}) {
  const t = useTranslate();
  const { member, scope, leader } = props;
  return (
    <th
      scope={scope}
      className={classNames('font-semibold', scope === 'row' ? 'pr-1.5 text-right' : 'min-w-22 pb-0.5')}
    >
      {member.id}
      <span
        className={classNames(
          'block text-2xs font-normal',
          leader === member.id ? 'text-accent' : 'text-ink-3',
        )}
      >
        {t(conditionLabels[conditionOf(member, props.nowMs)])}
      </span>
    </th>
  );
}

interface CellProps extends MatrixProps {
  readonly from: MemberView;
  readonly to: MemberView;
  readonly isTabStop: boolean;
  readonly onFocus: (link: string) => void;
}

const styles = {
  up: { label: 'links.up', colors: 'border-transparent bg-ok-soft text-ok' },
  silent: { label: 'links.silent', colors: 'border-warn bg-warn-soft text-warn' },
  unknown: { label: 'links.unknown', colors: 'border-dashed border-line-strong bg-surface text-ink-3' },
  cut: { label: 'links.cut', colors: 'border-transparent bg-bad text-on-bad' },
  willCut: { label: 'links.willCut', colors: 'border-dashed border-bad bg-bad-soft text-bad' },
  willHeal: { label: 'links.willHeal', colors: 'border-dashed border-ok bg-ok-soft text-ok' },
} as const;

function Cell(props: CellProps) {
  const t = useTranslate();
  const { from, to } = props;
  // Editing a preview is allowed in read-only mode.
  const blocked = useBlocked(props.planned === null);
  const isIdle = !props.isBusy && blocked === null;
  const link = { from: from.id, to: to.id };
  const name = linkName(link);
  const { status, detail } = useLinkStatus(props, name);
  const state = t(styles[status].label);
  return (
    <button
      type="button"
      data-link={name}
      tabIndex={props.isTabStop ? 0 : -1}
      aria-pressed={(props.planned ?? props.cut).has(name)}
      aria-label={`${t('links.direction', link)}${t('common.colon')}${state}${detail === null ? '' : `, ${detail}`}`}
      aria-disabled={!isIdle}
      title={blocked ?? undefined}
      onFocus={() => props.onFocus(name)}
      onClick={() => isIdle && props.onToggle(link)}
      className={classNames(
        'flex h-11 w-full min-w-22 flex-col items-center justify-center rounded-md border px-1.5 text-xs leading-4 font-medium hover:brightness-95',
        styles[status].colors,
        !isIdle && 'opacity-60',
      )}
    >
      <span>{state}</span>
      <span className="text-2xs font-normal">{detail}</span>
    </button>
  );
}

/** Combines known and planned cuts with the traffic that the receiving member reports. */
function useLinkStatus(
  { from, to, cut, planned, nowMs }: CellProps,
  name: string,
): { readonly status: keyof typeof styles; readonly detail: string | null } {
  const t = useTranslate();
  const { duration, elapsed } = useFormats();
  const link = to.report?.links.find(({ id }) => id === from.id);
  const areReporting = [from, to].every((member) => {
    const condition = conditionOf(member, nowMs);
    return condition === 'leader' || condition === 'follower' || /andidate$/.test(condition);
  });
  const heardMsAgo = areReporting ? (link?.heardMsAgo ?? null) : null;
  const lastSeen = heardMsAgo === null ? null : t('links.lastSeen', { age: elapsed(heardMsAgo) });
  const roundTripMs = link?.roundTripMs ?? null;
  const time = roundTripMs === null ? null : duration(roundTripMs);
  const isCut = cut.has(name);
  if (planned !== null && planned.has(name) !== isCut)
    return { status: isCut ? 'willHeal' : 'willCut', detail: isCut ? lastSeen : time };
  if (isCut) return { status: 'cut', detail: lastSeen };
  if (heardMsAgo === null) return { status: 'unknown', detail: null };
  return heardMsAgo > silentAfterMs ? { status: 'silent', detail: lastSeen } : { status: 'up', detail: time };
}
