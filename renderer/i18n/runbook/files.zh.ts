/** The Simplified Chinese runbook pages by file path. */
import { withFixes } from '../../../cluster/api/runbook/runbook-fixes.ts';
import { inChinese } from '../../../cluster/i18n/chinese.ts';

const texts = import.meta.glob<string>('./*.md', { query: '?raw', import: 'default', eager: true });

export const files = Object.fromEntries(
  Object.entries(texts).map(([path, text]) => [path, withFixes(path, text, inChinese)]),
);
