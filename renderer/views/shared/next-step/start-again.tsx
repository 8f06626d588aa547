/** Replaces the local ensemble with a new one, after a confirmation. */
import { startAgain } from '#api/recovery/start-again.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { StepButton, useTakeStep } from './step-button.tsx';

const step = startAgain('');

export function StartAgain() {
  const taking = useTakeStep();
  const isPractice = useSelect(({ run }) => run.facts?.purpose === 'ensemble');
  return isPractice && <StepButton step={step} taking={taking} tone="quiet" />;
}
