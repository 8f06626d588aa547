/** The layout of every Overview: the ring beside the account, and the timeline below them. */
import { type ReactNode, Suspense } from 'react';
import { selectIsLive } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';

/** Its parts share the first screen. */
export function OverviewLayout({ children }: { readonly children: ReactNode }) {
  return <div className="@container flex min-h-full flex-col gap-2 p-2">{children}</div>;
}

export function RingAndAccount({ ring, account }: { readonly ring: ReactNode; readonly account: ReactNode }) {
  const live = useSelect(selectIsLive);
  return (
    <div
      className={classNames(
        'grid grow grid-cols-[minmax(0,1fr)] gap-2',
        account !== false && '@[38rem]:grid-cols-[minmax(0,1fr)_clamp(17rem,48%,44rem)]',
        !live && 'grayscale',
      )}
    >
      {ring}
      <div className="@[38rem]:relative" hidden={account === false}>
        <div className="flex flex-col gap-2 @[38rem]:absolute @[38rem]:inset-0">
          <Suspense>{account}</Suspense>
        </div>
      </div>
    </div>
  );
}
