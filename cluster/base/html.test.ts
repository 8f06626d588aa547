import { expect, it } from 'vitest';
import { html } from './html.ts';

it('escapes strings but not nested templates', () => {
  const items = ['<b>', 'a & "b"'].map((text) => html`<li title="${text}">${text}</li>`);
  expect(html`<ul>${items}</ul>${2}`.text).toBe(
    '<ul><li title="&lt;b&gt;">&lt;b&gt;</li><li title="a &amp; &quot;b&quot;">a &amp; &quot;b&quot;</li></ul>2',
  );
});
