/** Previews a recursive delete and requires a typed confirmation. */

import { useEffect, useState } from 'react';
import { notSavedCount, type SubtreeScan } from '#api/tree/tree-operations.ts';
import { escapeControls } from '#base/command-text.ts';
import { hexId } from '#base/ids.ts';
import { parentPath } from '#base/path.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectPath } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { ConfirmPhrase } from '#renderer/ui/confirm-phrase.tsx';
import { type Fact, FactList } from '#renderer/ui/fact-list.tsx';
import { ScrollRegion } from '#renderer/ui/scroll-region.tsx';
import { useCan } from '../../shared/capabilities/use-can.ts';
import { useSessionsById } from '../../shared/client-display/client-link.tsx';
import { CommandResultView } from '../../shared/commands/command-result-view.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { TreeWarnings } from '../../shared/text/tree-warnings.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import { UnreadableList } from '../remote/unreadable-list.tsx';
import { useUndoChoice } from './write-summary.tsx';

/** The backup option is preselected for at least this many znodes. */
const backupThreshold = 100;

interface Props {
  readonly paths: readonly string[];
  readonly onClose: () => void;
}

export function DeleteSubtrees({ paths, onClose }: Props) {
  const t = useTranslate();
  const { state, send } = useCommand('tree.scan');
  const pathsKey = paths.join('\n');
  useEffect(() => {
    void send({ paths: pathsKey.split('\n') });
  }, [send, pathsKey]);
  return (
    <CommandResultView state={state} waiting={t('delete.counting')}>
      {(scan) => <Confirm scan={scan} paths={paths} onClose={onClose} />}
    </CommandResultView>
  );
}

function Confirm({ scan, paths, onClose }: Props & { readonly scan: SubtreeScan }) {
  const t = useTranslate();
  const { count } = useFormats();
  const { startTreeJob, navigate, dispatch } = useOperations();
  const selected = useSelect(selectPath);
  const hasBackups = useCan('copies');
  const bypassesAcls = useCan('owner');
  const [withBackup, setWithBackup] = useState(hasBackups && scan.znodes >= backupThreshold);
  const undo = useUndoChoice(scan.impact);
  const { znodes } = scan;
  const [singlePath] = paths.length === 1 ? paths : [];
  if (znodes === 0) return <p>{t('delete.nothing')}</p>;
  const confirm = () => {
    const shown = { seen: scan.zxid, ...(notSavedCount(scan) > 0 && { notSaved: notSavedCount(scan) }) };
    void startTreeJob({ kind: 'delete', paths: [...paths], ...shown, withBackup, ...undo.rule });
    dispatch({ kind: 'tree.chosen', paths: new Set() });
    const deletedAncestor = paths.find((path) => selected === path || selected.startsWith(`${path}/`));
    if (deletedAncestor !== undefined) navigate({ screen: 'znodes', path: parentPath(deletedAncestor) });
    onClose();
  };
  return (
    <div className="flex flex-col gap-3">
      <p className="font-medium">{t('delete.counted', { count: znodes })}</p>
      <Paths scan={scan} />
      <Summary scan={scan} />
      <UnreadableList unreadable={scan.unreadable} />
      <TreeWarnings warnings={scan.warnings} />
      <p className="text-ink-2">{t(bypassesAcls ? 'delete.subtreeHelp' : 'remoteTree.deleteHelp')}</p>
      {hasBackups && (
        <Checkbox label={t('delete.withBackup')} checked={withBackup} onChange={setWithBackup} />
      )}
      {undo.field}
      <ConfirmPhrase
        phrase={escapeControls(singlePath ?? String(znodes))}
        request={
          singlePath === undefined
            ? t('delete.typeCount', { count: String(znodes) })
            : t('delete.typePath', { path: singlePath })
        }
        action={t('delete.submitMany', { count: znodes })}
        onConfirm={confirm}
      >
        <Button onClick={onClose}>{t('common.cancel')}</Button>
      </ConfirmPhrase>
      <p className="sr-only">{count(znodes)}</p>
    </div>
  );
}

function Paths({ scan }: { readonly scan: SubtreeScan }) {
  const t = useTranslate();
  const { count } = useFormats();
  const isOne = scan.subtrees.length === 1;
  const more = scan.znodes - scan.paths.length;
  return (
    <ScrollRegion
      label={t('delete.list')}
      className="max-h-40 overflow-y-auto rounded-md bg-sunken px-3 py-2 font-mono text-xs break-all"
    >
      <ul>
        {isOne
          ? scan.paths.map((path) => <li key={path}>{escapeControls(path)}</li>)
          : scan.subtrees.map(({ path, znodes, isReserved }) => (
              <li key={path} className="flex justify-between gap-4">
                <span>{escapeControls(path)}</span>
                <span className="font-sans whitespace-nowrap text-ink-3">
                  {isReserved ? t('delete.reservedKept') : count(znodes)}
                </span>
              </li>
            ))}
        {isOne && more > 0 && (
          <li className="font-sans text-ink-3">{t('delete.andMore', { count: more })}</li>
        )}
      </ul>
    </ScrollRegion>
  );
}

function Summary({ scan }: { readonly scan: SubtreeScan }) {
  const t = useTranslate();
  const { bytes } = useFormats();
  const { ephemerals, guarded, owners, ownersTotal } = scan;
  const localize = useLocalize();
  const known = useSessionsById(owners.map(({ session }) => session)).sessions;
  const facts: Fact[] = [{ name: t('delete.size'), value: bytes(scan.dataBytes) }];
  if (ephemerals > 0) {
    const names = owners
      .map(({ session }) => escapeControls(localize(known.get(session)?.name ?? hexId(session))))
      .join(', ');
    const more = ownersTotal - owners.length;
    const sessions = more > 0 ? `${names} +${more}` : names;
    facts.push({
      name: t('delete.ephemerals'),
      value: t('delete.ephemeralsOf', { count: ephemerals, sessions }),
    });
  }
  if (guarded > 0)
    facts.push({ name: t('delete.protected'), value: t('delete.protectedCount', { count: guarded }) });
  return <FactList facts={facts} />;
}
