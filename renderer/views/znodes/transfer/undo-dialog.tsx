/** Chooses one of a cluster's undo files, and previews and starts the write that puts its znodes back. */
import { useCallback, useEffect, useState } from 'react';
import { subjectText } from '../../../../cluster/api/tree/write-preview.ts';
import { asTitle } from '../../../../cluster/i18n/message.ts';
import { decodeBytes, strictUtf8 } from '../../../format/bytes.ts';
import { useLocalize, useTranslate } from '../../../i18n/language-context.tsx';
import { Button } from '../../../ui/button.tsx';
import { Dialog } from '../../../ui/dialog.tsx';
import { Field, Select } from '../../../ui/field.tsx';
import { CommandError } from '../../command-error.tsx';
import { CommandResultView } from '../../command-result-view.tsx';
import { useOperations } from '../../operations-context.tsx';
import { ServerText } from '../../server-text.tsx';
import { useCommand } from '../../use-command.ts';
import { useFormats } from '../../use-formats.ts';
import { PlanForm } from './plan-form.tsx';

/** Without an `id`, the newest write is chosen. */
export function UndoDialog({ id, onClose }: { readonly id: string | null; readonly onClose: () => void }) {
  const t = useTranslate();
  const localize = useLocalize();
  const { dateTime } = useFormats();
  const { state, send } = useCommand('undo.list');
  const forget = useCommand('undo.forget');
  const [choice, setChoice] = useState(id);
  useEffect(() => {
    void send({});
  }, [send]);
  const forgetFile = async (chosen: string) => {
    if (!(await forget.send({ id: chosen })).ok) return;
    setChoice(null);
    await send({});
  };
  return (
    <Dialog title={t('undo.title')} closeLabel={t('common.close')} open size="wide" onClose={onClose}>
      <CommandResultView state={state} waiting={t('transfer.planning')}>
        {({ writes, unreadable }) => {
          const chosen = choice ?? writes[0]?.id;
          return (
            <div className="flex flex-col gap-3">
              {unreadable.map(({ file, problem }) => (
                <p key={file} className="break-words text-warn">
                  {file}: <ServerText text={problem} />
                </p>
              ))}
              {chosen === undefined ? (
                <p>{t('undo.none')}</p>
              ) : (
                <>
                  <Field
                    label={t('undo.write')}
                    control={(ids) => (
                      <div className="flex flex-wrap items-center gap-2">
                        <Select
                          {...ids}
                          className="min-w-0 flex-1"
                          value={chosen}
                          onChange={({ target }) => setChoice(target.value)}
                        >
                          {writes.map((write) => (
                            <option key={write.id} value={write.id}>
                              {dateTime(write.savedAtMs)} · {localize(asTitle(subjectText(write)))}
                            </option>
                          ))}
                        </Select>
                        <Button onClick={() => void forgetFile(chosen)}>{t('undo.forget')}</Button>
                      </div>
                    )}
                  />
                  <CommandError state={forget.state} />
                  <UndoPreview key={chosen} id={chosen} onClose={onClose} />
                </>
              )}
            </div>
          );
        }}
      </CommandResultView>
    </Dialog>
  );
}

function UndoPreview({ id, onClose }: { readonly id: string; readonly onClose: () => void }) {
  const { startTreeJob, sendCommand } = useOperations();
  const { state, send } = useCommand('undo.plan');
  const [keepVersions, setKeepVersions] = useState(false);
  useEffect(() => {
    void send({ id, keepVersions });
  }, [send, id, keepVersions]);
  const contentOf = useCallback(
    async (path: string) => {
      const saved = await sendCommand('undo.value', { id, path });
      if (!saved.ok) return null;
      if (saved.value !== null) return strictUtf8(decodeBytes(saved.value));
      // The write changed only the ACL, so the value stays.
      const current = await sendCommand('znode.get', { path });
      return current.ok ? strictUtf8(decodeBytes(current.value.data)) : null;
    },
    [sendCommand, id],
  );
  return (
    <PlanForm
      state={state}
      contentOf={contentOf}
      keepVersions={keepVersions}
      onKeepVersions={setKeepVersions}
      onSubmit={(confirmed) => void startTreeJob({ kind: 'undo', file: id, keepVersions, ...confirmed })}
      onClose={onClose}
    />
  );
}
