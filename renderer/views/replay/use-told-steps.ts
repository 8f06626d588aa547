/** Formats the recorded steps and merges in the events of the drill report, if any. */
import { useMemo } from 'react';
import { useTranslate } from '../../i18n/language-context.tsx';
import { useLocalText } from '../use-local-text.ts';
import { stepSentence } from './step-words.ts';
import type { ToldStep } from './steps-panel.tsx';
import type { Replay } from './use-replay.ts';

export function useToldSteps({ steps, outline }: Pick<Replay, 'steps' | 'outline'>): readonly ToldStep[] {
  const t = useTranslate();
  const say = useLocalText();
  return useMemo(() => {
    const seen = steps.map((step) => ({ key: step.key, atMs: step.atMs, text: stepSentence(t, step) }));
    // Ensemble events are already among the recorded steps.
    const told = (outline?.story ?? []).flatMap(({ atMs, kind, text }, at) =>
      kind === 'ensemble' ? [] : [{ key: `story ${at}`, atMs, text: say(text) }],
    );
    return [...seen, ...told].sort((one, other) => one.atMs - other.atMs);
  }, [steps, outline, t, say]);
}
