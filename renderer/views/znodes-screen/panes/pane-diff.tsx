/** Live diff against another pane's znode, whose value can be copied into a draft. */

import { PencilLine } from 'lucide-react';
import { useState } from 'react';
import type { ZnodeValue } from '#api/tree/znode.ts';
import { escapeControls } from '#base/command-text.ts';
import { detectContent } from '#renderer/format/value-content.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { pathOf } from '#renderer/store/selection.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { baseContent } from '#renderer/store/znode-edit.ts';
import { Button } from '#renderer/ui/button.tsx';
import { Select } from '#renderer/ui/field.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { ContentDiff } from '../value/content-diff.tsx';
import { useDecodedValue } from '../value/use-decoded-value.ts';

export function PaneDiff({ value }: { readonly value: ZnodeValue }) {
  const t = useTranslate();
  const panes = useSelect((state) => state.selection.panes);
  const [selected, setSelected] = useState<string | null>(null);
  // A pinned znode is open in two panes. It is compared with itself only if no other znode is open.
  const znodes = new Map(panes.map(({ znode }) => [pathOf(znode), znode]));
  if (znodes.size > 1) znodes.delete(value.path);
  const others = [...znodes.values()];
  const other = others.find((znode) => pathOf(znode) === selected) ?? others[0];
  if (other === undefined) return null;
  const path = pathOf(other) ?? '/';
  return (
    <div className="flex min-h-0 grow flex-col gap-2 p-3">
      {others.length > 1 && (
        <Select
          aria-label={t('panes.with')}
          value={path}
          onChange={({ target }) => setSelected(target.value)}
          className="max-w-full shrink-0 self-start font-mono"
        >
          {others.map((znode) => (
            <option key={pathOf(znode)} value={pathOf(znode) ?? ''}>
              {escapeControls(pathOf(znode) ?? '')}
            </option>
          ))}
        </Select>
      )}
      {other.kind === 'present' ? (
        <ValueDiff value={value} other={other.value} />
      ) : (
        <Message
          kind={other.kind === 'loading' ? 'waiting' : 'empty'}
          title={t('panes.cannotCompare', { path })}
        />
      )}
    </div>
  );
}

function ValueDiff(props: { readonly value: ZnodeValue; readonly other: ZnodeValue }) {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const opened = useDecodedValue(props.value);
  const other = useDecodedValue(props.other);
  const { path } = props.value;
  const isEdited = useSelect((state) => state.drafts.has(path));
  if (opened === null || other === null) return <Message kind="waiting" title={t('value.decompressing')} />;
  const content = detectContent(other.bytes);
  const label = (value: ZnodeValue) =>
    `${escapeControls(value.path)} (${t('edit.version', { version: value.stat.version })})`;
  return (
    <>
      <ContentDiff
        label={t('panes.differenceOf', { path, other: props.other.path })}
        before={{ label: label(props.value), content: baseContent(opened, content) }}
        after={{ label: label(props.other), content }}
      />
      <Button
        changes
        className="self-end"
        disabled={isEdited || props.value.data.base64 === props.other.data.base64}
        title={isEdited ? t('edit.draftExists') : undefined}
        icon={<PencilLine size="0.875rem" aria-hidden />}
        onClick={() => dispatch({ kind: 'edit.started', base: opened, content })}
      >
        {t('panes.useOtherValue')}
      </Button>
    </>
  );
}
