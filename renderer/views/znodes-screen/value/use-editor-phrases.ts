/** Translations of CodeMirror's built-in phrases. */
import { useMemo } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { EditorPhrases } from '#renderer/ui/editor-setup.ts';

export function useEditorPhrases(): EditorPhrases {
  const t = useTranslate();
  return useMemo(
    () => ({
      Find: t('editor.find'),
      Replace: t('editor.replaceWith'),
      next: t('editor.next'),
      previous: t('editor.previous'),
      all: t('editor.all'),
      'match case': t('editor.matchCase'),
      regexp: t('editor.regexp'),
      'by word': t('editor.byWord'),
      replace: t('editor.replace'),
      'replace all': t('editor.replaceAll'),
      close: t('common.close'),
      'Go to line': t('editor.goToLine'),
      go: t('editor.go'),
      'current match': t('editor.currentMatch'),
      'on line': t('editor.onLine'),
      'replaced match on line $': t('editor.replacedOne'),
      'replaced $ matches': t('editor.replacedMany'),
      '$ unchanged lines': t('editor.unchangedLines'),
      '$ more lines': t('editor.moreLines'),
      'Fold line': t('editor.fold'),
      'Unfold line': t('editor.unfold'),
      'Folded lines': t('editor.folded'),
      'Unfolded lines': t('editor.unfolded'),
      to: t('editor.upTo'),
      'folded code': t('editor.foldedPart'),
      unfold: t('editor.unfold'),
      'Control character': t('editor.controlCharacter'),
    }),
    [t],
  );
}
