/** Text or hex editor for a draft value. */
import { useState } from 'react';
import { clientFrameBytesMax } from '#base/limits.ts';
import { minifyJson, prettyJson } from '#renderer/format/json-text.ts';
import {
  contentBytes,
  detectContent,
  editableText,
  unencodableIn,
  withText,
} from '#renderer/format/value-content.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { Draft, ValueView } from '#renderer/store/draft.ts';
import { isChanged } from '#renderer/store/znode-edit.ts';
import { Button } from '#renderer/ui/button.tsx';
import { CodeEditor, type EditorPosition } from '#renderer/ui/code-editor.tsx';
import { HexEditor } from '#renderer/ui/hex-editor.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import { usePane } from '../panes/pane-context.tsx';
import { ContentSummary } from '../value/content-summary.tsx';
import { TextDiagnostics, useSyntaxProblem } from '../value/text-diagnostics.tsx';
import { UploadButton } from '../value/upload-button.tsx';
import { useEditorPhrases } from '../value/use-editor-phrases.ts';
import { useHexLabels } from '../value/use-hex-labels.ts';
import { ViewPicker } from '../value/view-picker.tsx';

export function DraftEditor({ draft }: { readonly draft: Draft }) {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const formats = useFormats();
  const hexLabels = useHexLabels();
  const { isActive } = usePane();
  const { base, content, view } = draft;
  const { path } = base.value;
  const bytes = contentBytes(content);
  const isTooLarge = base.compression === null && bytes.length > clientFrameBytesMax;
  const changed = isChanged(draft);
  const character = unencodableIn(content);
  return (
    <>
      <div className="flex shrink-0 flex-wrap items-center gap-2">
        <ViewPicker
          view={view}
          isText={content.kind === 'text' || editableText(content.bytes, base.encoding) !== null}
          onChoose={(next) => dispatch({ kind: 'edit.viewed', path, view: next })}
        />
        {view === 'json' && content.kind === 'text' && <JsonTools draft={draft} text={content.text} />}
        <span className="ml-auto">
          <UploadButton
            onBytes={(uploaded) => dispatch({ kind: 'edit.typed', path, content: detectContent(uploaded) })}
          />
        </span>
      </div>
      {content.kind === 'bytes' || view === 'hex' ? (
        <HexEditor
          autoFocus={isActive}
          label={t('edit.hex')}
          bytes={bytes}
          labels={hexLabels}
          onChange={(next) => dispatch({ kind: 'edit.typed', path, content: { kind: 'bytes', bytes: next } })}
        />
      ) : (
        <TextEditor draft={draft} text={content.text} view={view} />
      )}
      <div className="flex shrink-0 flex-wrap items-center gap-2">
        <ContentSummary
          content={content}
          sizeBytes={bytes.length}
          compression={base.compression}
          compressedBytes={null}
        />
        {isTooLarge && (
          <span role="alert" className="text-xs text-bad">
            {t('edit.tooLarge', { max: formats.bytes(clientFrameBytesMax) })}
          </span>
        )}
        {character !== null && (
          <span role="alert" className="text-xs text-bad">
            {t('edit.unencodable', { character })}
          </span>
        )}
        <span className="ml-auto flex items-center gap-2">
          {!changed && <span className="text-xs text-ink-3">{t('edit.noChanges')}</span>}
          <Button onClick={() => dispatch({ kind: 'edit.discarded', path })}>{t('edit.discard')}</Button>
          <Button
            tone="primary"
            disabled={!changed || isTooLarge || character !== null}
            onClick={() => dispatch({ kind: 'edit.reviewed', path })}
          >
            {t('edit.review')}
          </Button>
        </span>
      </div>
    </>
  );
}

function TextEditor(props: {
  readonly draft: Draft;
  readonly text: string;
  readonly view: Exclude<ValueView, 'hex'>;
}) {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const phrases = useEditorPhrases();
  const { isActive } = usePane();
  const [cursor, setCursor] = useState<EditorPosition | null>(null);
  const { draft, text, view } = props;
  const problem = useSyntaxProblem(text, view);
  const { path } = draft.base.value;
  return (
    <>
      <TextDiagnostics text={text} language={view} problem={problem} onJump={setCursor} />
      <CodeEditor
        autoFocus={isActive}
        label={t('edit.text')}
        value={text}
        language={view}
        onChange={(newText) =>
          dispatch({ kind: 'edit.typed', path, content: withText(draft.content, newText) })
        }
        problemLine={problem?.line ?? null}
        position={cursor}
        phrases={phrases}
      />
    </>
  );
}

/** Changes whitespace only, so large numbers keep their precision. */
function JsonTools({ draft, text }: { readonly draft: Draft; readonly text: string }) {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const { path } = draft.base.value;
  const write = (formatted: string | null) => {
    if (formatted === null) return;
    const newText = text.endsWith('\n') ? `${formatted}\n` : formatted;
    dispatch({ kind: 'edit.typed', path, content: withText(draft.content, newText) });
  };
  return (
    <>
      <Button onClick={() => write(prettyJson(text))}>{t('edit.format')}</Button>
      <Button onClick={() => write(minifyJson(text))}>{t('edit.minify')}</Button>
    </>
  );
}
