/** Lists the events near the replay position. A click or an arrow key seeks to an event. */
import { type KeyboardEvent, useEffect, useMemo, useRef } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { Panel } from '#renderer/ui/panel.tsx';
import { useFormats } from '../text/use-formats.ts';

export interface FormattedStep {
  readonly key: string;
  readonly atMs: number;
  readonly text: string;
}

/** Steps listed on each side of the position. */
const contextSteps = 40;

export function StepsPanel(props: {
  readonly steps: readonly FormattedStep[];
  readonly atMs: number;
  readonly onSeek: (atMs: number) => void;
}) {
  const t = useTranslate();
  const { clock } = useFormats();
  const { steps, atMs, onSeek } = props;
  const current = useMemo(() => steps.findLastIndex((step) => step.atMs <= atMs), [steps, atMs]);
  const from = Math.max(0, current - contextSteps);
  const visibleSteps = steps.slice(from, current + contextSteps);
  const list = useRef<HTMLOListElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: scroll when the current step changes.
  useEffect(() => {
    const currentRow = list.current?.querySelector<HTMLElement>('[aria-current]') ?? null;
    if (list.current === null || currentRow === null) return;
    list.current.scrollTop = currentRow.offsetTop - list.current.clientHeight / 2;
    if (list.current.contains(document.activeElement)) currentRow.querySelector('button')?.focus();
  }, [steps[current]?.key]);

  function handleKeyDown(event: KeyboardEvent): void {
    const target = {
      ArrowUp: steps.findLast((step) => step.atMs < (steps[current]?.atMs ?? 0)),
      ArrowDown: steps.find((step) => step.atMs > atMs),
    }[event.key];
    if (target === undefined) return;
    event.preventDefault();
    onSeek(target.atMs);
  }

  return (
    <Panel
      title={t('replay.steps')}
      className="min-h-32 grow basis-0 @max-[38rem]:h-44 @max-[38rem]:basis-auto"
    >
      {visibleSteps.length === 0 && <p className="px-3 text-ink-3">{t('replay.noSteps')}</p>}
      <ol
        ref={list}
        onKeyDown={handleKeyDown}
        className="relative min-h-0 grow overflow-y-auto px-1.5 pb-1.5"
      >
        {visibleSteps.map((step, index) => {
          const isCurrent = from + index === current;
          return (
            <li key={step.key} {...(isCurrent ? { 'aria-current': 'step' as const } : {})}>
              <button
                type="button"
                tabIndex={isCurrent || (current < 0 && index === 0) ? 0 : -1}
                onClick={() => onSeek(step.atMs)}
                className={classNames(
                  'flex min-h-6 w-full items-baseline gap-2 rounded px-1.5 py-0.5 text-left text-xs hover:bg-hover',
                  isCurrent ? 'bg-accent-soft font-semibold' : from + index > current && 'text-ink-3 italic',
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
