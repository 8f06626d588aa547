/** Status line for a value: size, line count, line endings and compression. */
import type { Compression } from '#base/magic-bytes.ts';
import { encodingNames } from '#base/text-encodings.ts';
import type { Content } from '#renderer/format/value-content.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';

export function ContentSummary(props: {
  readonly content: Content;
  /** Uncompressed size. */
  readonly sizeBytes: number;
  readonly compression: Compression | null;
  /** Stored size; null for a draft, which is not compressed yet. */
  readonly compressedBytes: number | null;
  /** Note on how the value can be edited, shown in the read-only viewer. */
  readonly editing?: string;
}) {
  const t = useTranslate();
  const { bytes } = useFormats();
  const { content, compression, compressedBytes } = props;
  const details = [bytes(props.sizeBytes)];
  if (content.kind === 'text' && content.text !== '') {
    const lines = content.text.split('\n').length - (content.text.endsWith('\n') ? 1 : 0);
    details.push(
      t('content.lines', { count: lines }),
      content.lineEnd === 'crlf' ? 'CRLF' : 'LF',
      content.text.endsWith('\n') ? t('content.endsWithNewline') : t('content.noTrailingNewline'),
    );
  }
  if (content.kind === 'text' && content.encoding !== undefined)
    details.push(encodingNames[content.encoding]);
  if (compression !== null)
    details.push(
      compressedBytes === null
        ? t('content.compressedOnWrite', { compression })
        : t('content.compressed', { compression, size: bytes(compressedBytes) }),
    );
  if (props.editing !== undefined) details.push(props.editing);
  return <span className="text-xs text-ink-3">{details.join(' · ')}</span>;
}
