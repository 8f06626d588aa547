/** The controls for choosing files or a folder, and for pasting text. */
import { Upload } from 'lucide-react';
import { useRef, useState } from 'react';
import { uploadLimits } from '#api/outage/diagnosis-upload.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { TextArea } from '#renderer/ui/field.tsx';
import { chosenItems, type EvidenceItem, pastedItem } from './evidence-files.ts';

interface InputProps {
  readonly onAdd: (items: readonly EvidenceItem[]) => void;
}

/** A text area takes seconds to lay out more than this, so longer text is diagnosed as soon as it is pasted. */
const editableLengthMax = 200_000;

export function EvidenceInput({ onAdd }: InputProps) {
  const t = useTranslate();
  const { filesMax, gibibytesMax } = uploadLimits;
  return (
    <div className="grid gap-3 @2xl:grid-cols-2">
      <div className="flex flex-col items-center justify-center gap-2 rounded-lg border border-dashed border-line-strong bg-surface px-5 py-4 text-center">
        <Upload size="1.5rem" className="text-accent" aria-hidden />
        <p className="text-md font-semibold">{t('diagnose.drop')}</p>
        <p className="text-ink-2">{t('diagnose.kinds')}</p>
        <div className="my-1 flex flex-wrap justify-center gap-2">
          <Chooser kind="files" onAdd={onAdd} />
          <Chooser kind="folder" onAdd={onAdd} />
        </div>
        <p className="text-xs text-ink-3">{t('diagnose.limits', { filesMax, gibibytesMax })}</p>
      </div>
      <PasteForm onAdd={onAdd} />
    </div>
  );
}

function Chooser({ kind, onAdd }: InputProps & { readonly kind: 'files' | 'folder' }) {
  const t = useTranslate();
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <Button onClick={() => input.current?.click()}>
        {t(kind === 'files' ? 'diagnose.chooseFiles' : 'diagnose.chooseFolder')}
      </Button>
      <input
        ref={input}
        type="file"
        hidden
        {...(kind === 'files' ? { multiple: true } : { webkitdirectory: '' })}
        onChange={({ target }) => {
          onAdd(chosenItems([...(target.files ?? [])]));
          // Otherwise, choosing the same files again is not a change.
          target.value = '';
        }}
      />
    </>
  );
}

function PasteForm({ onAdd }: InputProps) {
  const t = useTranslate();
  const [text, setText] = useState('');
  return (
    <div className="flex flex-col items-end gap-2">
      <TextArea
        aria-label={t('diagnose.paste')}
        placeholder={t('diagnose.paste')}
        wrap="off"
        className="min-h-32 w-full grow"
        value={text}
        onChange={({ target }) => setText(target.value)}
        onPaste={(event) => {
          const pasted = event.clipboardData.getData('text/plain');
          if (pasted.length <= editableLengthMax) return;
          event.preventDefault();
          onAdd([pastedItem(text === '' ? pasted : `${text}\n${pasted}`)]);
        }}
      />
      <Button disabled={text.trim() === ''} onClick={() => onAdd([pastedItem(text)])}>
        {t('diagnose.submitText')}
      </Button>
    </div>
  );
}
