// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import type { HistoryEvent, Value } from '../../history.ts';
import { checkLinearizable } from '../checker.ts';
import { drawFailure } from './draw.ts';

const event = (process: string, type: HistoryEvent['type'], f: string, value: Value): HistoryEvent => {
  return { process, type, f, key: null, value, timeMs: 1.5 };
};

function draw(written: Value): string {
  const result = checkLinearizable(
    [
      event('<a>', 'invoke', 'write', written),
      event('<a>', 'ok', 'write', written),
      event('b', 'invoke', 'cas', [7, null]),
      event('c', 'invoke', 'read', null),
      event('c', 'ok', 'read', null),
    ],
    { model: 'register', monotonicMs: () => 0 },
  );
  if (!result.ok || result.value.failure === null) throw new Error('expected a failure');
  return drawFailure(result.value.failure, 'h & co');
}

describe('counterexample page', () => {
  it('loads no external resources', () => {
    expect(draw(1)).not.toMatch(/https?:|src=|href=|url\(|@import|<script/);
  });

  it('draws a lane per process and highlights the violating operation', () => {
    const page = draw(1);
    expect([...page.matchAll(/class="lane"/g)].length).toBe(3);
    expect(page.match(/class="bar culprit"[^>]*><title>([^\n]*)/)?.[1]).toBe('process c: read nothing');
    expect(page).toContain('class="bar none open"');
  });

  it('includes a text version of the timeline', () => {
    const page = draw(1);
    expect(page).toMatch(
      /Before the first of these operations: <code>7<.code>, <code>nothing<.code>, <code>anything else<.code>/,
    );
    expect(page).toMatch(/At the violation: <code>1<\/code>/);
    expect(page).toContain('<td>read nothing</td><td>completed</td><td>cannot be linearized</td>');
    expect(page).toContain('<ol><li>process &lt;a&gt;: write 1</li></ol>');
  });

  it('supports dark mode', () => {
    expect(draw(1)).toContain('@media (prefers-color-scheme:dark)');
  });

  it('escapes recorded values', () => {
    expect(draw('</title><script>alert(1)</script>')).not.toContain('<script>');
  });
});
