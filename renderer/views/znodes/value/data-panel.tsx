/** Data tab for a znode without a draft: decompresses the value and shows the viewer. */
import type { ZnodeValue } from '../../../../cluster/api/znode.ts';
import { useTranslate } from '../../../i18n/language-context.tsx';
import { Message } from '../../../ui/message.tsx';
import { useDecodedValue } from './use-decoded-value.ts';
import { ValueViewer } from './value-viewer.tsx';

export function DataPanel({ value }: { readonly value: ZnodeValue }) {
  const t = useTranslate();
  const opened = useDecodedValue(value);
  if (opened === null) return <Message kind="waiting" title={t('value.decompressing')} />;
  return <ValueViewer key={value.path} opened={opened} />;
}
