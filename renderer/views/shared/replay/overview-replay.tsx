/** The parts of the Overview that only a replay shows: its banner, and the events around its position. */
import { termText } from '#i18n/message.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectQuery } from '#renderer/store/queries.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useShortcut } from '../shortcuts/use-shortcut.ts';
import { useAge } from '../text/use-age.ts';
import { ReplayBanner } from './replay-banner.tsx';
import { StepsPanel } from './steps-panel.tsx';
import { useFormattedSteps } from './use-formatted-steps.ts';
import type { Replay } from './use-replay.ts';

interface Props {
  readonly replay: Replay;
  readonly atMs: number;
}

export function OverviewBanner({ replay, atMs }: Props) {
  const t = useTranslate();
  const ageOf = useAge();
  const goLive = () => replay.seek(null);
  useShortcut('overview.present', goLive);
  return (
    <ReplayBanner
      title={t('replay.title')}
      replay={replay}
      relativeTime={ageOf(atMs)}
      link={(positionMs) => ({ screen: 'overview', member: null, at: positionMs })}
      onLeave={goLive}
    >
      <ActiveFaults atMs={atMs} />
    </ReplayBanner>
  );
}

export function OverviewSteps({ replay, atMs }: Props) {
  return <StepsPanel steps={useFormattedSteps(replay)} atMs={atMs} onSeek={replay.seek} />;
}

/** Lists the faults active at `atMs`. A drill's faults are hidden. */
function ActiveFaults({ atMs }: { readonly atMs: number }) {
  const localize = useLocalize();
  const t = useTranslate();
  const records = useSelect((state) => selectQuery(state.queries, 'fault.list', {}).last?.value);
  const active = (records ?? []).filter(
    ({ injectedAtMs, healedAtMs }) => injectedAtMs <= atMs && (healedAtMs === null || healedAtMs > atMs),
  );
  if (active.length === 0) return null;
  const faults = active.map(
    ({ request, members }) => `${localize(termText(request.fault.kind))} (${members.join(', ')})`,
  );
  return t('replay.activeFaults', { faults: faults.join(', ') });
}
