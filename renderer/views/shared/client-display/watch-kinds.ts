/** Labels for watch types. */
import type { WatchKind } from '#api/tree/sessions.ts';
import type { LabelKey } from '#renderer/i18n/translate.ts';

export const watchKindLabels: Readonly<Record<WatchKind, LabelKey>> = {
  data: 'sessions.watch.data',
  child: 'sessions.watch.child',
  create: 'sessions.watch.create',
  persistent: 'sessions.watch.persistent',
  recursive: 'sessions.watch.recursive',
};
