/** Header of a znode pane: path, type, and create, edit and delete buttons. */

import { FilePlus2, Pencil, Trash2 } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import type { ZnodeLifetime } from '#api/tree/tree-listing.ts';
import type { ZnodeValue } from '#api/tree/znode.ts';
import { escapeControls } from '#base/command-text.ts';
import { parentPath } from '#base/path.ts';
import { decodePercent } from '#base/percent-encoding.ts';
import { decodeZnodeValue } from '#renderer/bridge/compression.ts';
import { ancestry, baseName } from '#renderer/format/znode-path.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { routeHash } from '#renderer/store/route.ts';
import { useBlocked } from '#renderer/ui/blocked.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { DialogBoundary } from '#renderer/ui/dialog.tsx';
import { OwnerLink } from '../shared/client-display/client-link.tsx';
import { useOperations } from '../shared/context/operations-context.tsx';
import { useShortcut } from '../shared/shortcuts/use-shortcut.ts';
import { CreateDialog } from './create/create-dialog.tsx';
import { DeleteDialog } from './delete-dialog.tsx';
import { usePane } from './panes/pane-context.tsx';
import { KindTag } from './stat/kind-tag.tsx';
import { useEncoding } from './value/value-encoding.tsx';

const leadingCount = 2;
const trailingCount = 4;

const linkClass = 'rounded-sm text-ink-2 hover:text-ink hover:underline';

/** Narrow panes show icons only. */
const labelClass = '@max-sm:sr-only';

export function ZnodeHeading(props: {
  readonly value: ZnodeValue;
  readonly nature: ZnodeLifetime | null;
  readonly isEditing: boolean;
  /** Replaces the buttons that change the znode. */
  readonly actions?: ReactNode;
}) {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const [dialog, setDialog] = useState<'create' | 'delete' | null>(null);
  const { value, nature } = props;
  const { path, stat } = value;
  const isReserved = path === '/' || path === '/zookeeper' || path.startsWith('/zookeeper/');
  const isEphemeral = stat.ephemeralOwner !== '0';
  const { encodingOf } = useEncoding();
  const edit = () =>
    void decodeZnodeValue(value).then((base) =>
      dispatch({ kind: 'edit.started', base: { ...base, encoding: encodingOf(base) } }),
    );
  const { isActive, isOnlyPane } = usePane();
  const canEdit = useBlocked() === null && !props.isEditing;
  useShortcut('znodes.edit', canEdit && isActive ? edit : null);
  return (
    <header className="flex flex-wrap items-center gap-2 px-3 py-2">
      {isOnlyPane && <Breadcrumbs path={path} />}
      <KindTag stat={stat} nature={nature} />
      {isEphemeral && (
        <span className="text-xs">
          <OwnerLink id={stat.ephemeralOwner} />
        </span>
      )}
      <div className="ml-auto flex gap-2">
        {props.actions ?? (
          <>
            <Button
              changes
              icon={<FilePlus2 size="0.875rem" aria-hidden />}
              disabled={isEphemeral}
              title={t(isEphemeral ? 'error.noChildrenForEphemerals' : 'znode.create')}
              onClick={() => setDialog('create')}
            >
              <span className={labelClass}>{t('znode.create')}</span>
            </Button>
            <Button
              changes
              icon={<Pencil size="0.875rem" aria-hidden />}
              title={t('znode.edit')}
              disabled={props.isEditing}
              onClick={edit}
            >
              <span className={labelClass}>{t('znode.edit')}</span>
            </Button>
            <Button
              changes
              icon={<Trash2 size="0.875rem" aria-hidden />}
              disabled={isReserved}
              title={t(isReserved ? 'delete.reserved' : 'znode.delete')}
              onClick={() => setDialog('delete')}
            >
              <span className={labelClass}>{t('znode.delete')}</span>
            </Button>
          </>
        )}
      </div>
      <EncodedName name={baseName(path)} />
      {dialog === 'create' && (
        <DialogBoundary onClose={() => setDialog(null)}>
          <CreateDialog parent={path} name="" onClose={() => setDialog(null)} />
        </DialogBoundary>
      )}
      {dialog === 'delete' && (
        <DialogBoundary onClose={() => setDialog(null)}>
          <DeleteDialog value={value} onClose={() => setDialog(null)} />
        </DialogBoundary>
      )}
    </header>
  );
}

/** Shows a percent-encoded name in full, in both forms. */
function EncodedName({ name }: { readonly name: string }) {
  const t = useTranslate();
  const decoded = decodePercent(name);
  if (decoded === name) return null;
  return (
    <dl className="grid w-full grid-cols-[auto_minmax(0,1fr)] gap-x-3 gap-y-1 text-xs">
      <dt className="text-ink-3">{t('znode.decodedName')}</dt>
      <dd className="font-mono break-all">{escapeControls(decoded)}</dd>
      <dt className="text-ink-3">{t('znode.storedName')}</dt>
      <dd className="font-mono break-all text-ink-2">{escapeControls(name)}</dd>
    </dl>
  );
}

/** Breadcrumbs for a znode path. The middle of a long path is elided. */
function Breadcrumbs({ path }: { readonly path: string }) {
  const t = useTranslate();
  const ancestors = ancestry(path);
  const isLong = ancestors.length > leadingCount + trailingCount;
  const end = ancestors.slice(isLong ? -trailingCount : leadingCount);
  const gap = parentPath(end[0] ?? path);
  return (
    <nav aria-label={t('znodes.path')} title={escapeControls(path)} className="min-w-0 truncate text-md">
      {ancestors.slice(0, leadingCount).map((ancestor) => (
        <Crumb key={ancestor} ancestor={ancestor} isLast={ancestor === path} />
      ))}
      {isLong && (
        <span>
          <span className="text-ink-3">/</span>
          <a href={routeHash({ screen: 'znodes', path: gap })} aria-label={gap} className={linkClass}>
            …
          </a>
        </span>
      )}
      {end.map((ancestor) => (
        <Crumb key={ancestor} ancestor={ancestor} isLast={ancestor === path} />
      ))}
    </nav>
  );
}

function Crumb({ ancestor, isLast }: { readonly ancestor: string; readonly isLast: boolean }) {
  return (
    <span>
      {parentPath(ancestor) !== '/' && <span className="text-ink-3">/</span>}
      {isLast ? (
        <strong className="font-semibold" aria-current="page">
          {escapeControls(baseName(ancestor))}
        </strong>
      ) : (
        <a href={routeHash({ screen: 'znodes', path: ancestor })} className={linkClass}>
          {escapeControls(baseName(ancestor))}
        </a>
      )}
    </span>
  );
}
