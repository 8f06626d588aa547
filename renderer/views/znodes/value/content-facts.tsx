/** Status line for a value: size, line count, line endings and compression. */
import type { Packing } from '../../../format/packing.ts';
import type { Content } from '../../../format/value-content.ts';
import { useTranslate } from '../../../i18n/language-context.tsx';
import { useFormats } from '../../use-formats.ts';

export function ContentFacts(props: {
  readonly content: Content;
  /** Uncompressed size. */
  readonly sizeBytes: number;
  readonly packing: Packing | null;
  /** Stored size; null for a draft, which is not compressed yet. */
  readonly packedBytes: number | null;
  /** Note on how the value can be edited, shown in the read-only viewer. */
  readonly editing?: string;
}) {
  const t = useTranslate();
  const { bytes } = useFormats();
  const { content, packing, packedBytes } = props;
  const facts = [bytes(props.sizeBytes)];
  if (content.kind === 'text' && content.text !== '') {
    const lines = content.text.split('\n').length - (content.text.endsWith('\n') ? 1 : 0);
    facts.push(
      t('content.lines', { count: lines }),
      content.lineEnd === 'crlf' ? 'CRLF' : 'LF',
      content.text.endsWith('\n') ? t('content.endsWithNewline') : t('content.noTrailingNewline'),
    );
  }
  if (packing !== null)
    facts.push(
      packedBytes === null
        ? t('content.compressedOnWrite', { packing })
        : t('content.compressed', { packing, size: bytes(packedBytes) }),
    );
  if (props.editing !== undefined) facts.push(props.editing);
  return <span className="text-xs text-ink-3">{facts.join(' · ')}</span>;
}
