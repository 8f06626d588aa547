/** Provides children with a read-only store of recorded state, or the live store if `past` is null. */
import { type ReactNode, useMemo } from 'react';
import { useTranslate } from '../../i18n/language-context.tsx';
import { createReplayStore, type RecordedState } from '../../store/recording/replay-store.ts';
import { StoreProvider, useStore } from '../../store/store-context.tsx';
import { BlockedProvider, useBlocked } from '../../ui/blocked.tsx';
import { ReplayModeProvider } from '../replay-context.tsx';

export function ReplayStateProvider(props: {
  readonly past: RecordedState | null;
  readonly children: ReactNode;
}) {
  const t = useTranslate();
  const live = useStore();
  const blockedReason = useBlocked();
  const { past } = props;
  const store = useMemo(() => (past === null ? live : createReplayStore(live, past)), [live, past]);
  return (
    <StoreProvider store={store}>
      <ReplayModeProvider isPast={past !== null}>
        <BlockedProvider reason={past === null ? blockedReason : t('replay.blocked')}>
          {props.children}
        </BlockedProvider>
      </ReplayModeProvider>
    </StoreProvider>
  );
}
