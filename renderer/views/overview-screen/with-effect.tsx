/** Shows the timeline and the account below a screen that injects or repairs, as soon as something has failed. */
import { ChevronDown, ChevronUp } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectIsPractice, selectNow } from '#renderer/store/selectors.ts';
import { useSelect, useStore } from '#renderer/store/store-context.tsx';
import { IconButton } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { Panel } from '#renderer/ui/panel.tsx';
import { useObservedHeadline } from '../shared/account/observed-account.tsx';
import { EnsembleTimeline, ZoomButtons } from '../shared/timeline/ensemble-timeline.tsx';
import { useTimeline } from '../shared/timeline/use-timeline.ts';
import { useZoom } from '../shared/timeline/use-zoom.ts';
import { useShownFailure } from './experiments/use-shown-failure.ts';
import { LocalAccount } from './local-account.tsx';

/** With `needsRoom`, they are a strip with the headline until the user unfolds them. */
export function WithEffect({
  children,
  needsRoom = false,
}: {
  readonly children: ReactNode;
  readonly needsRoom?: boolean;
}) {
  // A terminal takes the same room.
  const hasAccount = useSelect(
    (state) =>
      (selectIsPractice(state) || state.run.facts?.purpose === 'drill') && state.frame.terminal === null,
  );
  return (
    <div className="@container flex h-full min-h-0 flex-col">
      <div className="relative flex min-h-0 grow flex-col overflow-y-auto [container-type:size] *:shrink-0">
        {children}
      </div>
      {hasAccount && <Effect needsRoom={needsRoom} />}
    </div>
  );
}

function Effect({ needsRoom }: { readonly needsRoom: boolean }) {
  const t = useTranslate();
  const store = useStore();
  const [openedAtMs] = useState(() => selectNow(store.getState()));
  const [choice, setFolded] = useState<boolean | null>(null);
  const isFolded = choice ?? needsRoom;
  const account = useShownFailure();
  const fitted = useTimeline(account.shown);
  const handle = useZoom(fitted, null);
  const localize = useLocalize();
  const observed = useObservedHeadline(fitted.lanes);
  const opening = account.shown?.account.summary.opening;
  // Null means that the failure lasts. One that had ended before the screen was opened is not its effect.
  const endedAtMs =
    account.shown === undefined ? fitted.lanes?.observed?.toMs : account.shown.account.endedAtMs;
  if (endedAtMs === undefined || (endedAtMs !== null && endedAtMs < openedAtMs)) return null;
  const Chevron = isFolded ? ChevronUp : ChevronDown;
  const tools = (
    <div className="-mr-1.5 flex min-w-0 grow items-center justify-end">
      {isFolded && (
        <p className="grow truncate text-ink-2">
          {opening === undefined ? observed : localize(opening.headline)}
        </p>
      )}
      {!isFolded && <ZoomButtons handle={handle} cursorMs={null} />}
      <IconButton label={t(isFolded ? 'lanes.unfold' : 'lanes.fold')} onClick={() => setFolded(!isFolded)}>
        <Chevron size="1rem" aria-hidden />
      </IconButton>
    </div>
  );
  return (
    <div
      className={classNames(
        'grid shrink-0 grid-rows-1 gap-2 border-t border-line p-2',
        isFolded ? 'grid-cols-1' : 'h-[min(19.5rem,48%)] grid-cols-[minmax(0,1fr)_clamp(15rem,40%,36rem)]',
      )}
    >
      <Panel title={t('lanes.title')} aside={tools}>
        {!isFolded && <EnsembleTimeline handle={handle} />}
      </Panel>
      {!isFolded && <LocalAccount account={account} fitted={fitted} isReadOnly />}
    </div>
  );
}
