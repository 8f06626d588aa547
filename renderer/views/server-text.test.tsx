import { cleanup, render, screen } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { loadCatalogue } from '../i18n/catalogues.ts';
import type { Language } from '../i18n/language.ts';
import { LanguageProvider } from '../i18n/language-context.tsx';
import { FailureText } from './failure-text.tsx';
import { ServerText } from './server-text.tsx';

await Promise.all([loadCatalogue('en'), loadCatalogue('zh')]);
afterEach(cleanup);

const says = (text: string, language: Language) =>
  render(
    <LanguageProvider language={language}>
      <p>
        <ServerText text={text} />
      </p>
    </LanguageProvider>,
  ).container;

it('translates a server message and renders commands as code', () => {
  expect(says('Start it first: `muster start 2`.', 'zh').textContent).toBe('请先启动它：muster start 2。');
  expect(screen.getByText('muster start 2').tagName).toBe('CODE');
  expect(says('There is no member 4.', 'en').textContent).toBe('There is no member 4.');
});

it('marks untranslated text as English', () => {
  says('Segmentation fault', 'zh');
  expect(screen.getByText('Segmentation fault').getAttribute('lang')).toBe('en');
});

it('tells of a refusal what happened, what it means and what to do', () => {
  const advice = 'There is nothing to hand over; nothing was done. Choose one of them.';
  const { container } = render(
    <LanguageProvider language="zh">
      <FailureText failure={{ code: 'refused', what: 'Member 2 leads already.', advice }} />
    </LanguageProvider>,
  );
  expect(container.textContent).toBe('成员 2 已经是领导者。无需移交；未执行任何操作。请从中选择一个。');
});
