/** Read-only view of a znode value as highlighted text or hex. */
import { useMemo, useState } from 'react';
import { decodeActiveNameNode, electorZnodes } from '#base/active-namenode.ts';
import { detectBinaryFormat } from '#base/magic-bytes.ts';
import { nameOf } from '#base/path.ts';
import { encodingNames } from '#base/text-encodings.ts';
import { prettyJson } from '#renderer/format/json-text.ts';
import { type Content, detectContent, textContent } from '#renderer/format/value-content.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { DecodedValue } from '#renderer/store/decoded-value.ts';
import type { ValueView } from '#renderer/store/draft.ts';
import { defaultValueView } from '#renderer/store/znode-edit.ts';
import { classNames } from '#renderer/ui/class-names.ts';
import { CodeEditor, type EditorPosition } from '#renderer/ui/code-editor.tsx';
import { HexEditor } from '#renderer/ui/hex-editor.tsx';
import { Switch } from '#renderer/ui/switch.tsx';
import { NameNodeFacts } from '../../shared/applications/application-summary.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { ContentSummary } from './content-summary.tsx';
import { CopyMenu } from './copy-menu.tsx';
import { TextDiagnostics, useSyntaxProblem } from './text-diagnostics.tsx';
import { UploadButton } from './upload-button.tsx';
import { useEditorPhrases } from './use-editor-phrases.ts';
import { useHexLabels } from './use-hex-labels.ts';
import { EncodingSelect, useEncoding } from './value-encoding.tsx';
import { ViewPicker } from './view-picker.tsx';

export function ValueViewer({ opened }: { readonly opened: DecodedValue }) {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const { bytes, compression, value } = opened;
  const { encodingOf, choose } = useEncoding();
  const encoding = encodingOf(opened);
  const text = useMemo(() => textContent(bytes, encoding), [bytes, encoding]);
  const editable = useMemo(() => detectContent(bytes, encoding), [bytes, encoding]);
  const detectedView = useMemo(() => defaultValueView(editable), [editable]);
  const [selected, setSelected] = useState<ValueView | null>(null);
  const view = text === null ? 'hex' : (selected ?? detectedView);
  const content: Content = view === 'hex' || text === null ? { kind: 'bytes', bytes } : text;
  const detectedFormat = detectBinaryFormat(bytes);
  const hexLabels = useHexLabels();
  const isEmpty = bytes.length === 0;
  const namenode = decodeActiveNameNode(value.path, bytes);
  return (
    <div className={classNames('flex flex-col gap-2', isEmpty ? 'px-3 py-1' : 'min-h-56 grow basis-0 p-3')}>
      <div className="flex shrink-0 flex-wrap items-center gap-2">
        {isEmpty ? (
          <p className="text-ink-3">{t('znode.dataEmpty')}</p>
        ) : (
          <ViewPicker view={view} isText={text !== null} onChoose={setSelected} />
        )}
        {!isEmpty && (
          <EncodingSelect
            value={encoding}
            onChange={(next) => choose({ path: value.path, encoding: next })}
          />
        )}
        <span className="ml-auto flex items-center gap-0.5">
          <CopyMenu opened={opened} content={text ?? content} />
          <UploadButton
            onBytes={(uploaded) =>
              dispatch({
                kind: 'edit.started',
                base: { ...opened, encoding },
                content: detectContent(uploaded),
              })
            }
          />
        </span>
      </div>
      {namenode !== null && (
        <NameNodeFacts namenode={namenode} isActive={nameOf(value.path) === electorZnodes.lock} />
      )}
      {text === null && (
        <p className="text-xs text-ink-3">
          {detectedFormat === null
            ? t('value.notText', { encoding: encodingNames[encoding ?? 'utf-8'] })
            : t('value.binaryFormat', { format: detectedFormat })}
        </p>
      )}
      {!isEmpty && content.kind === 'bytes' && (
        <HexEditor label={t('znode.view.hex')} bytes={bytes} labels={hexLabels} />
      )}
      {!isEmpty && content.kind === 'text' && view !== 'hex' && (
        <TextViewer key={value.path} text={content.text} view={view} />
      )}
      {value.data.length > 0 && (
        <ContentSummary
          content={content}
          sizeBytes={bytes.length}
          compression={compression}
          compressedBytes={value.data.length}
          editing={
            content.kind === 'text' && editable.kind === 'text'
              ? t('value.editableText')
              : t('value.editableBytes')
          }
        />
      )}
    </div>
  );
}

/** JSON with a longer line is formatted by default. */
const lineLengthMax = 160;

function TextViewer({ text, view }: { readonly text: string; readonly view: Exclude<ValueView, 'hex'> }) {
  const t = useTranslate();
  const phrases = useEditorPhrases();
  const [position, setPosition] = useState<EditorPosition | null>(null);
  const problem = useSyntaxProblem(text, view);
  const isLong = useMemo(() => text.split('\n').some((line) => line.length > lineLengthMax), [text]);
  const [formatOverride, setFormatOverride] = useState<boolean | null>(null);
  const canFormat = view === 'json' && problem === null;
  const isFormatted = canFormat && (formatOverride ?? (isLong || !text.trimEnd().includes('\n')));
  const displayText = useMemo(() => (isFormatted ? (prettyJson(text) ?? text) : text), [isFormatted, text]);
  return (
    <>
      {canFormat && (
        <div className="flex shrink-0 items-center gap-2 text-xs text-ink-3">
          <Switch label={t('value.format')} on={isFormatted} onChange={setFormatOverride} />
          {isFormatted && displayText !== text && t('value.formatted')}
        </div>
      )}
      <TextDiagnostics text={text} language={view} problem={problem} onJump={setPosition} />
      <CodeEditor
        label={t('value.data')}
        value={displayText}
        language={view}
        problemLine={problem?.line ?? null}
        position={position}
        phrases={phrases}
      />
    </>
  );
}
