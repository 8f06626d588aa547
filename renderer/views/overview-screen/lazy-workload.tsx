/** The workload's panel. It is loaded lazily, so that the chart library does not delay the ring. */
import { lazy, Suspense } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Message } from '#renderer/ui/message.tsx';

const Workload = lazy(async () => ({ default: (await import('./workload-panel.tsx')).Workload }));

export function LazyWorkload() {
  const t = useTranslate();
  return (
    <Suspense fallback={<Message kind="waiting" title={t('app.opening')} />}>
      <Workload />
    </Suspense>
  );
}
