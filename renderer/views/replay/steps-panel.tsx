/** Lists the events near the replay position. A click or an arrow key seeks to an event. */
import { type KeyboardEvent, useEffect, useMemo, useRef } from 'react';
import { useTranslate } from '../../i18n/language-context.tsx';
import { classNames } from '../../ui/class-names.ts';
import { Panel } from '../../ui/panel.tsx';
import { useFormats } from '../use-formats.ts';

export interface ToldStep {
  readonly key: string;
  readonly atMs: number;
  readonly text: string;
}

/** Steps listed on each side of the position. */
const aroundMax = 40;

export function StepsPanel(props: {
  readonly steps: readonly ToldStep[];
  readonly atMs: number;
  readonly onSeek: (atMs: number) => void;
}) {
  const t = useTranslate();
  const { clock } = useFormats();
  const { steps, atMs, onSeek } = props;
  const current = useMemo(() => steps.findLastIndex((step) => step.atMs <= atMs), [steps, atMs]);
  const from = Math.max(0, current - aroundMax);
  const around = steps.slice(from, current + aroundMax);
  const list = useRef<HTMLOListElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: scroll when the current step changes.
  useEffect(() => {
    const here = list.current?.querySelector<HTMLElement>('[aria-current]') ?? null;
    if (list.current === null || here === null) return;
    list.current.scrollTop = here.offsetTop - list.current.clientHeight / 2;
    if (list.current.contains(document.activeElement)) here.querySelector('button')?.focus();
  }, [steps[current]?.key]);

  function pressed(event: KeyboardEvent): void {
    const to = {
      ArrowUp: steps.findLast((step) => step.atMs < (steps[current]?.atMs ?? 0)),
      ArrowDown: steps.find((step) => step.atMs > atMs),
    }[event.key];
    if (to === undefined) return;
    event.preventDefault();
    onSeek(to.atMs);
  }

  return (
    <Panel title={t('replay.steps')} className="h-44 shrink-0">
      {around.length === 0 && <p className="px-3 text-ink-3">{t('replay.noSteps')}</p>}
      <ol ref={list} onKeyDown={pressed} className="relative min-h-0 grow overflow-y-auto px-1.5 pb-1.5">
        {around.map((step, at) => {
          const isCurrent = from + at === current;
          return (
            <li key={step.key} {...(isCurrent ? { 'aria-current': 'step' as const } : {})}>
              <button
                type="button"
                tabIndex={isCurrent || (current < 0 && at === 0) ? 0 : -1}
                onClick={() => onSeek(step.atMs)}
                className={classNames(
                  'flex min-h-6 w-full items-baseline gap-2 rounded px-1.5 py-0.5 text-left text-xs hover:bg-hover',
                  isCurrent ? 'bg-accent-soft font-semibold' : from + at > current && 'text-ink-3 italic',
                )}
              >
                <time className="shrink-0 font-mono text-2xs font-normal text-ink-3">
                  {clock(step.atMs).slice(3)}
                </time>
                <span className="min-w-0">{step.text}</span>
              </button>
            </li>
          );
        })}
      </ol>
    </Panel>
  );
}
