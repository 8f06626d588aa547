/**
 * Reducer for value drafts, keyed by path. A draft survives conflicts, errors, navigation and reloads until
 * it is saved or discarded.
 */
import {
  type Content,
  contentBytes,
  detectContent,
  isSameContent,
  textContent,
} from '../format/value-content.ts';
import { guessLanguage } from '../format/value-language.ts';
import type { Action } from './action.ts';
import type { DecodedValue } from './decoded-value.ts';
import type { Draft, Drafts, ValueView } from './draft.ts';

export function reduceDrafts(state: Drafts, action: Action): Drafts {
  switch (action.kind) {
    case 'edit.started':
      return new Map(state).set(action.base.value.path, createDraft(action));
    case 'edit.typed':
      return updateDraft(state, action.path, { content: action.content, stage: { kind: 'typing' } });
    case 'edit.viewed':
      return viewAs(state, action);
    case 'edit.reviewed':
      return updateDraft(state, action.path, { stage: { kind: 'reviewing' } });
    case 'edit.reopened':
      return updateDraft(state, action.path, { stage: { kind: 'typing' } });
    case 'edit.submitted':
      return updateDraft(state, action.path, { stage: { kind: 'committing' } });
    case 'edit.responseLost':
      return updateDraft(state, action.path, { stage: { kind: 'resolving' } });
    case 'edit.conflicted':
      return updateDraft(state, action.path, { stage: { kind: 'conflicted', theirs: action.theirs } });
    case 'edit.failed': {
      const { failure, isWritten } = action;
      return updateDraft(state, action.path, { stage: { kind: 'failed', failure, isWritten } });
    }
    case 'edit.rebased': {
      const { theirs, content } = action;
      return updateDraft(state, theirs.value.path, { base: theirs, content, stage: { kind: 'reviewing' } });
    }
    case 'edit.committed':
    case 'edit.discarded': {
      const drafts = new Map(state);
      drafts.delete(action.path);
      return drafts;
    }
    case 'edits.restored':
      return new Map([...action.drafts, ...state]);
    default:
      return state;
  }
}

export function isChanged({ base, content }: Draft): boolean {
  return !isSameContent(content, baseContent(base, content));
}

/** The original value in the same form (text or bytes) as `like`, where possible. */
export function baseContent({ bytes }: DecodedValue, like: Content): Content {
  return like.kind === 'text' ? (cachedText(bytes) ?? { kind: 'bytes', bytes }) : { kind: 'bytes', bytes };
}

/** Avoids decoding up to 1 MiB on every keystroke. */
const textCache = new WeakMap<Uint8Array, ReturnType<typeof textContent>>();

function cachedText(bytes: Uint8Array): ReturnType<typeof textContent> {
  const cached = textCache.get(bytes);
  if (cached !== undefined) return cached;
  const text = textContent(bytes);
  textCache.set(bytes, text);
  return text;
}

export function defaultValueView(content: Content): ValueView {
  return content.kind === 'bytes' ? 'hex' : guessLanguage(content.text);
}

function createDraft({ base, content, view }: Extract<Action, { readonly kind: 'edit.started' }>): Draft {
  const original = detectContent(base.bytes);
  const initial = content ?? original;
  const initialView = view ?? defaultValueView(initial);
  const stage = { kind: content === undefined ? 'typing' : 'reviewing' } as const;
  return { base, content: convertForView(initial, initialView), view: initialView, stage };
}

/** Stays in the hex view if the bytes are not valid UTF-8. */
function viewAs(state: Drafts, { path, view }: { readonly path: string; readonly view: ValueView }): Drafts {
  const draft = state.get(path);
  if (draft === undefined) return state;
  const content = convertForView(draft.content, view);
  return updateDraft(state, path, { content, view: content.kind === 'bytes' ? 'hex' : view });
}

function convertForView(content: Content, view: ValueView): Content {
  if (view === 'hex') return { kind: 'bytes', bytes: contentBytes(content) };
  return content.kind === 'text' ? content : (textContent(content.bytes) ?? content);
}

function updateDraft(state: Drafts, path: string, patch: Partial<Draft>): Drafts {
  const draft = state.get(path);
  return draft === undefined ? state : new Map(state).set(path, { ...draft, ...patch });
}
