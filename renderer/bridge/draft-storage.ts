/** Persists drafts across page reloads and warns before closing a window with unsaved edits. */
import { type DraftSchema, type StoredDraft, storedDraft, storedFileDraft } from '#api/tree/stored-drafts.ts';
import { localizeProblem } from '#api/validation.ts';
import { parseJson } from '#base/json.ts';
import { Scope, type Stop } from '#base/scope.ts';
import { loadEncoders } from '#base/text-encoders.ts';
import type { DisplayText } from '#i18n/message.ts';
import { bridgeMessages } from '#i18n/messages/bridge.en.ts';
import { decodeBytes, encodeBytes } from '#renderer/format/bytes.ts';
import type { Content } from '#renderer/format/value-content.ts';
import type { Draft, Drafts, ValueView } from '#renderer/store/draft.ts';
import type { AppState } from '#renderer/store/state.ts';
import type { Store } from '#renderer/store/store.ts';
import { isChanged } from '#renderer/store/znode-edit.ts';
import type { BrowserContext } from './browser-context.ts';
import { decodeZnodeValue } from './compression.ts';
import { desktopBridge } from './desktop.ts';

const draftsKey = 'muster.drafts';
const fileDraftsKey = 'muster.drillDrafts';
const saveDebounceMs = 300;

type Warn = (text: DisplayText) => void;

export function hasUnsavedEdits({ drafts, fileDrafts }: AppState): boolean {
  return fileDrafts.size > 0 || [...drafts.values()].some(isChanged);
}

export function persistDrafts(store: Store, context: BrowserContext, warn: Warn): Stop {
  const scope = new Scope();
  let stopTimer: Stop = () => undefined;
  void restoreDrafts(store, readList(draftsKey, storedDraft, warn));
  for (const [file, text, version] of readList(fileDraftsKey, storedFileDraft, warn))
    store.dispatch({ kind: 'file.edited', file, text, version });
  let latest = store.getState();
  const write = () => [writeFileDrafts(latest), writeDrafts(latest.drafts)].every(Boolean);
  scope.add(
    store.subscribe(() => {
      const state = store.getState();
      if (state.drafts === latest.drafts && state.fileDrafts === latest.fileDrafts) return;
      latest = state;
      stopTimer();
      stopTimer = context.after(saveDebounceMs, write);
    }),
  );
  const onBeforeUnload = (event: BeforeUnloadEvent) => {
    const isStored = write();
    // The desktop app asks before it quits, and session storage survives everything else.
    if (hasUnsavedEdits(latest) && (desktopBridge() === null || !isStored)) event.preventDefault();
  };
  addEventListener('beforeunload', onBeforeUnload);
  scope.add(() => removeEventListener('beforeunload', onBeforeUnload));
  scope.add(() => stopTimer());
  return () => void scope.close();
}

function writeDrafts(drafts: Drafts): boolean {
  return writeList(draftsKey, [...drafts.values()].filter(isChanged).map(toStoredDraft));
}

function writeFileDrafts({ fileDrafts }: AppState): boolean {
  return writeList(
    fileDraftsKey,
    [...fileDrafts].map(([file, { text, version }]) => [file, text, ...(version ? [version] : [])]),
  );
}

/** Returns false if the storage quota forced items to be left out; the largest go first. */
function writeList(key: string, items: readonly unknown[]): boolean {
  const stored = items.map((item) => JSON.stringify(item)).sort((a, b) => a.length - b.length);
  for (; stored.length > 0; stored.pop()) {
    try {
      sessionStorage.setItem(key, `[${stored.join()}]`);
      return stored.length === items.length;
    } catch {
      // Quota exceeded: retry without the largest item.
    }
  }
  sessionStorage.removeItem(key);
  return items.length === 0;
}

function toStoredDraft({ base, content, view }: Draft): StoredDraft {
  return {
    value: base.value,
    view,
    encoding: base.encoding,
    content: content.kind === 'text' ? content : { kind: 'bytes', data: encodeBytes(content.bytes) },
  };
}

async function restoreDrafts(store: Store, stored: readonly StoredDraft[]): Promise<void> {
  const drafts = new Map<string, Draft>();
  for (const { value, view, encoding, content } of stored) {
    if (encoding !== undefined || (content.kind === 'text' && content.encoding !== undefined))
      await loadEncoders();
    const base = { ...(await decodeZnodeValue(value)), encoding };
    const restored: Content =
      content.kind === 'text' ? content : { kind: 'bytes', bytes: decodeBytes(content.data) };
    drafts.set(value.path, { base, view: view as ValueView, content: restored, stage: { kind: 'typing' } });
  }
  if (drafts.size > 0) store.dispatch({ kind: 'edits.restored', drafts });
}

/** Returns the valid items. A list with other items moves to a key that the next write does not replace. */
function readList<Item>(key: string, schema: DraftSchema<Item>, warn: Warn): readonly Item[] {
  const text = sessionStorage.getItem(key) ?? '[]';
  const content = parseJson(text);
  const parsed = schema.array().safeParse(content);
  if (parsed.success) return parsed.data;
  const copyKey = `${key}.invalid`;
  sessionStorage.removeItem(key);
  sessionStorage.setItem(copyKey, text);
  warn(bridgeMessages.draftsUnreadable({ problem: localizeProblem(parsed.error), key: copyKey }));
  const items: readonly unknown[] = Array.isArray(content) ? content : [];
  return items.map((item) => schema.safeParse(item).data).filter((item) => item !== undefined);
}
