/** Lists the znodes that an ACL hid from an operation. */

import type { UnreadableZnodes } from '#api/tree/tree-unreadable.ts';
import { escapeControls } from '#base/command-text.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { ScrollRegion } from '#renderer/ui/scroll-region.tsx';

const reasons = { noAuth: 'remoteTree.noRead', maskedAcl: 'remoteTree.maskedAcl' } as const;

export function UnreadableList({ unreadable }: { readonly unreadable: UnreadableZnodes | undefined }) {
  const t = useTranslate();
  if (unreadable === undefined) return null;
  return (
    <ProblemList
      title={t('remoteTree.unreadable', { count: unreadable.count })}
      count={unreadable.count}
      listed={unreadable.listed.map(({ path, why }) => ({ path, reason: t(reasons[why]) }))}
    />
  );
}

export function ProblemList(props: {
  readonly title: string;
  readonly count: number;
  readonly listed: readonly { readonly path: string; readonly reason: string }[];
}) {
  const t = useTranslate();
  const { title, count, listed } = props;
  if (count === 0) return null;
  return (
    <details open>
      <summary className="cursor-pointer text-warn">{title}</summary>
      <ScrollRegion label={title} className="mt-1 max-h-24 overflow-y-auto text-xs text-ink-2">
        <ul>
          {listed.map(({ path, reason }) => (
            <li key={`${path} ${reason}`} className="flex flex-wrap gap-x-2">
              <span className="font-mono break-all text-ink">{escapeControls(path)}</span>
              <span>{reason}</span>
            </li>
          ))}
          {count > listed.length && <li>{t('delete.andMore', { count: count - listed.length })}</li>}
        </ul>
      </ScrollRegion>
    </details>
  );
}
