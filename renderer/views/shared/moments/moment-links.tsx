/** Links that open the Znodes screen at an earlier moment. */
import { History } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { momentBefore, pastAt, pastAtTime } from '#renderer/store/past-route.ts';
import { routeHash } from '#renderer/store/route.ts';
import { selectPast } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useCan } from '../capabilities/use-can.ts';

const linkClass = 'rounded-sm text-accent underline underline-offset-2';

/** The tree just before and just after a transaction. */
export function MomentLinks({ path, zxid }: { readonly path: string | null; readonly zxid: string }) {
  const t = useTranslate();
  const run = useSelect(selectPast)?.run;
  const hashAt = (at: string) => routeHash({ screen: 'znodes', path: path ?? '/', past: pastAt(at, run) });
  return (
    <span className="inline-flex flex-wrap items-center gap-x-2 text-xs *:min-h-6 *:content-center">
      <History size="0.75rem" className="text-accent" aria-hidden />
      <a href={hashAt(momentBefore(zxid))} className={linkClass}>
        {t('past.treeBefore')}
      </a>
      <a href={hashAt(zxid)} className={linkClass}>
        {t('past.treeAfter')}
      </a>
    </span>
  );
}

/** The tree at a time, of the run on a drill's report. It is absent where there is no past. */
export function TimeLink(props: {
  readonly atMs: number;
  readonly path?: string;
  readonly children: ReactNode;
}) {
  const t = useTranslate();
  const route = useSelect((state) => state.route);
  if (!useCan('past') || route.screen === 'diagnose') return null;
  const run = route.screen === 'drills' && 'run' in route ? route.run : null;
  const past = pastAtTime(props.atMs, run);
  return (
    <a
      href={routeHash({ screen: 'znodes', path: props.path ?? '/', past })}
      title={t('past.treeAt')}
      className={linkClass}
    >
      {props.children}
    </a>
  );
}
