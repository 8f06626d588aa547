/** Measures a subtree as soon as the dialog opens, and shows its sizes as a treemap and as tables. */

import { ArrowUp } from 'lucide-react';
import { type KeyboardEvent, useEffect, useRef, useState } from 'react';
import type { TreeUsage } from '#api/tree/tree-usage.ts';
import { usageEntriesMax } from '#base/limits.ts';
import { parentPath } from '#base/path.ts';
import type { Result } from '#base/result.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { Failure } from '#renderer/store/failure.ts';
import { selectPast } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Banner } from '#renderer/ui/banner.tsx';
import { Button, IconButton } from '#renderer/ui/button.tsx';
import { Dialog } from '#renderer/ui/dialog.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { TreeWarnings } from '../../shared/text/tree-warnings.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import { RateLimit, ReadProgress } from '../remote/read-progress.tsx';
import { ProblemList } from '../remote/unreadable-list.tsx';
import { useIsRemote } from '../remote/use-is-remote.ts';
import { useTreeRead } from '../remote/use-tree-read.ts';
import { Treemap } from './treemap.tsx';
import { UsageLists } from './usage-lists.tsx';

const query = { top: usageEntriesMax, depth: null, limitBytes: null };
const reasons = {
  noAuth: 'remoteTree.noRead',
  tooLarge: 'usage.tooLarge',
  noResponse: 'usage.noResponse',
} as const;

export function UsageDialog(props: { readonly path: string; readonly onClose: () => void }) {
  const t = useTranslate();
  const isRemote = useIsRemote();
  const { read, view } = useTreeRead('usage');
  const upTo = useSelect(selectPast)?.at ?? null;
  // A new object starts a new measurement, even of the same path.
  const [request, setRequest] = useState({ path: props.path });
  const [result, setResult] = useState<Result<TreeUsage, Failure> | null>(null);
  useEffect(() => {
    let isCurrent = true;
    void read({ kind: 'usage', ...query, ...request, from: { backup: null, upTo } }).then(
      (measured) => isCurrent && setResult(measured),
    );
    return () => {
      isCurrent = false;
    };
  }, [read, request, upTo]);
  const measure = (path: string) => {
    setResult(null);
    setRequest({ path });
  };
  return (
    <Dialog title={t('usage.title')} closeLabel={t('common.close')} open size="wide" onClose={props.onClose}>
      {result === null && (
        <div className="flex flex-col gap-2">
          <ReadProgress view={view} />
          {isRemote && <RateLimit />}
        </div>
      )}
      {result?.ok === false && (
        <div role="alert" className="text-bad">
          <FailureText failure={result.error} />
        </div>
      )}
      {result?.ok && <UsageView usage={result.value} onMeasure={measure} onClose={props.onClose} />}
    </Dialog>
  );
}

function UsageView(props: {
  readonly usage: TreeUsage;
  readonly onMeasure: (path: string) => void;
  readonly onClose: () => void;
}) {
  const t = useTranslate();
  const { navigate } = useOperations();
  const { bytes } = useFormats();
  const { usage } = props;
  const [path, setPath] = useState(usage.total.path);
  const subtree = usage.subtrees.find((entry) => entry.path === path) ?? usage.total;
  const heading = useRef<HTMLHeadingElement>(null);
  const map = useRef<HTMLDivElement>(null);
  // The element that had the focus is removed when another subtree is shown.
  // biome-ignore lint/correctness/useExhaustiveDependencies: the tiles depend on the path.
  useEffect(() => {
    (map.current?.querySelector('button') ?? heading.current)?.focus();
  }, [path]);
  const isRoot = subtree === usage.total;
  const goUp = () => (isRoot ? props.onMeasure : setPath)(parentPath(path));
  const onKeyDown = ({ key }: KeyboardEvent) => key === 'Backspace' && !isRoot && goUp();
  const open = () => {
    navigate({ screen: 'znodes', path });
    props.onClose();
  };
  const size = `${subtree.isPartial ? '≥ ' : ''}${bytes(subtree.bytes)}`;
  return (
    <section aria-label={t('usage.title')} onKeyDown={onKeyDown} className="flex flex-col gap-3">
      <Verdict usage={usage} />
      <div className="flex flex-wrap items-center gap-2">
        <IconButton label={t('znodes.up')} disabled={path === '/'} onClick={goUp}>
          <ArrowUp size="1rem" aria-hidden />
        </IconButton>
        <h3 ref={heading} tabIndex={-1} title={path} className="min-w-0 grow basis-40 truncate font-medium">
          {t('usage.tile', { path, size, count: subtree.znodes })}
        </h3>
        <Button onClick={() => props.onMeasure(path)}>
          {t(isRoot ? 'usage.again' : 'usage.measureHere')}
        </Button>
        <Button onClick={open}>{t('usage.open')}</Button>
      </div>
      <div ref={map}>
        <Treemap key={path} usage={usage} subtree={subtree} onChoose={setPath} />
        <p className="mt-1 text-xs text-ink-3">{t('usage.help')}</p>
      </div>
      <UsageLists usage={usage} subtree={subtree} onChoose={setPath} onLeave={props.onClose} />
    </section>
  );
}

/** What exceeds the limit, and what is missing from the measurement. */
function Verdict({ usage }: { readonly usage: TreeUsage }) {
  const t = useTranslate();
  const { count } = useFormats();
  const { limit, overLimit, unreadable, total } = usage;
  const problems = [
    overLimit.values > 0 && t('usage.valuesOver', { count: overLimit.values }),
    overLimit.childLists > 0 && t('usage.childListsOver', { count: overLimit.childLists }),
    overLimit.sessions > 0 && t('usage.sessionsOver', { count: overLimit.sessions }),
  ].filter((problem) => problem !== false);
  return (
    <>
      <Banner tone={problems.length > 0 ? 'bad' : 'info'}>
        {problems.length > 0 ? problems.join(' ') : t(total.isPartial ? 'usage.readFits' : 'usage.allFits')}{' '}
        {t(limit.source === 'ensemble' ? 'usage.ensembleLimit' : 'usage.defaultLimit', {
          bytes: count(limit.bytes),
        })}
      </Banner>
      <TreeWarnings warnings={usage.warnings} />
      <ProblemList
        title={t('usage.unlisted', { count: unreadable.count })}
        count={unreadable.count}
        listed={unreadable.listed.map(({ path, why }) => ({ path, reason: t(reasons[why]) }))}
      />
    </>
  );
}
