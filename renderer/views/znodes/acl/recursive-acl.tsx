/** Previews a recursive ACL change, then applies it one znode at a time. */
import { useEffect, useState } from 'react';
import type { ZnodeAcl } from '../../../../cluster/api/znode.ts';
import { type SubtreeCount, subtreeZnodesMax } from '../../../bridge/operations.ts';
import { useTranslate } from '../../../i18n/language-context.tsx';
import { Button } from '../../../ui/button.tsx';
import { Message } from '../../../ui/message.tsx';
import { FailureText } from '../../failure-text.tsx';
import { useOperations } from '../../operations-context.tsx';

const pathsShownMax = 10;

export function RecursiveAcl(props: {
  readonly path: string;
  readonly acl: readonly ZnodeAcl[];
  readonly onBack: () => void;
  readonly onDone: () => void;
}) {
  const t = useTranslate();
  const { countSubtree, differingAcls, setAcls } = useOperations();
  const [count, setCount] = useState<SubtreeCount>({ kind: 'counting', found: 0 });
  const [differing, setDiffering] = useState<readonly string[] | null>(null);
  const { path, acl } = props;
  useEffect(() => countSubtree(path, setCount), [countSubtree, path]);
  const paths = count.kind === 'counted' && count.complete ? count.paths : null;
  useEffect(() => {
    if (paths === null) return;
    let isCurrent = true;
    void differingAcls(paths, acl).then((found) => isCurrent && setDiffering(found));
    return () => {
      isCurrent = false;
    };
  }, [differingAcls, paths, acl]);

  const back = <Button onClick={props.onBack}>{t('edit.back')}</Button>;
  if (count.kind === 'failed')
    return (
      <Message kind="failed" title={t('acl.countFailed')} detail={<FailureText failure={count.failure} />}>
        {back}
      </Message>
    );
  if (count.kind === 'counted' && !count.complete)
    return (
      <Message kind="failed" title={t('acl.tooMany', { max: subtreeZnodesMax })}>
        {back}
      </Message>
    );
  if (paths === null || differing === null)
    return (
      <Message
        kind="waiting"
        title={t('acl.counting', { count: count.kind === 'counting' ? count.found : 0 })}
      />
    );
  const rest = differing.length - pathsShownMax;
  return (
    <section aria-label={t('acl.preview')} className="flex flex-col gap-2">
      <p className="font-medium">{t('acl.wouldChange', { count: differing.length })}</p>
      <p className="text-xs text-ink-2">{t('acl.unchanged', { count: paths.length - differing.length })}</p>
      <ul className="rounded-md bg-sunken px-3 py-2 font-mono text-xs break-all">
        {differing.slice(0, pathsShownMax).map((changedPath) => (
          <li key={changedPath}>{changedPath}</li>
        ))}
        {rest > 0 && <li className="font-sans text-ink-3">{t('delete.andMore', { count: rest })}</li>}
      </ul>
      <p className="text-xs text-ink-3">{t('acl.recursiveHelp')}</p>
      <div className="flex flex-wrap justify-end gap-2">
        {back}
        <Button
          changes
          tone="primary"
          disabled={differing.length === 0}
          onClick={() => {
            setAcls(path, differing, acl);
            props.onDone();
          }}
        >
          {t('acl.writeAll', { count: differing.length })}
        </Button>
      </div>
    </section>
  );
}
