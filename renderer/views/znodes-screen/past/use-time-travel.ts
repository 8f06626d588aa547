/** Moves the Znodes screen to another moment. */
import { useRef, useState } from 'react';
import { changePositionAfter } from '#api/tree/tree-history.ts';
import type { Failure } from '#renderer/store/failure.ts';
import { momentBefore, ofRun, type PastRoute, pastAt } from '#renderer/store/past-route.ts';
import { selectPast, selectPath } from '#renderer/store/selectors.ts';
import { useStore } from '#renderer/store/store-context.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { locateInput } from './moment.ts';

/** Why a step has not moved. */
type Stop = 'first' | 'last' | Failure;

export function useTimeTravel() {
  const store = useStore();
  const { navigate, replace, sendCommand } = useOperations();
  const [stop, setStop] = useState<Stop | null>(null);
  const scrub = useRef({ isRunning: false, next: undefined as number | null | undefined });
  const present = () => selectPast(store.getState());
  /** Keeps the run and the compared moment. A drag within the past makes no entries in the browser's history. */
  const show = (moment: Pick<PastRoute, 'at' | 'timeMs'> | null, { isDrag = false } = {}) => {
    const state = store.getState();
    if (state.route.screen !== 'znodes') return;
    const before = selectPast(state);
    const past = moment && { against: null, run: null, ...before, ...moment };
    setStop(null);
    (isDrag && before !== null ? replace : navigate)({ screen: 'znodes', path: selectPath(state), past });
  };
  /** One lookup runs at a time, and only the latest of the waiting times follows it. */
  async function drag(timeMs: number | null): Promise<void> {
    scrub.current.next = timeMs;
    if (scrub.current.isRunning) return;
    scrub.current.isRunning = true;
    for (let next: number | null | undefined = timeMs; next !== undefined; next = scrub.current.next) {
      scrub.current.next = undefined;
      const past = next === null ? null : { ...pastAt(''), ...present(), at: null, timeMs: next };
      const found = past && (await sendCommand('history.locate', locateInput(past)));
      // The route then looks the time up itself, and shows why it has no tree.
      show(past && { at: found?.ok ? found.value.zxid : null, timeMs: next }, { isDrag: true });
    }
    scrub.current.isRunning = false;
  }
  /** Undoes or redoes one transaction that has changed the selected subtree. */
  async function step(direction: 'back' | 'forward'): Promise<void> {
    const past = present();
    const scope = { ...ofRun(past), path: selectPath(store.getState()), isRecursive: true, count: 1 };
    const at = past?.at ?? undefined;
    let before = at === undefined ? undefined : changePositionAfter(at);
    for (;;) {
      const range = direction === 'back' ? { before } : { after: at, isOldestFirst: true };
      const page = await sendCommand('history.changes', { ...scope, ...range });
      if (!page.ok) return setStop(page.error);
      const {
        changes: [change],
        next,
      } = page.value;
      if (change !== undefined)
        return show({ at: direction === 'back' ? momentBefore(change.zxid) : change.zxid, timeMs: null });
      if (next === null) return setStop(direction === 'back' ? 'first' : 'last');
      before = next;
    }
  }
  return { show, drag, step, stop };
}
