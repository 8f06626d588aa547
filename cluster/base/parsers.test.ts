/** Property tests for the parsers of user input. */
// @module-tag sampled
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { escapeControls } from './command-text.ts';
import { formatConnectString, formatServer, parseConnectString } from './connect-string.ts';
import { parseDurationMs } from './duration.ts';
import { parseId } from './ids.ts';
import { inEnglish } from './testing/in-english.ts';
import { TextFileDecoder } from './text-format.ts';

function forAll<Value>(values: fc.Arbitrary<Value>, check: (value: Value) => void): void {
  fc.assert(
    fc.property(values, (value) => void check(value)),
    { seed: 15, numRuns: 300 },
  );
}

it('reads a duration in any unit', () => {
  const units = fc.constantFrom(...Object.entries({ ms: 1, s: 1e3, m: 6e4, min: 6e4, h: 36e5, d: 864e5 }));
  forAll(fc.tuple(fc.nat(99_999), fc.constantFrom('', ' '), units), ([count, space, [unit, ms]]) => {
    expect(parseDurationMs(`${count}${space}${unit}`)).toBe(count * ms);
    expect(parseDurationMs(`${count}.5${unit}`)).toBe(Math.round((count + 0.5) * ms));
    for (const wrong of [`-${count}${unit}`, `${count}`, `${count},5${unit}`])
      expect(parseDurationMs(wrong)).toBeNull();
  });
});

it('reads a 64-bit id exactly, in decimal or hexadecimal', () => {
  forAll(fc.bigInt(0n, 2n ** 63n - 1n), (id) => {
    const hex = id.toString(16);
    const forms = [`${id}`, ` 0x${hex} `, `0X${hex.toUpperCase()}`, ...(/[a-f]/.test(hex) ? [hex] : [])];
    for (const form of forms) expect(parseId(form)).toBe(String(id));
    expect(parseId(`${hex}g`)).toBeNull();
  });
});

describe('a connection string', () => {
  const server = fc.record({
    host: fc.oneof(fc.domain(), fc.ipV4(), fc.ipV6()),
    port: fc.integer({ min: 1, max: 65_535 }),
  });
  const targets = fc.record({
    servers: fc.array(server, { minLength: 1 }),
    chroot: fc.constantFrom('', '/q', '/a b/c,d', '/群'),
  });

  it('parses the same with a scheme, spaces or a trailing slash', () => {
    const styles = fc.tuple(
      fc.constantFrom('', ' ', 'zk://'),
      fc.constantFrom(',', ', ', ',,'),
      fc.constantFrom('', '/'),
    );
    forAll(fc.tuple(targets, styles), ([value, [prefix, separator, suffix]]) => {
      const input = prefix + value.servers.map(formatServer).join(separator) + value.chroot + suffix;
      expect(parseConnectString(input)).toEqual({ ok: true, value });
      expect(parseConnectString(formatConnectString(value))).toEqual({ ok: true, value });
    });
  });

  it.each([
    ['a:1/app,b:2/app', 'after the last server: a:1,b:2/app'],
    ['a/app, b/app', 'after the last server: a,b/app'],
    ['http://a:1', 'Remove "http://"'],
    ['a;b', 'is not host:port'],
  ])('is rejected: %s', (input, reason) => {
    expect(inEnglish(parseConnectString(input))).toEqual({
      ok: false,
      error: expect.stringContaining(reason),
    });
  });
});

describe('a text file', () => {
  const lines = fc.array(
    fc.string({ unit: 'grapheme' }).map((line) => `/${line}`),
    { minLength: 1 },
  );
  const chunkSizes = fc.integer({ min: 2, max: 40 });
  const encoders = fc.constantFrom<(text: string) => Uint8Array>(
    (text) => Buffer.from(text),
    (text) => Buffer.from(`\ufeff${text}`),
    (text) => Buffer.from(`\ufeff${text}`, 'utf16le'),
    (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
  );

  function decode(bytes: Uint8Array, size: number): string {
    const decoder = new TextFileDecoder();
    let text = '';
    for (let i = 0; i < bytes.length; i += size)
      text += decoder.decode(bytes.subarray(i, i + size), i + size >= bytes.length);
    return text;
  }

  it('decodes the same for every encoding, line ending and chunk size', () => {
    const styles = fc.tuple(encoders, fc.constantFrom('\n', '\r\n', '\r'));
    forAll(fc.tuple(lines, styles, chunkSizes), ([content, [encode, end], size]) => {
      expect(decode(encode(content.join(end)), size)).toBe(content.join('\n'));
    });
  });

  it.each(['/a\n/b', '/é\n/b'])(
    'is rejected with the likely cause if %j is UTF-16 without a mark',
    (text) => {
      for (const bytes of [Buffer.from(text, 'utf16le'), Buffer.from(text, 'utf16le').swap16()])
        expect(() => decode(bytes, 40)).toThrow(
          /line 1 .*UTF-16 without a byte order mark; save it as UTF-8/,
        );
    },
  );

  it('is rejected with the number of the first invalid line', () => {
    forAll(fc.tuple(lines, chunkSizes), ([content, size]) => {
      const bytes = Buffer.concat([Buffer.from(content.join('\r\n')), Buffer.from('\ncafé\nend', 'latin1')]);
      expect(() => decode(bytes, size)).toThrow(`line ${content.length + 1} is not UTF-8`);
    });
  });
});

it('escapes every control character, and keeps JSON valid', () => {
  forAll(fc.string({ unit: fc.nat(0xff).map((code) => String.fromCharCode(code)) }), (text) => {
    expect(escapeControls(text).replace(/[\n\t]/g, '')).not.toMatch(/\p{Cc}/u);
    expect(JSON.parse(escapeControls(JSON.stringify(text)))).toBe(text);
  });
});
