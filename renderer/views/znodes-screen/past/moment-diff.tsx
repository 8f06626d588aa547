/** The difference of a znode's value and ACL between two moments. */
import type { ReactNode } from 'react';
import { formatAclEntry } from '#api/tree/acl.ts';
import type { Content } from '#renderer/format/value-content.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { ContentDiff } from '../value/content-diff.tsx';
import { emptyContent, usePastContent } from './use-past-content.ts';

interface Side {
  /** Null is the present. */
  readonly at: string | null;
  readonly label: string;
}

export function MomentDiff(props: {
  readonly path: string;
  readonly before: Side;
  readonly after: Side;
  /** Receives the later value, or null if the znode did not exist then. */
  readonly header?: (after: Content | null) => ReactNode;
}) {
  const t = useTranslate();
  const before = usePastContent(props.path, props.before.at);
  const after = usePastContent(props.path, props.after.at);
  const header = props.header?.((after.kind === 'read' && after.znode?.content) || null);
  const failed = [before, after].find((side) => side.kind === 'failed');
  if (before.kind !== 'read' || after.kind !== 'read')
    return (
      <>
        {header}
        <div className="text-xs text-ink-2">
          <p>{t(failed === undefined ? 'history.valueReading' : 'trace.pastUnavailable')}</p>
          {failed !== undefined && <FailureText failure={failed.failure} />}
        </div>
      </>
    );
  const [oldAcl, newAcl] = [before, after].map(({ znode }) => znode?.acl.map(formatAclEntry).join(', '));
  return (
    <>
      {header}
      {(oldAcl === undefined) !== (newAcl === undefined) ? (
        <p className="text-xs">{t(oldAcl === undefined ? 'trace.created' : 'trace.deleted')}</p>
      ) : (
        oldAcl !== newAcl && (
          <p className="font-mono text-xs break-all">{`${t('znode.acl')} ${oldAcl} → ${newAcl}`}</p>
        )
      )}
      <ContentDiff
        label={t('history.diff')}
        before={{ label: props.before.label, content: before.znode?.content ?? emptyContent }}
        after={{ label: props.after.label, content: after.znode?.content ?? emptyContent }}
      />
    </>
  );
}
