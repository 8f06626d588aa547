/** Renders children at the replay position, dimming the previous state while the next one loads. */
import type { ReactNode } from 'react';
import { useMemo } from 'react';
import { LanguageProvider, useLanguage, useTranslate } from '#renderer/i18n/language-context.tsx';
import { createReplayStore } from '#renderer/store/recording/replay-store.ts';
import { selectEngine } from '#renderer/store/selectors.ts';
import { StoreProvider, useStore } from '#renderer/store/store-context.tsx';
import { BlockedProvider, useBlocked } from '#renderer/ui/blocked.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { ReplayModeProvider } from '../context/replay-context.tsx';
import { isReplayUnavailable, ReplayUnavailable } from './replay-unavailable.tsx';
import type { Replay } from './use-replay.ts';

export function ReplayView(props: {
  readonly replay: Replay;
  /** Whether the recording is of the running ensemble, whose live state can be shown during the first load. */
  readonly hasLiveState: boolean;
  readonly children: ReactNode;
}) {
  const t = useTranslate();
  const { replay } = props;
  if (isReplayUnavailable(replay))
    return (
      <div className="flex grow flex-col justify-center">
        <ReplayUnavailable replay={replay} />
      </div>
    );
  const isLoading = replay.atMs !== null && replay.shown === null;
  if (isLoading && !props.hasLiveState && replay.last === null)
    return <Message kind="waiting" title={t('replay.loading')} />;
  return (
    <div className="relative flex grow flex-col" aria-busy={isLoading}>
      {isLoading && (
        <div className="absolute inset-x-0 top-24 z-10 animate-[appear_120ms_ease-out_250ms_both]">
          <Message kind="waiting" title={t('replay.loading')} />
        </div>
      )}
      <div inert={isLoading} className={isLoading ? 'flex grow flex-col opacity-40' : 'flex grow flex-col'}>
        <ReplayState replay={replay}>{props.children}</ReplayState>
      </div>
    </div>
  );
}

/** Provides children with a read-only store of recorded state, or with the live store outside a replay. */
export function ReplayState(props: { readonly replay: Replay; readonly children: ReactNode }) {
  const t = useTranslate();
  const live = useStore();
  const blockedReason = useBlocked();
  const { atMs, shown, last } = props.replay;
  const past = atMs === null ? null : (shown ?? last);
  const store = useMemo(() => (past === null ? live : createReplayStore(live, past)), [live, past]);
  // A drill may have been recorded on another engine than that of this console.
  const engine = selectEngine(store.getState());
  const language = useLanguage();
  return (
    <StoreProvider store={store}>
      <ReplayModeProvider isPast={past !== null}>
        <BlockedProvider reason={past === null ? blockedReason : t('replay.blocked')}>
          <LanguageProvider language={language} engine={engine}>
            {props.children}
          </LanguageProvider>
        </BlockedProvider>
      </ReplayModeProvider>
    </StoreProvider>
  );
}
