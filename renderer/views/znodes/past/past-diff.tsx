/** Compares a past version of a znode with another version and offers to restore it. */
import { ScrollText, Undo2 } from 'lucide-react';
import { useState } from 'react';
import type { PastChange, ZnodeHistory } from '../../../../cluster/api/znode-commands.ts';
import type { Content } from '../../../format/value-content.ts';
import { contentBytes } from '../../../format/value-content.ts';
import { useTranslate } from '../../../i18n/language-context.tsx';
import type { OpenedValue } from '../../../store/opened-value.ts';
import { routeHash } from '../../../store/route.ts';
import { useSelect } from '../../../store/store-context.tsx';
import { baseContent } from '../../../store/znode-edit.ts';
import { Button } from '../../../ui/button.tsx';
import { Select } from '../../../ui/field.tsx';
import { Message } from '../../../ui/message.tsx';
import { FailureText } from '../../failure-text.tsx';
import { useOperations } from '../../operations-context.tsx';
import { useReading } from '../../use-reading.ts';
import { ContentDiff } from '../value/content-diff.tsx';
import { type PastMoment, usePastContent } from './use-past-content.ts';

const nothing = { kind: 'text', text: '', lineEnd: 'lf' } as const;
/** The current value, or an index into the history. */
type Other = 'now' | number;

export function PastDiff(props: {
  readonly history: ZnodeHistory;
  /** Index of `change` in the history. */
  readonly at: number;
  readonly change: PastChange;
  readonly current: OpenedValue | null;
}) {
  const t = useTranslate();
  const { history, at, change, current } = props;
  const [other, setOther] = useState<Other>(at + 1);
  const after = usePastContent(momentOf(history, at));
  const past = usePastContent(other === 'now' ? null : momentOf(history, other));
  const before = other === 'now' ? nowOf(current, after.kind === 'read' ? after.content : null) : past;
  const failed = [before, after].find((side) => side.kind === 'failed');
  const label = (place: number) => labelOf(t, history, place);
  const isReady = before.kind === 'read' && after.kind === 'read';
  return (
    <div className="flex min-h-64 shrink-0 grow basis-0 flex-col gap-2 p-3">
      <div className="flex shrink-0 flex-wrap items-center gap-2">
        <span className="flex items-center gap-1.5 text-xs text-ink-2">
          <span aria-hidden>{t('history.compareWith')}</span>
          <Select
            aria-label={t('history.compareWith')}
            value={String(other)}
            onChange={({ target }) => setOther(target.value === 'now' ? 'now' : Number(target.value))}
          >
            {current !== null && <option value="now">{t('history.current')}</option>}
            {history.changes.map((one, place) =>
              place === at ? null : (
                <option key={`${one.zxid} ${one.what}`} value={place}>
                  {label(place)}
                </option>
              ),
            )}
            {history.changes.length === at + 1 && <option value={at + 1}>{label(at + 1)}</option>}
          </Select>
        </span>
        <a
          href={routeHash({ screen: 'log', index: change.index, member: null })}
          className="inline-flex items-center gap-1 text-xs text-accent hover:underline"
        >
          <ScrollText size="0.875rem" aria-hidden />
          {t('history.inLog', { index: change.index })}
        </a>
        {change.session !== null && <ClientOf session={change.session} />}
        {after.kind === 'read' && after.content !== null && (
          <RevertButton path={history.path} content={after.content} current={current} />
        )}
      </div>
      {failed?.kind === 'failed' && (
        <Message
          kind="failed"
          title={t('history.valueFailed')}
          detail={<FailureText failure={failed.failure} />}
        />
      )}
      {failed === undefined && !isReady && <Message kind="waiting" title={t('history.valueReading')} />}
      {isReady && (
        <ContentDiff
          label={t('history.diff')}
          before={{
            label: other === 'now' ? t('history.current') : label(other),
            content: before.content ?? nothing,
          }}
          after={{ label: label(at), content: after.content ?? nothing }}
        />
      )}
    </div>
  );
}

/** The client address is known only while the session is connected. */
function ClientOf({ session }: { readonly session: string }) {
  const t = useTranslate();
  const { reading } = useReading('session.show', { session });
  const last = reading.last?.value;
  if (last === undefined) return null;
  const client = last.session?.client ?? null;
  return (
    <span className="text-xs text-ink-3">
      {client === null && t('history.sessionEnded')}
      {client?.kind === 'connected' && t('history.client', { address: client.address })}
    </span>
  );
}

/** Restores an existing znode through a draft, so the review and version check still apply. */
function RevertButton(props: {
  readonly path: string;
  readonly content: Content;
  readonly current: OpenedValue | null;
}) {
  const t = useTranslate();
  const { tell, createZnode } = useOperations();
  const { path, content, current } = props;
  const isEdited = useSelect((state) => state.drafts.has(path));
  return (
    <Button
      changes
      disabled={isEdited}
      title={isEdited ? t('edit.draftExists') : undefined}
      className="ml-auto"
      icon={<Undo2 size="0.875rem" aria-hidden />}
      onClick={() => {
        if (current !== null) tell({ kind: 'edit.begun', base: current, content });
        else
          void createZnode({ path, data: contentBytes(content), mode: 'persistent', createsParents: true });
      }}
    >
      {current === null ? t('history.recreate') : t('history.revert')}
    </Button>
  );
}

/** An index past the oldest change refers to the state at the start of the available history. */
function momentOf({ path, changes, reach }: ZnodeHistory, at: number): PastMoment {
  const change = changes[at];
  const next = changes[at - 1];
  if (change !== undefined)
    return { path, zxid: change.zxid, data: change.data, isGone: change.what === 'deleted' };
  const isBefore = next === undefined || next.what === 'created';
  return { path, zxid: reach.zxid, data: null, isGone: isBefore || reach.index === 0 };
}

function labelOf(t: ReturnType<typeof useTranslate>, { changes }: ZnodeHistory, at: number): string {
  const change = changes[at];
  if (change === undefined)
    return changes.at(-1)?.what === 'created' ? t('history.missing') : t('history.earlier');
  if (change.what === 'deleted') return t('history.missing');
  return t('edit.version', { version: change.version });
}

/** Decodes the current value like the other side, so that text is compared with text. */
function nowOf(
  current: OpenedValue | null,
  like: Content | null,
): { readonly kind: 'read'; readonly content: Content | null } {
  return { kind: 'read', content: current === null ? null : baseContent(current, like ?? nothing) };
}
