// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { violationOf } from './testing/violation.ts';
import { type Change, SessionWatches } from './watches.ts';

/** `/x` is created at zxid 10, set at 20 and deleted at 30. */
const changes: Readonly<Record<string, readonly Change[]>> = {
  'data /x': [
    { zxid: 10, kind: 'nodeCreated' },
    { zxid: 20, kind: 'nodeDataChanged' },
    { zxid: 30, kind: 'nodeDeleted' },
  ],
  'child /x': [{ zxid: 30, kind: 'nodeDeleted' }],
  'child /': [
    { zxid: 10, kind: 'nodeChildrenChanged' },
    { zxid: 30, kind: 'nodeChildrenChanged' },
  ],
};

function createChecker(): SessionWatches {
  return new SessionWatches('client', {
    firstChange: (table, path, after) =>
      changes[`${table} ${path}`]?.find(({ zxid }) => zxid > after) ?? null,
    log: () => [{ zxid: 20, kind: 'nodeDataChanged', path: '/x' }],
  });
}

const watch = (table: 'data' | 'child', path: string, zxid: number, onAbsent = false) => ({
  table,
  path,
  zxid,
  onAbsent,
});

describe('SessionWatches', () => {
  it('accepts one event per watch before any newer response', () => {
    const session = createChecker();
    session.register(watch('data', '/x', 12));
    session.register(watch('child', '/', 12));
    session.checkResponse(19);
    session.checkEvent('nodeDataChanged', '/x');
    session.checkResponse(29);
    session.checkEvent('nodeChildrenChanged', '/');
    session.checkResponse(35);
  });

  it('consumes both the data and child watch on a deletion', () => {
    const session = createChecker();
    session.register(watch('data', '/x', 25));
    session.register(watch('child', '/x', 25));
    session.checkEvent('nodeDeleted', '/x');
    expect(() => session.checkEvent('nodeDeleted', '/x')).toThrow(violationOf('watches fire once'));
  });

  it('accepts a single event for a one-time and a persistent watch', () => {
    const session = createChecker();
    session.register(watch('data', '/x', 12));
    session.persistent.register({ mode: 'persistent', path: '/x', zxid: 12 });
    session.checkEvent('nodeDataChanged', '/x');
    session.checkResponse(20);
  });

  it('detects a missed event', () => {
    const session = createChecker();
    session.register(watch('data', '/x', 12));
    expect(() => session.checkResponse(20)).toThrow(violationOf('watches are not missed'));
  });

  it('detects an event without a watch or without a change', () => {
    expect(() => createChecker().checkEvent('nodeDeleted', '/x')).toThrow(violationOf('watches fire once'));
    const session = createChecker();
    session.register(watch('data', '/x', 31));
    expect(() => session.checkEvent('nodeDeleted', '/x')).toThrow(violationOf('watches tell what happened'));
  });

  it('requires the first change, except after a reconnect', () => {
    const session = createChecker();
    session.register(watch('data', '/x', 12));
    expect(() => session.checkEvent('nodeDeleted', '/x')).toThrow(violationOf('watches tell what happened'));
    const reconnected = createChecker();
    reconnected.register(watch('data', '/x', 12));
    expect(reconnected.startRestore()).toMatchObject({ data: ['/x'], exist: [], child: [] });
    reconnected.checkEvent('nodeDeleted', '/x');
    reconnected.finishRestore(35);
  });

  it('allows an exists watch to miss a create and delete while disconnected', () => {
    const session = createChecker();
    session.register(watch('data', '/x', 5, true));
    expect(session.startRestore()).toMatchObject({ data: [], exist: ['/x'], child: [] });
    session.finishRestore(35);
    session.checkResponse(40);
  });

  it('detects an event missed during a reconnect', () => {
    const session = createChecker();
    session.register(watch('child', '/', 12));
    session.startRestore();
    expect(() => session.finishRestore(30)).toThrow(violationOf('watches are not missed'));
  });

  it('clears watches when the session ends', () => {
    const session = createChecker();
    session.register(watch('data', '/x', 12));
    session.clear();
    session.checkResponse(40);
  });
});
