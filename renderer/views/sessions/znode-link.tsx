/** Link to a znode. */
import { routeHash } from '../../store/route.ts';

export function ZnodeLink({ path }: { readonly path: string }) {
  return (
    <a
      href={routeHash({ screen: 'znodes', path })}
      className="font-mono text-xs break-all underline underline-offset-2"
    >
      {path}
    </a>
  );
}
