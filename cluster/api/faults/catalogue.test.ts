import { describe, expect, it } from 'vitest';
import { inChinese } from '#i18n/chinese.ts';
import type { LocalizedMessage } from '#i18n/message.ts';
import { faultKinds as chineseTexts } from '#i18n/messages/fault-kinds.zh.ts';
import { faultCatalogue, faultKinds } from './catalogue.ts';

type Entry = LocalizedMessage | ((params: Record<string, string>) => LocalizedMessage);

/** Has every parameter that a template can name. */
const placeholders = Object.fromEntries(
  [...JSON.stringify(chineseTexts).matchAll(/\{(\w+)\}/g)].map(([placeholder, name]) => [name, placeholder]),
);
const parametersIn = (text: string) => [...new Set(text.match(/\{\w+\}/g))].sort();

describe('fault catalogue', () => {
  it('keeps the codes of the kinds', () => {
    const { kill, slowDisk, client } = faultCatalogue;
    expect([kill.code, slowDisk.code, client.code]).toEqual(['F01', 'F14', 'F26']);
  });

  it('supports every fault except pause on all platforms', () => {
    expect(faultKinds.filter((kind) => faultCatalogue[kind].systems.length < 3)).toEqual(['pause']);
  });

  it.each(faultKinds)('translates the texts of %s with the same parameters', (kind) => {
    for (const entry of Object.values<Entry>(faultCatalogue[kind].texts)) {
      const message = typeof entry === 'function' ? entry(placeholders) : entry;
      expect(message.key).toContain(`.${kind}.`);
      expect(inChinese(message)).toMatch(/\p{Script=Han}|^Znode$/u);
      expect(parametersIn(inChinese(message))).toEqual(parametersIn(message.english));
    }
  });
});
