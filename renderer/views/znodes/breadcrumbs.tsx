/** Breadcrumbs for a znode path. The middle of a long path is elided. */
import { ancestry, baseName, parentPath } from '../../format/znode-path.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { routeHash } from '../../store/route.ts';

const firstShown = 2;
const lastShown = 4;

export function Breadcrumbs({ path }: { readonly path: string }) {
  const t = useTranslate();
  const ways = ancestry(path);
  const isLong = ways.length > firstShown + lastShown;
  const end = ways.slice(isLong ? -lastShown : firstShown);
  const gap = parentPath(end[0] ?? path);
  return (
    <nav aria-label={t('znodes.path')} title={path} className="min-w-0 truncate text-md">
      {ways.slice(0, firstShown).map((way) => (
        <Part key={way} way={way} isLast={way === path} />
      ))}
      {isLong && (
        <span>
          <span className="text-ink-3">/</span>
          <a href={routeHash({ screen: 'znodes', path: gap })} aria-label={gap} className={look}>
            …
          </a>
        </span>
      )}
      {end.map((way) => (
        <Part key={way} way={way} isLast={way === path} />
      ))}
    </nav>
  );
}

const look = 'rounded-sm text-ink-2 hover:text-ink hover:underline';

function Part({ way, isLast }: { readonly way: string; readonly isLast: boolean }) {
  return (
    <span>
      {parentPath(way) !== '/' && <span className="text-ink-3">/</span>}
      {isLast ? (
        <strong className="font-semibold" aria-current="page">
          {baseName(way)}
        </strong>
      ) : (
        <a href={routeHash({ screen: 'znodes', path: way })} className={look}>
          {baseName(way)}
        </a>
      )}
    </span>
  );
}
