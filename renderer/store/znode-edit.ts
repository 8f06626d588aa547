/**
 * Reducer for value drafts, keyed by path. A draft survives conflicts, errors, navigation and reloads until
 * it is saved or discarded.
 */
import {
  type Content,
  contentBytes,
  contentOf,
  isSameContent,
  textContent,
} from '../format/value-content.ts';
import { guessLanguage } from '../format/value-language.ts';
import type { Action } from './action.ts';
import type { Draft, Drafts, ValueView } from './draft.ts';
import type { OpenedValue } from './opened-value.ts';

export function reduceDrafts(state: Drafts, action: Action): Drafts {
  switch (action.kind) {
    case 'edit.begun':
      return new Map(state).set(action.base.value.path, begin(action));
    case 'edit.typed':
      return change(state, action.path, { content: action.content, stage: { kind: 'typing' } });
    case 'edit.viewed':
      return viewAs(state, action);
    case 'edit.reviewed':
      return change(state, action.path, { stage: { kind: 'reviewing' } });
    case 'edit.reopened':
      return change(state, action.path, { stage: { kind: 'typing' } });
    case 'edit.submitted':
      return change(state, action.path, { stage: { kind: 'committing' } });
    case 'edit.responseLost':
      return change(state, action.path, { stage: { kind: 'resolving' } });
    case 'edit.conflicted':
      return change(state, action.path, { stage: { kind: 'conflicted', theirs: action.theirs } });
    case 'edit.failed': {
      const { failure, isWritten } = action;
      return change(state, action.path, { stage: { kind: 'failed', failure, isWritten } });
    }
    case 'edit.rebased': {
      const { theirs, content } = action;
      return change(state, theirs.value.path, { base: theirs, content, stage: { kind: 'reviewing' } });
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
export function baseContent({ bytes }: OpenedValue, like: Content): Content {
  return like.kind === 'text' ? (textOf(bytes) ?? { kind: 'bytes', bytes }) : { kind: 'bytes', bytes };
}

/** Avoids decoding up to 1 MiB on every keystroke. */
const texts = new WeakMap<Uint8Array, ReturnType<typeof textContent>>();

function textOf(bytes: Uint8Array): ReturnType<typeof textContent> {
  const known = texts.get(bytes);
  if (known !== undefined) return known;
  const text = textContent(bytes);
  texts.set(bytes, text);
  return text;
}

export function usualView(content: Content): ValueView {
  return content.kind === 'bytes' ? 'hex' : guessLanguage(content.text);
}

function begin({ base, content, view }: Extract<Action, { readonly kind: 'edit.begun' }>): Draft {
  const own = contentOf(base.bytes);
  const first = content ?? own;
  const chosen = view ?? usualView(first);
  const stage = { kind: content === undefined ? 'typing' : 'reviewing' } as const;
  return { base, content: asViewed(first, chosen), view: chosen, stage };
}

/** Stays in the hex view if the bytes are not valid UTF-8. */
function viewAs(state: Drafts, { path, view }: { readonly path: string; readonly view: ValueView }): Drafts {
  const draft = state.get(path);
  if (draft === undefined) return state;
  const content = asViewed(draft.content, view);
  return change(state, path, { content, view: content.kind === 'bytes' ? 'hex' : view });
}

function asViewed(content: Content, view: ValueView): Content {
  if (view === 'hex') return { kind: 'bytes', bytes: contentBytes(content) };
  return content.kind === 'text' ? content : (textContent(content.bytes) ?? content);
}

function change(state: Drafts, path: string, to: Partial<Draft>): Drafts {
  const draft = state.get(path);
  return draft === undefined ? state : new Map(state).set(path, { ...draft, ...to });
}
