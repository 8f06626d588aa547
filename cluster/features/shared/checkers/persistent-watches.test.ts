// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { type LoggedEvent, PersistentWatches } from './persistent-watches.ts';
import { violationOf } from './testing/violation.ts';

/** `/x` is created at zxid 10, its child is created and set at 20, and both are deleted at 30. */
const log: readonly LoggedEvent[] = [
  { zxid: 10, kind: 'nodeCreated', path: '/x' },
  { zxid: 10, kind: 'nodeChildrenChanged', path: '/' },
  { zxid: 20, kind: 'nodeCreated', path: '/x/y' },
  { zxid: 20, kind: 'nodeChildrenChanged', path: '/x' },
  { zxid: 20, kind: 'nodeDataChanged', path: '/x/y' },
  { zxid: 30, kind: 'nodeDeleted', path: '/x/y' },
  { zxid: 30, kind: 'nodeChildrenChanged', path: '/x' },
  { zxid: 30, kind: 'nodeDeleted', path: '/x' },
];
const persistent = { mode: 'persistent', path: '/x' } as const;
const recursive = { mode: 'persistentRecursive', path: '/x' } as const;

describe('PersistentWatches', () => {
  it('requires every matching event, in order, before any newer response', () => {
    const watches = new PersistentWatches('client', () => log);
    watches.register({ ...persistent, zxid: 10 });
    watches.register({ ...recursive, zxid: 10 });
    expect(watches.checkEvent('nodeCreated', '/x/y')).toBe(true);
    expect(watches.checkEvent('nodeChildrenChanged', '/x')).toBe(true);
    expect(watches.checkEvent('nodeDataChanged', '/x/y')).toBe(true);
    expect(watches.checkEvent('nodeCreated', '/other')).toBe(false);
    watches.checkResponse(29);
    expect(() => watches.checkResponse(30)).toThrow(violationOf('watches are not missed'));
    watches.checkEvent('nodeDeleted', '/x/y');
    watches.checkEvent('nodeChildrenChanged', '/x');
    watches.checkEvent('nodeDeleted', '/x');
    watches.checkResponse(30);
  });

  it('detects duplicated and reordered events', () => {
    const watches = new PersistentWatches('client', () => log);
    watches.register({ ...recursive, zxid: 10 });
    watches.checkEvent('nodeCreated', '/x/y');
    expect(() => watches.checkEvent('nodeCreated', '/x/y')).toThrow(
      violationOf('watches tell what happened'),
    );
    expect(() => watches.checkEvent('nodeDeleted', '/x')).toThrow(violationOf('watches tell what happened'));
  });

  it('expects no events for changes made while disconnected', () => {
    const watches = new PersistentWatches('client', () => log);
    watches.register({ ...recursive, zxid: 5 });
    expect(watches.startRestore()).toEqual({ persistent: [], persistentRecursive: ['/x'] });
    expect(watches.checkEvent('nodeCreated', '/x')).toBe(false);
    watches.finishRestore(20);
    watches.checkResponse(29);
    expect(watches.checkEvent('nodeDeleted', '/x/y')).toBe(true);
  });

  it('keeps a watch until it is removed or the session ends', () => {
    const watches = new PersistentWatches('client', () => log);
    watches.register({ ...persistent, zxid: 10 });
    watches.checkRemoval(persistent, true);
    watches.checkRemoval(persistent, false);
    expect(() => watches.checkRemoval(persistent, true)).toThrow(
      violationOf('watches last until they are removed'),
    );
    watches.register({ ...persistent, zxid: 10 });
    expect(() => watches.checkRemoval(persistent, false)).toThrow(
      violationOf('watches last until they are removed'),
    );
    watches.register({ ...persistent, zxid: 10 });
    watches.clear();
    watches.checkResponse(30);
  });
});
