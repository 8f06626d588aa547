/** Formats the recorded steps and merges in the events of the drill report, if any. */

import { useMemo } from 'react';
import { useEngineTranslate } from '#renderer/i18n/language-context.tsx';
import { useEventSummary } from '../text/use-engine-text.ts';
import { useLocalText } from '../text/use-local-text.ts';
import { formatStep } from './format-step.ts';
import type { FormattedStep } from './steps-panel.tsx';
import type { Replay } from './use-replay.ts';

export function useFormattedSteps({
  steps,
  outline,
  last,
}: Pick<Replay, 'steps' | 'outline' | 'last'>): readonly FormattedStep[] {
  const engine = last?.ensemble.view?.engine;
  const t = useEngineTranslate(engine);
  const summarize = useEventSummary(engine);
  const localText = useLocalText();
  return useMemo(() => {
    const recorded = steps.map((step) => ({
      key: step.key,
      atMs: step.atMs,
      text: formatStep(t, step, summarize),
    }));
    // Ensemble events are already among the recorded steps.
    const reported = (outline?.story ?? []).flatMap(({ atMs, kind, text }, index) =>
      kind === 'ensemble' ? [] : [{ key: `story ${index}`, atMs, text: localText(text) }],
    );
    return [...recorded, ...reported].sort((a, b) => a.atMs - b.atMs);
  }, [steps, outline, t, summarize, localText]);
}
