// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { readHistory } from './history-read.ts';

function read(text: string) {
  const history = readHistory(text, 'h');
  if (!history.ok) throw new Error(`${history.error.place}: ${history.error.message}`);
  return history.value.events.map(({ process, type, f, key, value }) => [process, type, f, key, value]);
}

function errorOf(text: string): string {
  const history = readHistory(text, 'h');
  return history.ok ? 'no error' : `${history.error.place}: ${history.error.message}`;
}

const expected = [
  [0, 'invoke', 'write', null, 3],
  [0, 'ok', 'write', null, 3],
  [1, 'invoke', 'cas', null, [3, 4]],
  [1, 'info', 'cas', null, [3, 4]],
];

describe('readHistory', () => {
  it('reads JSON lines and skips blank lines', () => {
    const text = `{"process":0,"type":"invoke","f":"write","value":3}
{"process":0,"type":"ok","f":"write","value":3}

{"process":1,"type":"invoke","f":"cas","value":[3,4]}
{"process":1,"type":"info","f":"cas","value":[3,4],"error":"timeout"}
`;
    expect(read(text)).toEqual(expected);
  });

  it('reads a JSON array with keyword names and field aliases', () => {
    const text = `[{":process":0,":type":":invoke",":f":":write",":value":3},
      {"thread":0,"type":"OK","op":"write","v":3,"index":1},
      {"client":1,"type":"invoke","operation":"cas","value":[3,4]}, {"process":1,"type":"info","f":"cas","value":[3,4]}]`;
    expect(read(text)).toEqual(expected);
  });

  it.each([
    ['lines', (forms: readonly string[]) => forms.join('\n')],
    ['one vector', (forms: readonly string[]) => `; recorded\n[${forms.join('\n ')}]\n`],
    [
      'a list of records',
      (forms: readonly string[]) => `(${forms.map((form) => `#jepsen.history.Op${form}`).join(' ')})`,
    ],
    ['several vectors', (forms: readonly string[]) => forms.map((form) => `[${form}]`).join('\n')],
  ])('reads EDN maps in %s', (_, join) => {
    const forms = [
      '{:process 0, :type :invoke, :f :write, :value 3, :index 0, :time 1200000}',
      '{:process 0 :type :ok :f :write :value 3N #_:left-out}',
      '{:process 1, :type :invoke, :f :cas, :value (3 4)}',
      '{:process 1, :type :info, :f :cas, :value [3 4], :error [:timeout "no \\"answer\\""]}',
    ];
    expect(read(join(forms))).toEqual(expected);
  });

  it('reads a Jepsen log, skipping unrelated lines and nemesis events', () => {
    const text = `INFO  jepsen.core - Worker 1 starting
INFO  jepsen.util - 0\t:invoke\t:write\t3
INFO  jepsen.util - :nemesis\t:info\t:start\t"cut off n1"
0\t:ok\t:write\t3
INFO [2020-01-01 10:00:00,000] jepsen worker 1 - jepsen.util 1\t:invoke\t:cas\t[3 4]
1\t:info\t:cas\t[3 4]\tindeterminate: timeout`;
    expect(read(text)).toEqual(expected);
    expect(readHistory(text, 'h')).toMatchObject({ value: { skipped: 1 } });
  });

  it('reads time as nanoseconds and timeMs as milliseconds', () => {
    const history = readHistory(
      '{"process":0,"type":"invoke","f":"read","time":2500000}\n{"process":1,"type":"invoke","f":"read","timeMs":3}',
      'h',
    );
    expect(history.ok && history.value.events.map(({ timeMs }) => timeMs)).toEqual([2.5, 3]);
  });

  it('splits [key, value] pairs if every invocation has one', () => {
    const text = `{:process 0, :type :invoke, :f :read, :value [7 nil]}
{:process 1, :type :invoke, :f :cas, :value ["x" [1 2]]}
{:process 0, :type :ok, :f :read, :value [7 nil]}
{:process 1, :type :fail, :f :cas, :value ["x" [1 2]]}`;
    expect(read(text)).toEqual([
      [0, 'invoke', 'read', '7', null],
      [1, 'invoke', 'cas', 'x', [1, 2]],
      [0, 'ok', 'read', '7', null],
      [1, 'fail', 'cas', 'x', [1, 2]],
    ]);
  });

  it.each([
    '{:process 0, :type :invoke, :f :cas, :value [0 3]}',
    '{:process 0, :type :invoke, :f :cas, :value [0 3]}\n{:process 1, :type :invoke, :f :read, :value nil}',
    '{:process 0, :type :invoke, :f :cas, :value [0 3]}\n{:process 1, :type :invoke, :f :write, :value [0 1]}',
  ])('does not mistake cas arguments for a key and value (%s)', (text) => {
    expect(read(text)[0]).toEqual([0, 'invoke', 'cas', null, [0, 3]]);
  });

  it('sorts events by index if all have one', () => {
    const text = `{"process":0,"type":"ok","f":"read","value":1,"index":1}
{"process":0,"type":"invoke","f":"read","value":null,"index":0}`;
    expect(read(text).map(([, type]) => type)).toEqual(['invoke', 'ok']);
  });
});

describe('format errors', () => {
  it.each([
    ['', 'h: empty input; expected one event per line.'],
    [
      '{"process":0,"type":"invoke"',
      'h:1: "{\\"process\\":0,\\"type\\":\\"invoke\\"" is not JSON; expected one object per line.',
    ],
    ['{"type":"invoke","f":"read"}', 'h:1: missing "process"; expected a client number or name.'],
    ['{"process":0,"f":"read"}', 'h:1: missing "type"; expected invoke, ok, fail or info.'],
    [
      '{"process":0,"type":"done","f":"read"}',
      'h:1: invalid type "done"; expected invoke, ok, fail or info.',
    ],
    ['\n{"process":0,"type":"ok"}', 'h:2: missing "f"; expected an operation name.'],
    ['{:process 0\n:type :ok', 'h:2: invalid EDN: unclosed collection; expected }.'],
    ['[{:process 0 :type :invoke :f :read}\n}', 'h:2: invalid EDN: unmatched "}".'],
    ['{:process}', 'h:1: invalid EDN: map key without a value.'],
    ['[1 2]', 'h:1: 1 is not an event; expected an object.'],
    ['[{"process":0', 'h: invalid JSON array; expected [{…}, {…}].'],
  ])('reports the location and cause for %j', (text, message) => {
    expect(errorOf(text)).toBe(message);
  });

  it('shows an example event if the format is not recognized', () => {
    expect(errorOf('hello\nthere')).toMatch(
      /^h:1: "hello" is not an event; expected JSON lines such as \{"process":0/,
    );
  });

  it('rejects deep nesting without overflowing the stack', () => {
    expect(errorOf('['.repeat(100_000))).toBe('h:1: invalid EDN: more than 200 levels of nesting.');
    const deep = `${'['.repeat(9_000)}${']'.repeat(9_000)}`;
    expect(errorOf(`{"process":0,"type":"invoke","f":"write","value":${deep}}`)).toBe(
      'h:1: more than 200 levels of nesting.',
    );
  });
});
