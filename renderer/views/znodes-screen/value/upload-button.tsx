/** Button that loads a file as the new value. */
import { Upload } from 'lucide-react';
import { useRef } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { IconButton } from '#renderer/ui/button.tsx';

export function UploadButton(props: { readonly onBytes: (bytes: Uint8Array<ArrayBuffer>) => void }) {
  const t = useTranslate();
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <IconButton changes label={t('value.upload')} onClick={() => input.current?.click()}>
        <Upload size="0.875rem" aria-hidden />
      </IconButton>
      <input
        ref={input}
        type="file"
        hidden
        aria-label={t('value.upload')}
        onChange={({ target }) => {
          const file = target.files?.[0];
          // Reset the input so that selecting the same file again fires a change event.
          target.value = '';
          if (file !== undefined)
            void file.arrayBuffer().then((bytes) => props.onBytes(new Uint8Array(bytes)));
        }}
      />
    </>
  );
}
