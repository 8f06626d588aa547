/** Previews a recursive ACL change, then applies it one znode at a time. */
import { type ReactNode, useEffect, useState } from 'react';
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
  const apply = () => {
    setAcls(path, differing, acl);
    props.onDone();
  };
  return (
    <AclPreview
      paths={differing}
      changed={differing.length}
      unchanged={paths.length - differing.length}
      help={t('acl.recursiveHelp')}
      onBack={props.onBack}
      onApply={apply}
    />
  );
}

export function AclPreview(props: {
  /** The first of the znodes that would change. */
  readonly paths: readonly string[];
  readonly changed: number;
  readonly unchanged: number;
  readonly help: string;
  readonly children?: ReactNode;
  readonly onBack: () => void;
  readonly onApply: () => void;
}) {
  const t = useTranslate();
  const { paths, changed, unchanged } = props;
  const rest = changed - pathsShownMax;
  return (
    <section aria-label={t('acl.preview')} className="flex flex-col gap-2">
      <p className="font-medium">{t('acl.wouldChange', { count: changed })}</p>
      <p className="text-xs text-ink-2">{t('acl.unchanged', { count: unchanged })}</p>
      <ul className="rounded-md bg-sunken px-3 py-2 font-mono text-xs break-all empty:hidden">
        {paths.slice(0, pathsShownMax).map((changedPath) => (
          <li key={changedPath}>{changedPath}</li>
        ))}
        {rest > 0 && <li className="font-sans text-ink-3">{t('delete.andMore', { count: rest })}</li>}
      </ul>
      {props.children}
      <p className="text-xs text-ink-3">{props.help}</p>
      <div className="flex flex-wrap justify-end gap-2">
        <Button onClick={props.onBack}>{t('edit.back')}</Button>
        <Button changes tone="primary" disabled={changed === 0} onClick={props.onApply}>
          {t('acl.writeAll', { count: changed })}
        </Button>
      </div>
    </section>
  );
}
