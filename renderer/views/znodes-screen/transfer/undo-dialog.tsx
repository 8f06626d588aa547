/** Chooses one of a cluster's undo files, and previews and starts the write that puts its znodes back. */

import { useCallback, useEffect, useState } from 'react';
import type { UndoEntry } from '#api/tree/write-impact.ts';
import { originText, subjectText } from '#api/tree/write-preview.ts';
import { escapeControls } from '#base/command-text.ts';
import { absolutePath, isWithin, relativePath } from '#base/path.ts';
import { asTitle } from '#i18n/message.ts';
import { decodeBytes, strictUtf8 } from '#renderer/format/bytes.ts';
import { normalizeZnodePath } from '#renderer/format/znode-path.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Checkbox } from '#renderer/ui/checkbox.tsx';
import { ConfirmButtons } from '#renderer/ui/confirmation.tsx';
import { Dialog } from '#renderer/ui/dialog.tsx';
import { Field, Select, TextInput } from '#renderer/ui/field.tsx';
import { CommandError } from '../../shared/commands/command-error.tsx';
import { CommandResultView } from '../../shared/commands/command-result-view.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { ServerText } from '../../shared/text/server-text.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import { PlanForm } from './plan-form.tsx';

/** Older writes are found with the filter. */
const writesShownMax = 200;
const planDebounceMs = 400;

/** Without an `id`, the newest write is chosen. */
export function UndoDialog({ id, onClose }: { readonly id: string | null; readonly onClose: () => void }) {
  const t = useTranslate();
  const { state, send } = useCommand('undo.list');
  const [choice, setChoice] = useState(id);
  const [isForgetting, setForgetting] = useState(false);
  useEffect(() => {
    void send({});
  }, [send]);
  const afterForgetting = (forgotten: string) => {
    // The choice stays on the deleted file, so that a further click cannot act on another one.
    setChoice(forgotten);
    setForgetting(false);
    void send({});
  };
  return (
    <Dialog title={t('undo.title')} closeLabel={t('common.close')} open size="wide" onClose={onClose}>
      <CommandResultView state={state} waiting={t('transfer.planning')}>
        {({ writes, unreadable }) => {
          const chosen = choice === null ? writes[0] : writes.find((write) => write.id === choice);
          if (chosen !== undefined && isForgetting)
            return (
              <ConfirmForget
                write={chosen}
                onCancel={() => setForgetting(false)}
                onDone={() => afterForgetting(chosen.id)}
              />
            );
          return (
            <div className="flex flex-col gap-3">
              {unreadable.map(({ file, problem }) => (
                <p key={file} className="break-words text-warn">
                  {file}: <ServerText text={problem} />
                </p>
              ))}
              {writes.length === 0 ? (
                <p>{t('undo.none')}</p>
              ) : (
                <WriteChoice
                  writes={writes}
                  chosen={chosen}
                  onChoose={setChoice}
                  onForget={() => setForgetting(true)}
                />
              )}
              {chosen !== undefined && <UndoPreview key={chosen.id} id={chosen.id} onClose={onClose} />}
            </div>
          );
        }}
      </CommandResultView>
    </Dialog>
  );
}

function useWriteLabel(): (write: UndoEntry) => string {
  const localize = useLocalize();
  const { dateTime } = useFormats();
  return (write) =>
    escapeControls(
      [
        dateTime(write.savedAtMs),
        localize(asTitle(subjectText(write))),
        localize(originText(write)),
        write.id,
      ].join(' · '),
    );
}

function WriteChoice(props: {
  readonly writes: readonly UndoEntry[];
  readonly chosen: UndoEntry | undefined;
  readonly onChoose: (id: string) => void;
  readonly onForget: () => void;
}) {
  const t = useTranslate();
  const labelOf = useWriteLabel();
  const { writes, chosen } = props;
  const [filter, setFilter] = useState('');
  const matching = writes
    .filter(({ id, path }) => id.includes(filter) || path.includes(filter))
    .slice(0, writesShownMax);
  const shown = chosen === undefined || matching.includes(chosen) ? matching : [chosen, ...matching];
  return (
    <>
      {writes.length > writesShownMax && (
        <Field
          label={t('undo.filter')}
          help={t('undo.filterHelp', { shown: writesShownMax, total: writes.length })}
          control={(ids) => (
            <TextInput {...ids} value={filter} onChange={({ target }) => setFilter(target.value)} />
          )}
        />
      )}
      <Field
        label={t('undo.write')}
        control={(ids) => (
          <div className="flex flex-wrap items-center gap-2">
            <Select
              {...ids}
              className="min-w-0 grow basis-64"
              value={chosen?.id ?? ''}
              onChange={({ target }) => props.onChoose(target.value)}
            >
              {chosen === undefined && <option value="">{t('undo.choose')}</option>}
              {shown.map((write) => (
                <option key={write.id} value={write.id}>
                  {labelOf(write)}
                </option>
              ))}
            </Select>
            <Button changes disabled={chosen === undefined} onClick={props.onForget}>
              {t('undo.forget')}…
            </Button>
          </div>
        )}
      />
    </>
  );
}

function ConfirmForget(props: {
  readonly write: UndoEntry;
  readonly onCancel: () => void;
  readonly onDone: () => void;
}) {
  const t = useTranslate();
  const labelOf = useWriteLabel();
  const { state, send } = useCommand('undo.forget');
  const forget = async () => {
    if ((await send({ id: props.write.id })).ok) props.onDone();
  };
  return (
    <div className="flex flex-col gap-3">
      <p className="font-medium break-words">{labelOf(props.write)}</p>
      <p role="alert">{t('undo.forgetQuestion')}</p>
      <CommandError state={state} />
      <ConfirmButtons
        action={t('undo.forget')}
        disabled={state.kind === 'running'}
        onConfirm={() => void forget()}
        onCancel={props.onCancel}
      />
    </div>
  );
}

function UndoPreview({ id, onClose }: { readonly id: string; readonly onClose: () => void }) {
  const t = useTranslate();
  const { startTreeJob, sendCommand } = useOperations();
  const { state, send, clear } = useCommand('undo.plan');
  const [keepVersions, setKeepVersions] = useState<boolean>();
  const [existing, setExisting] = useState<'keep' | 'overwrite'>('keep');
  const [input, setInput] = useState('');
  const to = input.trim() === '' ? undefined : normalizeZnodePath(input);
  useEffect(() => {
    const plan = () => void send({ id, keepVersions, existing, to });
    if (to === undefined) {
      plan();
      return;
    }
    clear();
    const timer = setTimeout(plan, planDebounceMs);
    return () => clearTimeout(timer);
  }, [send, clear, id, keepVersions, existing, to]);
  const placement = state.kind === 'done' ? state.value.placement : undefined;
  const contentOf = useCallback(
    async (path: string) => {
      if (placement && !isWithin(path, placement.to)) return '';
      const savedPath = placement ? absolutePath(relativePath(path, placement.to), placement.from) : path;
      const saved = await sendCommand('undo.value', { id, path: savedPath });
      if (!saved.ok) return null;
      if (saved.value !== null) return strictUtf8(decodeBytes(saved.value));
      // The write changed only the ACL, so the value stays.
      const current = await sendCommand('znode.get', { path });
      return current.ok ? strictUtf8(decodeBytes(current.value.data)) : null;
    },
    [sendCommand, id, placement],
  );
  return (
    <PlanForm
      state={state}
      contentOf={contentOf}
      keepVersions={keepVersions ?? to === undefined}
      onKeepVersions={setKeepVersions}
      onSubmit={(confirmed) =>
        void startTreeJob({ kind: 'undo', file: id, keepVersions, existing, to, ...confirmed })
      }
      onClose={onClose}
    >
      <Field
        label={t('undo.to')}
        help={placement ? t('undo.placed', placement) : t('undo.toHelp')}
        control={(ids) => (
          <TextInput
            {...ids}
            value={input}
            onChange={({ target }) => setInput(target.value)}
            className="font-mono"
          />
        )}
      />
      <Checkbox
        label={t('undo.overwrite')}
        checked={existing === 'overwrite'}
        onChange={(overwrites) => setExisting(overwrites ? 'overwrite' : 'keep')}
      />
    </PlanForm>
  );
}
