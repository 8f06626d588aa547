/** Compares a past version of a znode with another version and offers to restore it. */
import { ScrollText, Undo2 } from 'lucide-react';
import { useState } from 'react';
import { opensToEveryone } from '#api/tree/acl.ts';
import type { PastChange, ZnodeHistory } from '#api/tree/znode-commands.ts';
import type { Content } from '#renderer/format/value-content.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { DecodedValue } from '#renderer/store/decoded-value.ts';
import { routeHash } from '#renderer/store/route.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { baseContent } from '#renderer/store/znode-edit.ts';
import { Button } from '#renderer/ui/button.tsx';
import { Select } from '#renderer/ui/field.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { RecreateButton } from '../create/recreate-button.tsx';
import { ContentDiff } from '../value/content-diff.tsx';
import { emptyContent, type PastVersion, usePastContent } from './use-past-content.ts';

/** The current value, or an index into the history. */
type Baseline = 'now' | number;

export function VersionDiff(props: {
  readonly history: ZnodeHistory;
  /** Index of `change` in the history. */
  readonly index: number;
  readonly change: PastChange;
  readonly current: DecodedValue | null;
}) {
  const t = useTranslate();
  const { history, index, change, current } = props;
  const [baseline, setBaseline] = useState<Baseline>(index + 1);
  const after = usePastContent(versionAt(history, index));
  const past = usePastContent(baseline === 'now' ? null : versionAt(history, baseline));
  const before =
    baseline === 'now' ? currentContent(current, after.kind === 'read' ? after.content : null) : past;
  const failed = [before, after].find((side) => side.kind === 'failed');
  const label = (changeIndex: number) => versionLabel(t, history, changeIndex);
  const isReady = before.kind === 'read' && after.kind === 'read';
  return (
    <div className="flex min-h-64 shrink-0 grow basis-0 flex-col gap-2 p-3">
      <div className="flex shrink-0 flex-wrap items-center gap-2">
        <span className="flex items-center gap-1.5 text-xs text-ink-2">
          <span aria-hidden>{t('history.compareWith')}</span>
          <Select
            aria-label={t('history.compareWith')}
            value={String(baseline)}
            onChange={({ target }) => setBaseline(target.value === 'now' ? 'now' : Number(target.value))}
          >
            {current !== null && <option value="now">{t('history.current')}</option>}
            {history.changes.map((entry, changeIndex) =>
              changeIndex === index ? null : (
                <option key={`${entry.zxid} ${entry.what}`} value={changeIndex}>
                  {label(changeIndex)}
                </option>
              ),
            )}
            {history.changes.length === index + 1 && <option value={index + 1}>{label(index + 1)}</option>}
          </Select>
        </span>
        <a
          href={routeHash({ screen: 'log', index: change.index, member: null })}
          className="inline-flex items-center gap-1 text-xs text-accent hover:underline"
        >
          <ScrollText size="0.875rem" aria-hidden />
          {t('history.inLog', { index: change.index })}
        </a>
        {after.kind === 'read' && after.content !== null && (
          <RevertButton history={history} change={change} content={after.content} current={current} />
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
            label: baseline === 'now' ? t('history.current') : label(baseline),
            content: before.content ?? emptyContent,
          }}
          after={{ label: label(index), content: after.content ?? emptyContent }}
        />
      )}
    </div>
  );
}

/** Restores an existing znode through a draft, so the review and version check still apply. */
function RevertButton(props: {
  readonly history: ZnodeHistory;
  readonly change: PastChange;
  readonly content: Content;
  readonly current: DecodedValue | null;
}) {
  const t = useTranslate();
  const { dispatch, sendCommand } = useOperations();
  const { history, change, content, current } = props;
  const { path } = history;
  const isEdited = useSelect((state) => state.drafts.has(path));
  const aclAfter = async ({ zxid }: PastChange) => {
    const past = await sendCommand('znode.getAt', { path, zxid });
    return (past.ok && past.value?.acl) || null;
  };
  /** The last ACL of the znode, unless that would open a value that was protected. */
  async function readAcl() {
    const lastChange = history.changes.find(({ what }) => what !== 'deleted') ?? change;
    const [last, ofValue] = await Promise.all([aclAfter(lastChange), aclAfter(change)]);
    return last && ofValue && (opensToEveryone(last, ofValue) ? ofValue : last);
  }
  const button = {
    disabled: isEdited,
    title: isEdited ? t('edit.draftExists') : current === null ? t('edit.deletedHelp') : undefined,
    className: 'ml-auto',
    icon: <Undo2 size="0.875rem" aria-hidden />,
  };
  return current === null ? (
    <RecreateButton
      {...button}
      path={path}
      content={content}
      lastVersion={Math.max(...history.changes.map(({ version }) => version))}
      readAcl={readAcl}
    >
      {t('history.recreate')}
    </RecreateButton>
  ) : (
    <Button {...button} changes onClick={() => dispatch({ kind: 'edit.started', base: current, content })}>
      {t('history.revert')}
    </Button>
  );
}

/** An index past the oldest change refers to the state at the start of the available history. */
function versionAt({ path, changes, reach }: ZnodeHistory, index: number): PastVersion {
  const change = changes[index];
  const next = changes[index - 1];
  if (change !== undefined)
    return { path, zxid: change.zxid, data: change.data, isMissing: change.what === 'deleted' };
  const isBefore = next === undefined || next.what === 'created';
  return { path, zxid: reach.zxid, data: null, isMissing: isBefore || reach.index === 0 };
}

function versionLabel(t: ReturnType<typeof useTranslate>, { changes }: ZnodeHistory, index: number): string {
  const change = changes[index];
  if (change === undefined)
    return changes.at(-1)?.what === 'created' ? t('history.missing') : t('history.earlier');
  if (change.what === 'deleted') return t('history.missing');
  return t('edit.version', { version: change.version });
}

/** Decodes the current value like the other side, so that text is compared with text. */
function currentContent(
  current: DecodedValue | null,
  otherSide: Content | null,
): { readonly kind: 'read'; readonly content: Content | null } {
  return { kind: 'read', content: current === null ? null : baseContent(current, otherSide ?? emptyContent) };
}
