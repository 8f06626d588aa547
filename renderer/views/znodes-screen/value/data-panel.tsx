/** Data tab for a znode without a draft: its value, its children and the application that they belong to. */

import type { ZnodeValue } from '#api/tree/znode.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectPast } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { ApplicationSummary } from '../../shared/applications/application-summary.tsx';
import { ChildrenTable } from './child-table.tsx';
import { useDecodedValue } from './use-decoded-value.ts';
import { ValueViewer } from './value-viewer.tsx';

export function DataPanel({ value }: { readonly value: ZnodeValue }) {
  const t = useTranslate();
  const opened = useDecodedValue(value);
  const isPresent = useSelect(selectPast) === null;
  return (
    <div key={value.path} className="flex min-h-0 grow flex-col overflow-y-auto">
      {isPresent && value.stat.numChildren > 0 && (
        <ApplicationSummary path={value.path} className="border-b border-line" />
      )}
      {opened === null ? (
        <Message kind="waiting" title={t('value.decompressing')} />
      ) : (
        <ValueViewer opened={opened} />
      )}
      {value.stat.ephemeralOwner === '0' && <ChildrenTable value={value} />}
    </div>
  );
}
