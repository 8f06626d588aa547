/** Compares a past version of a znode with another version and offers to restore it. */
import { ScrollText, Undo2 } from 'lucide-react';
import { useEffect, useState } from 'react';
import type { EncodedBytes } from '#api/bytes.ts';
import { opensToEveryone } from '#api/tree/acl.ts';
import type { PastChange, ZnodeHistory } from '#api/tree/znode-commands.ts';
import { decompressData } from '#renderer/bridge/compression.ts';
import type { Content } from '#renderer/format/value-content.ts';
import { detectContent } from '#renderer/format/value-content.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { DecodedValue } from '#renderer/store/decoded-value.ts';
import type { Failure } from '#renderer/store/failure.ts';
import { routeHash } from '#renderer/store/route.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { baseContent } from '#renderer/store/znode-edit.ts';
import { Button } from '#renderer/ui/button.tsx';
import { Select } from '#renderer/ui/field.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { useQuery } from '../../shared/commands/use-query.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { FailureText } from '../../shared/text/failure-text.tsx';
import { RecreateButton } from '../create/recreate-button.tsx';
import { ContentDiff } from '../value/content-diff.tsx';

const reading = { kind: 'reading' } as const;

const emptyContent = { kind: 'text', text: '', lineEnd: 'lf' } as const;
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
        {change.session !== null && <ClientAddress session={change.session} />}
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

/** The client address is known only while the session is connected. */
function ClientAddress({ session }: { readonly session: string }) {
  const t = useTranslate();
  const { query } = useQuery('session.show', { session });
  const last = query.last?.value;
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

type PastContent =
  | { readonly kind: 'reading' }
  /** `content` is null if the znode did not exist. */
  | { readonly kind: 'read'; readonly content: Content | null }
  | { readonly kind: 'failed'; readonly failure: Failure };

/** A znode as of `zxid`. If `data` is null, it is fetched from the server. */
interface PastVersion {
  readonly path: string;
  readonly zxid: string;
  readonly data: EncodedBytes | null;
  /** The znode did not exist at `zxid`, so there is nothing to fetch. */
  readonly isMissing: boolean;
}

/** Loads a znode's value after a given change, unless the history already includes it. */
function usePastContent(version: PastVersion | null): PastContent {
  const { sendCommand } = useOperations();
  const [state, setState] = useState<PastContent>(reading);
  const key = version === null ? '' : `${version.path} ${version.zxid} ${version.isMissing}`;

  // biome-ignore lint/correctness/useExhaustiveDependencies: `key` identifies the version.
  useEffect(() => {
    let isCurrent = true;
    const settle = (next: PastContent) => isCurrent && setState(next);
    setState(reading);
    if (version === null || version.isMissing) settle({ kind: 'read', content: null });
    else if (version.data !== null) void decodeContent(version.data).then(settle);
    else
      void sendCommand('znode.getAt', { path: version.path, zxid: version.zxid }).then(async (response) => {
        if (!response.ok) return settle({ kind: 'failed', failure: response.error });
        if (response.value === null) return settle({ kind: 'read', content: null });
        settle(await decodeContent(response.value.data));
      });
    return () => {
      isCurrent = false;
    };
  }, [sendCommand, key]);

  return state;
}

async function decodeContent(data: EncodedBytes): Promise<PastContent> {
  return { kind: 'read', content: detectContent((await decompressData(data)).bytes) };
}
