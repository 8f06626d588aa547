import { describe, expect, it } from 'vitest';
import { inEnglish } from '#base/testing/in-english.ts';
import { base64ByteLength, decimalId, encodedBytes } from './bytes.ts';
import { type CommandName, commands, isCommandName, parseInput, parseOutput } from './commands.ts';
import { parseClientMessage, parseServerMessage } from './messages.ts';
import { copiesMax } from './outage/data-copies.ts';
import { view } from './views.ts';

describe('bytes', () => {
  it.each([
    ['', 0],
    ['AA==', 1],
    ['AAA=', 2],
    ['AAAA', 3],
  ])('%j decodes to %d bytes', (base64, length) => {
    expect(base64ByteLength(base64)).toBe(length);
    expect(encodedBytes.safeParse({ base64, length }).success).toBe(true);
    expect(encodedBytes.safeParse({ base64, length: length + 1 }).success).toBe(false);
  });

  it.each(['A', '====', 'AA=A', 'ÄÄ==', 'AA==\n'])('%j is not base64', (base64) => {
    expect(encodedBytes.safeParse({ base64, length: 1 }).success).toBe(false);
  });

  it('accepts 64-bit ids as decimal strings only', () => {
    const accepts = (id: string): boolean => decimalId.safeParse(id).success;
    expect(['0', '18446744073709551615'].every(accepts)).toBe(true);
    expect(['', '-1', '01', '1.5', '0x1', '1e3'].some(accepts)).toBe(false);
  });
});

describe('the command table', () => {
  const badInputs: readonly (readonly [CommandName, unknown])[] = [
    ['ensemble.read', null],
    ['timeline.read', { after: -1 }],
    ['member.start', { member: 0 }],
    ['member.kill', { member: 256 }],
    ['member.kill', { member: '1' }],
    ['partition', { groups: [] }],
    ['partition', { groups: [[1], []] }],
    ['znode.get', { path: 'a' }],
    ['znode.get', { path: `/${'a'.repeat(70_000)}` }],
    ['znode.children', { path: '/', offset: 0, limit: 1_001, detail: 'names' }],
    ['znode.children', { path: '/', offset: 0.5, limit: 1, detail: 'names' }],
    [
      'znode.create',
      { path: '/a//', data: { base64: '', length: 0 }, mode: 'persistentSequential', acl: null },
    ],
    ['znode.create', { path: '/a', data: { base64: 'AA==', length: 2 }, mode: 'persistent', acl: null }],
    ['znode.create', { path: '/a', data: { base64: '', length: 0 }, mode: 'forever', acl: null }],
    ['znode.create', { path: '/a', data: { base64: '', length: 0 }, mode: 'persistent', acl: [] }],
    ['znode.set', { path: '/a', data: { base64: '', length: 0 }, version: -2 }],
    ['znode.delete', { path: '/a' }],
    ['log.read', { member: 1, from: 0, count: 1 }],
    ['log.read', { member: 1, from: null, count: 1_001 }],
  ];

  it.each(badInputs)('rejects %s with the input %j', (name, input) => {
    expect(parseInput(name, input).ok).toBe(false);
  });

  it('accepts an empty name for a sequential znode', () => {
    const input = {
      path: '/queue/',
      data: { base64: '', length: 0 },
      mode: 'persistentSequential',
      acl: null,
    };
    expect(parseInput('znode.create', input).ok).toBe(true);
  });

  it('validates output against the schema', () => {
    expect(parseOutput('member.kill', null)).toEqual({ ok: true, value: null });
    expect(inEnglish(parseOutput('znode.create', { path: 1 }))).toEqual({
      ok: false,
      error: 'path: expected a string',
    });
  });

  it('does not treat inherited properties as commands', () => {
    expect(Object.keys(commands).every(isCommandName)).toBe(true);
    expect(['constructor', 'toString', '__proto__', ''].some(isCommandName)).toBe(false);
  });
});

describe('messages', () => {
  it('round-trip through JSON', () => {
    const message = { kind: 'subscribe', id: 1, view: { kind: 'events', after: 0 } } as const;
    expect(parseClientMessage(JSON.stringify(message))).toEqual({ ok: true, value: message });
    const response = { kind: 'result', id: 1, output: { anything: [null] } } as const;
    expect(parseServerMessage(JSON.stringify(response))).toEqual({ ok: true, value: response });
  });

  it.each([
    '',
    'null',
    '[]',
    '{}',
    '{"kind":"welcome"}',
    '{"kind":"subscribe","id":1,"view":{"kind":"disk"}}',
  ])('%j is not a valid client message', (text) => {
    expect(parseClientMessage(text).ok).toBe(false);
  });

  it('a log view requires at least one member, and at most one for each copy', () => {
    const accepts = (members: readonly number[]): boolean => view.safeParse({ kind: 'log', members }).success;
    expect([
      accepts([]),
      accepts([1]),
      accepts(Array.from({ length: copiesMax + 1 }, (_, index) => index + 1)),
    ]).toEqual([false, true, false]);
  });
});
