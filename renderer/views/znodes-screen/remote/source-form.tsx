/** Selects another connection and a path, opens that connection if necessary, and fetches the subtree. */
import { useState } from 'react';
import { needsPassword } from '#api/remote/connection-rules.ts';
import type { Passphrases } from '#api/remote/connections.ts';
import { chrootOf } from '#base/connect-string.ts';
import { absolutePath, isWithin, relativePath, rootPath } from '#base/path.ts';
import { ok, type Result } from '#base/result.ts';
import { normalizeZnodePath } from '#renderer/format/znode-path.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { Failure } from '#renderer/store/failure.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { DialogButtons } from '#renderer/ui/dialog.tsx';
import { Field, Select, TextInput } from '#renderer/ui/field.tsx';
import { PassphraseFields } from '../../clusters-screen/connections/passphrase-fields.tsx';
import { PasswordField, usePassword } from '../../clusters-screen/connections/password-field.tsx';
import type { SavedConnection } from '../../clusters-screen/connections/use-connections.ts';
import { CommandError } from '../../shared/commands/command-error.tsx';
import type { CommandState } from '../../shared/commands/use-command.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import type { NamedFile } from '../transfer/import-dialog.tsx';
import { ReadProgress } from './read-progress.tsx';
import { useTreeRead } from './use-tree-read.ts';

/** An export that is named after its connection. */
export interface FetchedTree extends NamedFile {
  /** The path on that connection. */
  readonly root: string;
}

interface Props {
  readonly path: string;
  readonly source: SavedConnection;
  readonly onFetched: (tree: FetchedTree) => void;
  readonly onClose: () => void;
}

export function SourcePicker({
  others,
  ...rest
}: Omit<Props, 'source'> & { readonly others: readonly SavedConnection[] }) {
  const t = useTranslate();
  const [id, setId] = useState<string | null>(null);
  const source = others.find((connection) => connection.id === id) ?? others[0];
  if (source === undefined) return <p className="text-ink-2">{t('remoteTree.noOtherConnection')}</p>;
  return (
    <div className="flex flex-col gap-3">
      <Field
        label={t('remoteTree.source')}
        control={(ids) => (
          <Select {...ids} value={source.id} onChange={({ target }) => setId(target.value)}>
            {others.map((connection) => (
              <option key={connection.id} value={connection.id}>
                {connection.name}
              </option>
            ))}
          </Select>
        )}
      />
      {/* The key discards one connection's secrets before another is selected. */}
      <SourceForm key={source.id} {...rest} source={source} />
    </div>
  );
}

/** The path of the same znode on a connection with another chroot. It stays as it is if that chroot excludes the znode. */
function pathOnSource(path: string, servers: string, sourceServers: string): string {
  const absolute = absolutePath(path, chrootOf(servers) || rootPath);
  const sourceRoot = chrootOf(sourceServers) || rootPath;
  return isWithin(absolute, sourceRoot) ? relativePath(absolute, sourceRoot) : path;
}

function SourceForm({ path, source, onFetched, onClose }: Props) {
  const t = useTranslate();
  const { sendCommand } = useOperations();
  const { read, view } = useTreeRead('export');
  const { id, name, login, tls } = source;
  const password = usePassword(id);
  const [passphrases, setPassphrases] = useState<Passphrases>({});
  const servers = useSelect(({ remote }) => remote?.connection.servers ?? '');
  const [input, setInput] = useState(pathOnSource(path, servers, source.servers));
  const [state, setState] = useState<CommandState<null>>({ kind: 'idle' });
  // Fixed at mount, so that a wrong password can be corrected after the connection has opened.
  const [opensItself] = useState(source.address === null);
  const fetchTree = async (): Promise<Result<FetchedTree, Failure>> => {
    const secrets = { password: needsPassword(login) ? password.value : null, ...(tls && { passphrases }) };
    const opened = opensItself
      ? await sendCommand('connection.open', { id, ...secrets, anew: true })
      : ok(null);
    if (!opened.ok) return opened;
    const created = await sendCommand('tree.openFile', { name });
    if (!created.ok) return created;
    const { file } = created.value;
    const root = normalizeZnodePath(input);
    const fetched = await read({ kind: 'fetch', connection: id, path: root, file });
    return fetched.ok ? ok({ file, name, root }) : fetched;
  };
  const submit = async () => {
    if (opensItself && !(await password.commit(source))) return;
    setState({ kind: 'running' });
    const result = await fetchTree();
    if (result.ok) onFetched(result.value);
    else setState({ kind: 'failed', failure: result.error });
  };
  return (
    <form
      className="flex flex-col gap-3"
      onSubmit={(event) => {
        event.preventDefault();
        if (state.kind !== 'running') void submit();
      }}
    >
      <Field
        label={t('remoteTree.sourcePath')}
        control={(ids) => (
          <TextInput
            {...ids}
            value={input}
            onChange={({ target }) => setInput(target.value)}
            className="font-mono"
          />
        )}
      />
      {opensItself && login !== null && needsPassword(login) && (
        <PasswordField label={t('connections.passwordOf', { user: login.user })} password={password} />
      )}
      {opensItself && tls !== null && (
        <PassphraseFields tls={tls} passphrases={passphrases} onPassphrases={setPassphrases} />
      )}
      {state.kind === 'running' && <ReadProgress view={view} />}
      <CommandError state={state} />
      <DialogButtons>
        <Button onClick={onClose}>{t('common.cancel')}</Button>
        <Button type="submit" tone="primary" disabled={state.kind === 'running'}>
          {t('remoteTree.compare')}
        </Button>
      </DialogButtons>
    </form>
  );
}
