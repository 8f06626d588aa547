/** Menu for copying or downloading a value without loss. */
import { Check, Copy, Download } from 'lucide-react';
import { useState } from 'react';
import { saveFile } from '#renderer/bridge/files.ts';
import { decodeBytes, toHexText } from '#renderer/format/bytes.ts';
import type { Content } from '#renderer/format/value-content.ts';
import { baseName } from '#renderer/format/znode-path.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { DecodedValue } from '#renderer/store/decoded-value.ts';
import { IconButton } from '#renderer/ui/button.tsx';
import { Menu, MenuHeading, MenuItem, MenuSeparator } from '#renderer/ui/menu.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';

export function CopyMenu(props: { readonly opened: DecodedValue; readonly content: Content }) {
  const t = useTranslate();
  const { copyText } = useOperations();
  const [copied, setCopied] = useState(false);
  const { opened, content } = props;
  const { path, data } = opened.value;
  const name = path === '/' ? 'root' : baseName(path);
  const copy = (text: string) => {
    void copyText(text).then((done) => {
      setCopied(done);
      if (done) setTimeout(() => setCopied(false), 1_500);
    });
  };
  const icon = <Copy size="0.875rem" aria-hidden />;
  const save = <Download size="0.875rem" aria-hidden />;
  return (
    <>
      <span role="status" className="sr-only">
        {copied ? t('value.copied') : ''}
      </span>
      <Menu
        trigger={
          <IconButton label={t('value.copy')}>
            {copied ? <Check size="0.875rem" aria-hidden /> : icon}
          </IconButton>
        }
      >
        <MenuHeading>{t('value.clipboard')}</MenuHeading>
        {content.kind === 'text' && (
          <MenuItem icon={icon} label={t('value.copyText')} onSelect={() => copy(textOf(content))} />
        )}
        <MenuItem
          icon={icon}
          label={t('value.copyHex')}
          onSelect={() => copy(toHexText(opened.bytes).replaceAll('\n', ' '))}
        />
        <MenuItem icon={icon} label={t('value.copyBase64')} onSelect={() => copy(data.base64)} />
        <MenuSeparator />
        <MenuHeading>{t('value.file')}</MenuHeading>
        <MenuItem
          icon={save}
          label={opened.compression === null ? t('value.download') : t('value.downloadCompressed')}
          onSelect={() => saveFile(name, decodeBytes(data))}
        />
        {opened.compression !== null && (
          <MenuItem
            icon={save}
            label={t('value.downloadDecompressed')}
            onSelect={() => saveFile(`${name}.unpacked`, opened.bytes)}
          />
        )}
      </Menu>
    </>
  );
}

function textOf(content: Extract<Content, { readonly kind: 'text' }>): string {
  return content.lineEnd === 'crlf' ? content.text.replaceAll('\n', '\r\n') : content.text;
}
