/** The events around the position of the Overview's replay. */
import { StepsPanel } from './steps-panel.tsx';
import { useFormattedSteps } from './use-formatted-steps.ts';
import type { Replay } from './use-replay.ts';

export function ReplaySteps({ replay, atMs }: { readonly replay: Replay; readonly atMs: number }) {
  return <StepsPanel steps={useFormattedSteps(replay)} atMs={atMs} onSeek={replay.seek} />;
}
