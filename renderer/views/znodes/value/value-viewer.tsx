/** Read-only view of a znode value as highlighted text or hex. */
import { useMemo, useState } from 'react';
import { prettyJson } from '../../../format/json-text.ts';
import { foreignFormat } from '../../../format/packing.ts';
import { type Content, contentOf, textContent } from '../../../format/value-content.ts';
import { useTranslate } from '../../../i18n/language-context.tsx';
import type { ValueView } from '../../../store/draft.ts';
import type { OpenedValue } from '../../../store/opened-value.ts';
import { usualView } from '../../../store/znode-edit.ts';
import { CodeEditor, type EditorPlace } from '../../../ui/code-editor.tsx';
import { HexEditor } from '../../../ui/hex-editor.tsx';
import { Switch } from '../../../ui/switch.tsx';
import { useOperations } from '../../operations-context.tsx';
import { ContentFacts } from './content-facts.tsx';
import { useHexWords } from './hex-words.ts';
import { TakeMenu } from './take-menu.tsx';
import { TextNotes, useSyntaxProblem } from './text-notes.tsx';
import { UploadButton } from './upload-button.tsx';
import { useEditorPhrases } from './use-editor-phrases.ts';
import { ViewPicker } from './view-picker.tsx';

export function ValueViewer({ opened }: { readonly opened: OpenedValue }) {
  const t = useTranslate();
  const { tell } = useOperations();
  const { bytes, packing, value } = opened;
  const text = useMemo(() => textContent(bytes), [bytes]);
  const usual = useMemo(() => usualView(contentOf(bytes)), [bytes]);
  const [chosen, choose] = useState<ValueView | null>(null);
  const view = text === null ? 'hex' : (chosen ?? usual);
  const content: Content = view === 'hex' || text === null ? { kind: 'bytes', bytes } : text;
  const foreign = foreignFormat(bytes);
  const words = useHexWords();
  return (
    <div className="flex min-h-0 grow flex-col gap-2 p-3">
      <div className="flex shrink-0 flex-wrap items-center gap-2">
        <ViewPicker view={view} isText={text !== null} onChoose={choose} />
        <span className="ml-auto flex items-center gap-0.5">
          <TakeMenu opened={opened} content={text ?? content} />
          <UploadButton
            onBytes={(uploaded) => tell({ kind: 'edit.begun', base: opened, content: contentOf(uploaded) })}
          />
        </span>
      </div>
      {bytes.length === 0 && <p className="text-ink-3">{t('znode.dataEmpty')}</p>}
      {text === null && (
        <p className="text-xs text-ink-3">
          {foreign === null ? t('value.notText') : t('value.binaryFormat', { format: foreign })}
        </p>
      )}
      {bytes.length > 0 && content.kind === 'bytes' && (
        <HexEditor label={t('znode.view.hex')} bytes={bytes} words={words} />
      )}
      {bytes.length > 0 && content.kind === 'text' && view !== 'hex' && (
        <TextViewer key={value.path} text={content.text} view={view} />
      )}
      <ContentFacts
        content={content}
        sizeBytes={bytes.length}
        packing={packing}
        packedBytes={value.data.length}
        editing={content.kind === 'text' ? t('value.editableText') : t('value.editableBytes')}
      />
    </div>
  );
}

/** JSON with a longer line is formatted by default. */
const readableLine = 160;

function TextViewer({ text, view }: { readonly text: string; readonly view: Exclude<ValueView, 'hex'> }) {
  const t = useTranslate();
  const phrases = useEditorPhrases();
  const [place, setPlace] = useState<EditorPlace | null>(null);
  const problem = useSyntaxProblem(text, view);
  const isLong = useMemo(() => text.split('\n').some((line) => line.length > readableLine), [text]);
  const [wantsLayout, setWantsLayout] = useState<boolean | null>(null);
  const canLayOut = view === 'json' && problem === null;
  const isLaidOut = canLayOut && (wantsLayout ?? (isLong || !text.trimEnd().includes('\n')));
  const shown = useMemo(() => (isLaidOut ? (prettyJson(text) ?? text) : text), [isLaidOut, text]);
  return (
    <>
      {canLayOut && (
        <div className="flex shrink-0 items-center gap-2 text-xs text-ink-3">
          <Switch label={t('value.format')} on={isLaidOut} onChange={setWantsLayout} />
          {isLaidOut && shown !== text && t('value.formatted')}
        </div>
      )}
      <TextNotes text={text} language={view} problem={problem} onGo={setPlace} />
      <CodeEditor
        label={t('value.data')}
        value={shown}
        language={view}
        problemLine={problem?.line ?? null}
        place={place}
        phrases={phrases}
      />
    </>
  );
}
