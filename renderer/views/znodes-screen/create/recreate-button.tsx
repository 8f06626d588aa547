/** Creates a deleted znode again with its ACL and a higher version. If either is not possible, the user decides. */
import { type ComponentProps, useState } from 'react';
import { grants, isMasked } from '#api/tree/acl.ts';
import type { ZnodeAcl } from '#api/tree/znode.ts';
import { repeatedWritesMax } from '#base/limits.ts';
import { parentPath } from '#base/path.ts';
import type { NewZnode } from '#renderer/bridge/operations.ts';
import { type Content, contentBytes } from '#renderer/format/value-content.ts';
import { baseName } from '#renderer/format/znode-path.ts';
import { Button } from '#renderer/ui/button.tsx';
import { DialogBoundary } from '#renderer/ui/dialog.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { CreateDialog } from './create-dialog.tsx';

interface Props extends Omit<ComponentProps<typeof Button>, 'content'> {
  readonly path: string;
  readonly content: Content;
  readonly compression?: NewZnode['compression'];
  /** The highest data version that the path is known to have had. */
  readonly lastVersion: number;
  /** Resolves to null if the ACL is unknown. */
  readonly readAcl: () => Promise<readonly ZnodeAcl[] | null>;
  readonly onCreated?: () => void;
}

export function RecreateButton(props: Props) {
  const { path, content, compression = null, lastVersion, readAcl, onCreated, ...button } = props;
  const { createZnode, sendCommand } = useOperations();
  const [choice, setChoice] = useState<Pick<NewZnode, 'acl' | 'version'> | null>(null);
  /** If the identities cannot be read, the creation reports the cause. */
  async function mayWrite(acl: readonly ZnodeAcl[]): Promise<boolean> {
    if (grants(acl, 'write', [])) return true;
    const session = await sendCommand('identity.read', {});
    return !session.ok || grants(acl, 'write', session.value.identities);
  }
  async function recreate(): Promise<void> {
    const known = await readAcl();
    const acl = known === null || isMasked(known) ? undefined : known;
    const canRaise = lastVersion < repeatedWritesMax && (acl === undefined || (await mayWrite(acl)));
    const version = canRaise ? lastVersion + 1 : undefined;
    if (acl === undefined || version === undefined) return setChoice({ acl, version });
    const data = contentBytes(content);
    const znode = {
      path,
      data,
      mode: 'persistent',
      acl,
      compression,
      version,
      createsParents: true,
    } as const;
    if ((await createZnode(znode)) !== null) onCreated?.();
  }
  const close = () => setChoice(null);
  return (
    <>
      <Button {...button} changes onClick={() => void recreate()} />
      {choice !== null && (
        <DialogBoundary onClose={close}>
          <CreateDialog
            parent={parentPath(path)}
            name={baseName(path)}
            former={{ ...choice, path, content, compression, onCreated: () => onCreated?.() }}
            onClose={close}
          />
        </DialogBoundary>
      )}
    </>
  );
}
