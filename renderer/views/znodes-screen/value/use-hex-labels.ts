/** Translated labels for the hex editor. */
import { useMemo } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { HexLabels } from '#renderer/ui/hex-status.tsx';

export function useHexLabels(): HexLabels {
  const t = useTranslate();
  return useMemo(
    () => ({
      position: ({ at, byte }) => {
        const offset = `0x${at.toString(16)}`;
        if (byte === null) return t('hex.end', { offset });
        return t('hex.position', { offset, byte: byte.toString(16).padStart(2, '0'), decimal: byte });
      },
      selected: (count) => t('hex.selected', { count }),
      insert: t('hex.insert'),
      asText: t('hex.asText'),
      find: t('hex.find'),
      findNext: t('hex.findNext'),
      notFound: t('hex.notFound'),
    }),
    [t],
  );
}
