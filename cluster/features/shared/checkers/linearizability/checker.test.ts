// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { inChinese } from '#i18n/chinese.ts';
import type { HistoryEvent, Value } from '../history.ts';
import { readHistory } from '../history-read.ts';
import type { ModelName } from '../models/model.ts';
import { checkLinearizable, type LinearizabilityOptions, type LinearizabilityResult } from './checker.ts';
import { mulberry32, simulateHistory } from './testing/simulated-history.ts';

function checkEvents(
  model: ModelName,
  events: readonly HistoryEvent[],
  options: Partial<LinearizabilityOptions> = {},
): LinearizabilityResult {
  const result = checkLinearizable(events, { model, monotonicMs: () => performance.now(), ...options });
  if (!result.ok) throw new Error(result.error.message);
  return result.value;
}

/** Checks a history given as lines such as "0 call write 1" and "0 ok write 1". */
function check(model: ModelName, ...lines: readonly string[]): LinearizabilityResult {
  const records = lines.map((line) => {
    const [process = '', type = '', f = '', ...value] = line.split(' ');
    return JSON.stringify({
      process,
      type: type === 'call' ? 'invoke' : type,
      f,
      value: parseValue(value.join(' ')),
    });
  });
  const read = readHistory(records.join('\n'), 'h');
  if (!read.ok) throw new Error(read.error.message);
  return checkEvents(model, read.value.events);
}

const parseValue = (text: string): Value => (text === '' ? null : (JSON.parse(text) as Value));
const verdictOf = (...lines: readonly string[]) => check('register', ...lines).verdict;

describe('register model', () => {
  it('rejects a read of the old value after a read of the new one', () => {
    const base = ['0 call write 1', '1 call read', '1 ok read 1', '1 call read'];
    expect(verdictOf(...base, '1 ok read null', '0 ok write 1')).toBe('illegal');
    expect(verdictOf(...base, '1 ok read 1', '0 ok write 1')).toBe('ok');
  });

  it('accepts either order of concurrent writes if all readers agree', () => {
    const writes = ['0 call write 1', '1 call write 2', '0 ok write 1', '1 ok write 2'];
    expect(verdictOf(...writes, '2 call read', '2 ok read 1')).toBe('ok');
    expect(verdictOf(...writes, '2 call read', '2 ok read 2')).toBe('ok');
    expect(verdictOf(...writes, '2 call read', '2 ok read 1', '3 call read', '3 ok read 2')).toBe('illegal');
  });

  it('rejects a stale read after a completed write', () => {
    expect(
      verdictOf(
        '0 call write 1',
        '0 ok write 1',
        '0 call write 2',
        '0 ok write 2',
        '1 call read',
        '1 ok read 1',
      ),
    ).toBe('illegal');
  });

  it('rejects a read of a value that was never written', () => {
    expect(verdictOf('0 call read', '0 ok read 7')).toBe('illegal');
  });

  it('rejects a read of a future write', () => {
    expect(verdictOf('0 call read', '0 ok read 1', '1 call write 1', '1 ok write 1')).toBe('illegal');
  });

  it('starts with null or the given initial value', () => {
    const events: HistoryEvent[] = [
      { process: 0, type: 'invoke', f: 'read', key: null, value: null, timeMs: null },
      { process: 0, type: 'ok', f: 'read', key: null, value: 5, timeMs: null },
    ];
    expect(checkEvents('register', events).verdict).toBe('illegal');
    expect(checkEvents('register', events, { initial: 5 }).verdict).toBe('ok');
  });

  it('allows only one of two conflicting cas operations to succeed', () => {
    const setUp = ['0 call write 0', '0 ok write 0', '1 call cas [0,1]', '2 call cas [0,2]'];
    expect(verdictOf(...setUp, '1 ok cas [0,1]', '2 ok cas [0,2]')).toBe('illegal');
    expect(verdictOf(...setUp, '1 ok cas [0,1]', '2 fail cas [0,2]')).toBe('ok');
    expect(verdictOf(...setUp, '1 ok cas [0,1]', '2 info cas [0,2]')).toBe('ok');
  });

  it('rejects a lost cas update', () => {
    const swaps = ['0 call write 0', '0 ok write 0', '1 call cas [0,1]', '1 ok cas [0,1]'];
    expect(verdictOf(...swaps, '2 call read', '2 ok read 0')).toBe('illegal');
  });

  it('accepts a false cas result only if the value differs', () => {
    const setUp = ['0 call write 0', '0 ok write 0', '1 call cas [5,6]', '1 ok cas false'];
    expect(verdictOf(...setUp)).toBe('ok');
    expect(verdictOf('0 call write 5', '0 ok write 5', ...setUp.slice(2))).toBe('illegal');
  });
});

describe('unknown outcomes', () => {
  const crashed = ['0 call write 1', '0 info write 1', '1 call write 2', '1 ok write 2'];
  it('allows a write to take effect late', () => {
    expect(verdictOf(...crashed, '1 call read', '1 ok read 2', '1 call read', '1 ok read 1')).toBe('ok');
  });
  it('allows a write never to take effect', () => {
    expect(verdictOf(...crashed, '1 call read', '1 ok read 2')).toBe('ok');
  });
  it('rejects a write that takes effect twice', () => {
    const reads = [
      '1 call read',
      '1 ok read 1',
      '1 call write 2',
      '1 ok write 2',
      '1 call read',
      '1 ok read 1',
    ];
    expect(verdictOf(...crashed, ...reads)).toBe('illegal');
  });
  it('rejects a failed write that takes effect', () => {
    expect(verdictOf('0 call write 1', '0 fail write 1', '1 call read', '1 ok read 1')).toBe('illegal');
  });
  it('ignores a read without a response', () => {
    expect(verdictOf('0 call read', '0 info read 9', '1 call read', '1 ok read null')).toBe('ok');
  });
});

describe('kv model', () => {
  it('treats keys independently', () => {
    const verdict = check(
      'kv',
      '0 call put ["x",1]',
      '0 ok put ["x",1]',
      '0 call get ["y",null]',
      '0 ok get ["y",null]',
    );
    expect([verdict.verdict, verdict.keys]).toEqual(['ok', 2]);
  });
  it('supports append, delete and cas', () => {
    expect(
      check(
        'kv',
        '0 call append "a"',
        '0 ok append',
        '0 call append "b"',
        '0 ok append',
        '1 call get',
        '1 ok get "ab"',
      ).verdict,
    ).toBe('ok');
    expect(
      check(
        'kv',
        '0 call append "a"',
        '0 ok append',
        '0 call append "b"',
        '0 ok append',
        '1 call get',
        '1 ok get "ba"',
      ).verdict,
    ).toBe('illegal');
    expect(
      check('kv', '0 call put 1', '0 ok put', '0 call delete', '0 ok delete', '1 call get', '1 ok get null')
        .verdict,
    ).toBe('ok');
    expect(
      check('kv', '0 call put 1', '0 ok put', '0 call cas [1,2]', '0 ok cas', '1 call get', '1 ok get 1')
        .verdict,
    ).toBe('illegal');
  });
  it('equates null and the empty string only in histories with appends', () => {
    expect(check('kv', '0 call get', '0 ok get ""', '0 call append "a"', '0 ok append').verdict).toBe('ok');
    expect(check('kv', '0 call get', '0 ok get ""').verdict).toBe('illegal');
  });
});

describe('znode model', () => {
  const created = ['0 call create {"data":"a"}', '0 ok create {}'];
  const verdict = (...lines: readonly string[]) => check('znode', ...created, ...lines).verdict;
  it('increments the version on each write', () => {
    expect(
      verdict(
        '0 call setData {"data":"b","version":0}',
        '0 ok setData {"version":1}',
        '1 call getData',
        '1 ok getData {"data":"b","version":1}',
      ),
    ).toBe('ok');
    expect(verdict('0 call setData {"data":"b","version":0}', '0 ok setData {"version":2}')).toBe('illegal');
  });
  it('allows only one of two conditional writes to succeed', () => {
    const calls = [
      '1 call setData {"data":"b","version":0}',
      '2 call setData {"data":"c","version":0}',
      '1 ok setData {"version":1}',
    ];
    expect(verdict(...calls, '2 ok setData {"error":"badVersion"}')).toBe('ok');
    expect(verdict(...calls, '2 ok setData {"version":1}')).toBe('illegal');
  });
  it('checks error responses against the state', () => {
    expect(
      verdict(
        '1 call create {"data":"b"}',
        '1 ok create {"error":"nodeExists"}',
        '1 call delete {"version":-1}',
        '1 ok delete {}',
        '1 call exists',
        '1 ok exists null',
      ),
    ).toBe('ok');
    expect(verdict('1 call exists', '1 ok exists null')).toBe('illegal');
    expect(verdict('1 call getData', '1 ok getData {"error":"noNode"}')).toBe('illegal');
    expect(verdict('1 call create {"data":"b"}', '1 ok create {"error":"noNode"}')).toBe('illegal');
    expect(verdict('1 call delete {"version":3}', '1 ok delete {"error":"badVersion"}')).toBe('ok');
    expect(verdict('1 call delete {"version":0}', '1 ok delete {"error":"badVersion"}')).toBe('illegal');
  });
});

describe('check result', () => {
  it('pluralizes and translates the counts', () => {
    const put = (key: string) => [`0 call put ["${key}",1]`, `0 ok put ["${key}",1]`];
    expect(String(check('kv', ...put('x')).summary)).toBe('1 operation on 1 object is linearizable.');
    const { summary } = check('kv', ...put('x'), ...put('x'), ...put('y'));
    expect(String(summary)).toBe('3 operations on 2 objects are linearizable.');
    expect(inChinese(summary)).toBe('2 个对象上的 3 个操作满足线性一致性。');
  });

  it('reports an operation that the model does not support', () => {
    const events: HistoryEvent[] = [
      { process: 0, type: 'invoke', f: 'enqueue', key: null, value: 1, timeMs: null },
    ];
    expect(checkLinearizable(events, { model: 'register', monotonicMs: () => 0 })).toEqual({
      ok: false,
      error: {
        place: 'event 1',
        message: 'the model register has no operation "enqueue"; expected read, write or cas.',
      },
    });
  });

  it('shrinks a long history to a minimal counterexample', () => {
    const events = simulateHistory({
      model: 'register',
      processes: 10,
      operations: 1_000,
      values: 0,
      keys: 1,
      unknown: 0.02,
      only: ['read', 'write'],
      random: mulberry32(3),
    });
    const stale: HistoryEvent[] = [
      ...[1, 2].flatMap((value): HistoryEvent[] => [
        { process: 'w', type: 'invoke', f: 'write', key: 'k0', value: -value, timeMs: null },
        { process: 'w', type: 'ok', f: 'write', key: 'k0', value: -value, timeMs: null },
      ]),
      { process: 'r', type: 'invoke', f: 'read', key: 'k0', value: null, timeMs: null },
      { process: 'r', type: 'ok', f: 'read', key: 'k0', value: -1, timeMs: null },
    ];
    const { verdict, illegalKeys, failure } = checkEvents('register', [
      ...events.slice(0, 900),
      ...stale,
      ...events.slice(900),
    ]);
    expect([verdict, illegalKeys]).toEqual(['illegal', ['k0']]);
    expect(failure?.window.map(({ process, text, isCulprit }) => [process, text, isCulprit])).toEqual([
      ['w', 'write -2', false],
      ['r', 'read -1', true],
    ]);
  });

  it('is unknown at the time or memory limit', () => {
    const events = simulateHistory({
      model: 'register',
      processes: 30,
      operations: 3_000,
      values: 5,
      keys: 1,
      unknown: 0,
      random: mulberry32(1),
    });
    let ms = 0;
    const late = checkEvents('register', events, { monotonicMs: () => (ms += 10), budgetMs: 5 });
    expect([late.verdict, String(late.summary)]).toEqual([
      'unknown',
      expect.stringContaining('timed out after 0.005 s'),
    ]);
    const narrow = checkEvents('register', events, { widthMax: 1 });
    expect([narrow.verdict, String(narrow.summary)]).toEqual([
      'unknown',
      expect.stringContaining('memory limit'),
    ]);
  });
});
