/** Three-step introductory tour. */
import { X } from 'lucide-react';
import { type CSSProperties, useLayoutEffect, useState } from 'react';
import { keyCaps } from '#renderer/format/keys.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectPreferences } from '#renderer/store/selectors.ts';
import { shortcutKeys } from '#renderer/store/shortcuts.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button, IconButton } from '#renderer/ui/button.tsx';
import { useOperations } from '../shared/context/operations-context.tsx';

const steps = [
  { target: 'health', title: 'tour.health.title', text: 'tour.health.text' },
  { target: 'rail', title: 'tour.rail.title', text: 'tour.rail.text' },
  { target: 'palette', title: 'tour.palette.title', text: 'tour.palette.text' },
] as const;

export function Tour() {
  const index = useSelect((state) => state.frame.tour);
  const step = index === null ? undefined : steps[index];
  return index === null || step === undefined ? null : <Step key={index} index={index} step={step} />;
}

function Step({ index, step }: { readonly index: number; readonly step: (typeof steps)[number] }) {
  const t = useTranslate();
  const { dispatch, navigate } = useOperations();
  const { shortcuts } = useSelect(selectPreferences);
  const position = useCardPosition(step.target);
  const move = (tour: number | null) => dispatch({ kind: 'frame.changed', change: { tour } });
  const isLast = index === steps.length - 1;
  const keys = keyCaps(shortcutKeys('everywhere.palette', shortcuts)).join(' ');
  return (
    <section
      aria-label={t('tour.title')}
      aria-live="polite"
      style={position}
      onKeyDown={(event) => event.key === 'Escape' && move(null)}
      className="fixed z-30 w-[min(22rem,90vw)] animate-[appear_150ms_ease-out] rounded-lg border border-accent bg-surface p-4 shadow-overlay"
    >
      <div className="flex items-start justify-between gap-3">
        <h2 className="text-md font-semibold">{t(step.title)}</h2>
        <IconButton label={t('tour.leave')} onClick={() => move(null)} className="-mt-1 -mr-1">
          <X size="1rem" aria-hidden />
        </IconButton>
      </div>
      <p className="mt-1 text-ink-2">
        {step.text === 'tour.palette.text' ? t(step.text, { keys }) : t(step.text)}
      </p>
      <div className="mt-3 flex items-center gap-2">
        <span className="mr-auto text-xs text-ink-3">
          {t('tour.step', { step: index + 1, total: steps.length })}
        </span>
        {index > 0 && <Button onClick={() => move(index - 1)}>{t('tour.back')}</Button>}
        {isLast ? (
          <Button
            tone="primary"
            onClick={() => {
              move(null);
              navigate({ screen: 'drills', drill: 'D01', run: null });
            }}
          >
            {t('tour.drill')}
          </Button>
        ) : (
          <Button tone="primary" onClick={() => move(index + 1)}>
            {t('tour.next')}
          </Button>
        )}
      </div>
    </section>
  );
}

const gap = 12;
const cardWidth = 352;

/** Highlights the target element and returns a position for the card next to it. */
function useCardPosition(target: string): CSSProperties {
  const [position, setPosition] = useState<CSSProperties>({ top: 56, left: 96 });
  useLayoutEffect(() => {
    const element = document.querySelector<HTMLElement>(`[data-tour=${target}]`);
    if (element === null) return;
    const updatePosition = () => {
      const { left, right, top, bottom, height } = element.getBoundingClientRect();
      const isTall = height > 200;
      setPosition({
        top: isTall ? top + gap : bottom + gap,
        left: Math.max(gap, Math.min(isTall ? right + gap : left, innerWidth - cardWidth - gap)),
      });
    };
    updatePosition();
    element.dataset['pointed'] = 'true';
    addEventListener('resize', updatePosition);
    return () => {
      delete element.dataset['pointed'];
      removeEventListener('resize', updatePosition);
    };
  }, [target]);
  return position;
}
