/** Provides children with a read-only store of recorded state, or the live store if `past` is null. */
import { type ReactNode, useMemo } from 'react';
import { useTranslate } from '../../i18n/language-context.tsx';
import { type PastState, pastStore } from '../../store/recording/past-store.ts';
import { StoreProvider, useStore } from '../../store/store-context.tsx';
import { BlockedProvider, useBlocked } from '../../ui/blocked.tsx';
import { PastProvider } from '../past-context.tsx';

export function ReplayStateProvider(props: {
  readonly past: PastState | null;
  readonly children: ReactNode;
}) {
  const t = useTranslate();
  const live = useStore();
  const blockedReason = useBlocked();
  const { past } = props;
  const store = useMemo(() => (past === null ? live : pastStore(live, past)), [live, past]);
  return (
    <StoreProvider store={store}>
      <PastProvider isPast={past !== null}>
        <BlockedProvider why={past === null ? blockedReason : t('replay.blocked')}>
          {props.children}
        </BlockedProvider>
      </PastProvider>
    </StoreProvider>
  );
}
