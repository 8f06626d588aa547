/** Palette items for the help and for each term of the glossary. */
import { BookA, CircleHelp } from 'lucide-react';
import { useGlossary, useTranslate } from '#renderer/i18n/language-context.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import type { PaletteItem } from './palette-item.ts';

export function useHelpItems(): readonly PaletteItem[] {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const open = (help: string) => () => dispatch({ kind: 'frame.changed', change: { help } });
  const group = 'palette.group.help';
  return [
    {
      id: 'help',
      keywords: 'manual documentation docs glossary 帮助 手册 文档 说明 术语表 词汇表',
      group,
      icon: CircleHelp,
      label: t('help.title'),
      run: open(''),
    },
    ...Object.entries(useGlossary()).map(
      ([key, { name, meaning }]): PaletteItem => ({
        id: `term ${key}`,
        group,
        icon: BookA,
        label: name,
        detail: meaning,
        run: open(name),
      }),
    ),
  ];
}
