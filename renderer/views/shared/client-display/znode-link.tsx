/** Link to a znode. Servers report absolute paths, so a path outside the connection's chroot is not a link. */

import { escapeControls } from '#base/command-text.ts';
import { routeHash } from '#renderer/store/route.ts';
import { selectChroot } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';

export function ZnodeLink({ path }: { readonly path: string }) {
  const chroot = useSelect(selectChroot);
  if (!`${path}/`.startsWith(`${chroot}/`))
    return <span className="font-mono text-xs break-all">{escapeControls(path)}</span>;
  return (
    <a
      href={routeHash({ screen: 'znodes', path: path.slice(chroot.length) || '/' })}
      className="font-mono text-xs break-all underline underline-offset-2"
    >
      {escapeControls(path)}
    </a>
  );
}
