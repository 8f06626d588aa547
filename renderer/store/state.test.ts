import { describe, expect, it } from 'vitest';
import type { ZnodeValue } from '#api/tree/znode.ts';
import { decodeBytes } from '#renderer/format/bytes.ts';
import { contentBytes } from '#renderer/format/value-content.ts';
import type { Action } from './action.ts';
import { defaultMetricsPreferences } from './metrics-preferences.ts';
import { initialPreferences, parsePreferences } from './preferences.ts';
import { parseRoute, type Route, routeHash } from './route.ts';
import { cutLinks, cutPairs, selectTheme } from './selectors.ts';
import { type AppState, initialState, reduce } from './state.ts';
import { noon, sampleEnsemble, sampleEvent, sampleMember, sampleZnode } from './testing/samples.ts';
import { isChanged } from './znode-edit.ts';

const fresh = initialState(initialPreferences('en', 'light'), noon);
const run = (actions: readonly Action[], from: AppState = fresh) => actions.reduce(reduce, from);
const decodedValue = (value: ZnodeValue) => ({ value, compression: null, bytes: decodeBytes(value.data) });
const text = (typed: string) => ({ kind: 'text', text: typed, lineEnd: 'lf' }) as const;
const opened = (instance: string): Action => ({
  kind: 'connection.opened',
  instance,
  dataFolder: '/data',
  purpose: 'ensemble',
  startedAtMs: noon,
  atMs: noon,
});
const lost: Action = { kind: 'connection.lost', closing: false, retryAtMs: noon + 500, atMs: noon };

describe('connection', () => {
  it('keeps the original disconnect time across retries', () => {
    const state = run([opened('a'), lost, { ...lost, atMs: noon + 9_000, retryAtMs: noon + 14_000 }]);
    expect(state.connection).toMatchObject({ kind: 'reconnecting', sinceMs: noon, retryAtMs: noon + 14_000 });
  });

  it('keeps its state when reconnecting to the same instance', () => {
    const state = run([
      opened('a'),
      { kind: 'ensemble.updated', ensemble: sampleEnsemble(), atMs: noon },
      lost,
      opened('a'),
    ]);
    expect(state.ensemble.view?.leader).toBe(2);
  });

  it('clears server state but keeps drafts when the instance changes', () => {
    const state = run([
      opened('a'),
      { kind: 'ensemble.updated', ensemble: sampleEnsemble(), atMs: noon },
      { kind: 'timeline.replaced', events: [sampleEvent(9)] },
      { kind: 'edit.started', base: decodedValue(sampleZnode('/a', 'x')) },
      lost,
      opened('b'),
    ]);
    expect(state.ensemble.view).toBeNull();
    expect(state.eventList.last).toBe(0);
    expect([...state.drafts.keys()]).toEqual(['/a']);
  });
});

describe('ensemble', () => {
  it('records the time of a leader change and the previous leader', () => {
    const state = run([
      { kind: 'ensemble.updated', ensemble: sampleEnsemble(), atMs: noon },
      { kind: 'ensemble.updated', ensemble: sampleEnsemble({ leader: 3, term: 4 }), atMs: noon + 80 },
    ]);
    expect(state.ensemble).toMatchObject({ leaderChangedAtMs: noon + 80, previousLeader: 2 });
  });

  it('counts a cut link once when both ends report it', () => {
    const members = [
      sampleMember(1, { blocked: { to: [2], from: [2] } }),
      sampleMember(2, { blocked: { to: [1], from: [1] } }),
    ];
    expect([...cutLinks(members)].sort()).toEqual(['1>2', '2>1']);
    expect(cutPairs(members)).toBe(1);
  });
});

describe('timeline', () => {
  it('ignores duplicate events from a resumed subscription', () => {
    const state = run([
      { kind: 'timeline.replaced', events: [sampleEvent(1), sampleEvent(2)] },
      { kind: 'timeline.continued', events: [sampleEvent(2), sampleEvent(3)] },
    ]);
    expect(state.eventList.events.map(({ sequence }) => sequence)).toEqual([1, 2, 3]);
  });

  it('limits the number of stored events', () => {
    const events = Array.from({ length: 5_000 }, (_, at) => sampleEvent(at + 1));
    expect(run([{ kind: 'timeline.continued', events }]).eventList.events).toHaveLength(2_000);
  });
});

describe('notices', () => {
  const started: Action = { kind: 'operation.started', id: 1, operation: { kind: 'heal' }, atMs: noon };

  it('expire after a success', () => {
    const done = run([started, { kind: 'operation.finished', id: 1, atMs: noon }]);
    expect(run([{ kind: 'clock.ticked', nowMs: noon + 4_000 }], done).notices).toHaveLength(1);
    expect(run([{ kind: 'clock.ticked', nowMs: noon + 4_001 }], done).notices).toHaveLength(0);
  });

  it('drop a failure when the same operation is tried again', () => {
    const failure = { code: 'noQuorum', what: '' } as const;
    const failed = run([started, { kind: 'operation.failed', id: 1, failure, atMs: noon }]);
    expect(run([{ ...started, id: 2 }], failed).notices.map(({ id }) => id)).toEqual([2]);
  });

  it('stay after a failure until dismissed', () => {
    const failure = { code: 'noQuorum', what: '' } as const;
    const failed = run([
      started,
      { kind: 'operation.failed', id: 1, failure, atMs: noon },
      { kind: 'clock.ticked', nowMs: noon + 99_000 },
    ]);
    expect(failed.notices).toHaveLength(1);
    expect(run([{ kind: 'notice.dismissed', id: 1 }], failed).notices).toEqual([]);
  });
});

describe('draft', () => {
  const base = sampleZnode('/a', 'one\n');
  const editStarted: Action = { kind: 'edit.started', base: decodedValue(base) };

  it('is unchanged until its content is edited', () => {
    const draft = run([editStarted]).drafts.get('/a');
    expect(draft && isChanged(draft)).toBe(false);
    const typed = run([editStarted, { kind: 'edit.typed', path: '/a', content: text('two') }]).drafts.get(
      '/a',
    );
    expect(typed && isChanged(typed)).toBe(true);
    expect(typed && new TextDecoder().decode(contentBytes(typed.content))).toBe('two');
  });

  it('survives a conflict and takes the new version as its base when it is rebased', () => {
    const theirs = decodedValue(sampleZnode('/a', 'theirs', { version: 4 }));
    const state = run([
      editStarted,
      { kind: 'edit.typed', path: '/a', content: text('mine') },
      { kind: 'edit.submitted', path: '/a' },
      { kind: 'edit.conflicted', path: '/a', theirs },
      { kind: 'edit.rebased', theirs, content: text('merged') },
    ]);
    expect(state.drafts.get('/a')).toMatchObject({
      content: { text: 'merged' },
      base: { value: { stat: { version: 4 } } },
      stage: { kind: 'reviewing' },
    });
  });

  it('opens binary data in the hex view', () => {
    const binary = { ...base, data: { base64: '/w==', length: 1 } };
    expect(run([{ kind: 'edit.started', base: decodedValue(binary) }]).drafts.get('/a')).toMatchObject({
      view: 'hex',
      content: { kind: 'bytes', bytes: Uint8Array.of(255) },
    });
  });
});

describe('routes', () => {
  const routes: readonly Route[] = [
    { screen: 'overview', member: null },
    { screen: 'overview', member: 3 },
    { screen: 'znodes', path: '/' },
    { screen: 'znodes', path: '/a b/订单/x?y#z%' },
    { screen: 'znodes', path: '/a', beside: ['/b c/订单?&%', '/d'] },
    { screen: 'znodes', path: '/', beside: [] },
    { screen: 'log', index: 12, member: 2 },
    { screen: 'log', index: null, member: null },
    { screen: 'settings', section: 'shortcuts', find: null },
  ];

  it('round-trip through the URL fragment', () => {
    expect(routes.map(routeHash).map(parseRoute)).toEqual(routes);
  });

  it('fall back to defaults when invalid', () => {
    expect(parseRoute('#/nonsense')).toEqual({ screen: 'overview', member: null });
    expect(parseRoute('#/log?index=-4')).toEqual({ screen: 'log', index: null, member: null });
  });
});

describe('preferences', () => {
  it('are validated when read from storage', () => {
    expect(
      parsePreferences({ theme: 'dark', language: 'xx', timelineHeight: 9999, timelineOpen: false }),
    ).toEqual({
      theme: 'dark',
      surprise: { engine: null, level: null, unassisted: false },
      timelineHeight: 480,
      shortcuts: {},
      finishedLessons: [],
      readOnly: false,
      recent: [],
      metrics: defaultMetricsPreferences,
    });
    expect(parsePreferences({ shortcuts: { 'go.log': 'g y', 'go.nowhere': 'x' } }).shortcuts).toEqual({
      'go.log': 'g y',
    });
    expect(parsePreferences({ theme: 7 }).theme).toBeUndefined();
  });

  it('follow the system unless a theme was chosen', () => {
    const dark = run([{ kind: 'systemTheme.changed', theme: 'dark' }]);
    expect(selectTheme(dark)).toBe('dark');
    expect(selectTheme(run([{ kind: 'preference.changed', change: { theme: 'light' } }], dark))).toBe(
      'light',
    );
  });
});
