/** Compares one znode's value and ACL across two trees. Binary values show only their sizes. */

import { useMemo } from 'react';
import type { PastZnode } from '#api/history/znode-versions.ts';
import type { TreeSource } from '#api/recovery/backups.ts';
import { escapeControls } from '#base/command-text.ts';
import { decodeBytes, strictUtf8 } from '#renderer/format/bytes.ts';
import { lineDiff } from '#renderer/format/line-diff.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { DiffView } from '#renderer/ui/diff-view.tsx';
import { useQuery } from '../../shared/commands/use-query.ts';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';

export function ZnodeDifference(props: {
  readonly path: string;
  readonly from: TreeSource;
  readonly to: TreeSource;
}) {
  const t = useTranslate();
  const { path, from, to } = props;
  const { query } = useQuery('moment.get', { path, from, to });
  const znode = query.last?.value ?? null;
  return (
    <section aria-label={path} className="flex min-w-0 flex-col gap-1.5">
      <h3 className="font-mono text-xs break-all">{escapeControls(path)}</h3>
      {query.kind === 'failed' && <FailureText failure={query.failure} />}
      {query.kind === 'waiting' && znode === null && (
        <p className="text-ink-3">{t('backups.readingZnode')}</p>
      )}
      {znode !== null && <ValueDiff before={znode.from} after={znode.to} />}
    </section>
  );
}

function ValueDiff({
  before,
  after,
}: {
  readonly before: PastZnode | null;
  readonly after: PastZnode | null;
}) {
  const t = useTranslate();
  const { bytes } = useFormats();
  const [beforeText, afterText] = useMemo(() => [textOf(before), textOf(after)], [before, after]);
  const lines = useMemo(
    () =>
      beforeText === null || afterText === null ? null : lineDiff({ before: beforeText, after: afterText }),
    [beforeText, afterText],
  );
  const acls = [before, after].map((znode) => aclText(znode));
  const sameAcl = before === null || after === null || acls[0] === acls[1];
  return (
    <>
      {lines === null ? (
        <p className="text-ink-2">
          {t('backups.noText', {
            before: bytes(before?.dataLength ?? 0),
            after: bytes(after?.dataLength ?? 0),
          })}
        </p>
      ) : lines.some(({ kind }) => kind !== 'same') ? (
        <div className="flex max-h-56 flex-col">
          <DiffView label={t('backups.valueDiff')} lines={lines} />
        </div>
      ) : (
        <p className="text-ink-2">{t(beforeText === '' ? 'backups.emptyValue' : 'backups.sameValue')}</p>
      )}
      {!sameAcl && (
        <p className="font-mono text-2xs break-words">
          {t('backups.acl')} {acls[0]} → {acls[1]}
        </p>
      )}
    </>
  );
}

/** Returns null for binary or oversized data, and an empty string for a missing znode. */
function textOf(znode: PastZnode | null): string | null {
  if (znode === null) return '';
  if (znode.data === null) return null;
  const text = strictUtf8(decodeBytes(znode.data));
  // biome-ignore lint/suspicious/noControlCharactersInRegex: control characters identify binary data.
  return text === null || /[\u0000-\u0008\u000e-\u001f]/.test(text) ? null : text;
}

function aclText(znode: PastZnode | null): string {
  return (znode?.acl ?? []).map(({ scheme, id, permissions }) => `${scheme}:${id}:${permissions}`).join(' ');
}
