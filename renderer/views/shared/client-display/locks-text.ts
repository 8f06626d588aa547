/** The places of a client in locks and elections, as one line. */
import type { ClientView } from '#api/traffic/clients.ts';
import { escapeControls } from '#base/command-text.ts';
import type { useTranslate } from '#renderer/i18n/language-context.tsx';

export function locksText(t: ReturnType<typeof useTranslate>, locks: ClientView['locks']): string {
  return locks
    .map(({ path, isHeld }) =>
      t(isHeld ? 'clients.holds' : 'clients.waitsFor', { path: escapeControls(path) }),
    )
    .join(', ');
}
