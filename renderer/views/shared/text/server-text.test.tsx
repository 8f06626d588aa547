import { cleanup, render, screen } from '@testing-library/react';
import type { ReactNode } from 'react';
import { afterEach, expect, it } from 'vitest';
import type { ApiError } from '#api/errors.ts';
import { commandsText } from '#api/findings/actions.ts';
import { bridgeMessages } from '#i18n/messages/bridge.en.ts';
import { en } from '#renderer/i18n/catalogue.en.ts';
import { loadCatalogue } from '#renderer/i18n/catalogues.ts';
import type { Language } from '#renderer/i18n/language.ts';
import { LanguageProvider } from '#renderer/i18n/language-context.tsx';
import { toFailure } from '#renderer/store/failure.ts';
import { FailureText } from './failure-text.tsx';
import { ServerText } from './server-text.tsx';

await Promise.all([loadCatalogue('en'), loadCatalogue('zh')]);
afterEach(cleanup);

const renderIn = (language: Language, content: ReactNode) =>
  render(<LanguageProvider language={language}>{content}</LanguageProvider>).container;

it('translates a server message and renders commands as code', () => {
  const text = <ServerText text={bridgeMessages.invalidResponse({ name: '`muster status`' })} />;
  expect(renderIn('zh', text).textContent).toBe('muster status 的响应格式不正确。');
  expect(screen.getByText('muster status').tagName).toBe('CODE');
  expect(renderIn('en', text).textContent).toBe('The response to muster status has an invalid format.');
});

it.each(['en', 'zh'] as const)(
  "shows the installed command in %s, and leaves a user's text unchanged",
  (language) => {
    const { container } = render(
      <LanguageProvider language={language} command="node /x/muster.js">
        <ServerText text={commandsText(['set /a ", muster status"'])} />
        <ServerText text="`muster up`" />
      </LanguageProvider>,
    );
    expect([...container.querySelectorAll('code')].map((code) => code.textContent)).toEqual([
      'node /x/muster.js set /a ", muster status"',
      'muster up',
    ]);
  },
);

it('marks untranslated text as English', () => {
  renderIn('zh', <ServerText text="Segmentation fault" />);
  expect(screen.getByText('Segmentation fault').getAttribute('lang')).toBe('en');
});

function errorLines(language: Language, error: Pick<ApiError, 'what' | 'meaning' | 'todo'>) {
  const failure = toFailure({ code: 'refused', facts: {}, ...error });
  return [...renderIn(language, <FailureText failure={failure} />).children].map((line) => line.textContent);
}

it('translates all three parts of an error', () => {
  const { connectionLost: what, notConnected: meaning, notConfirmed: todo } = bridgeMessages;
  expect(errorLines('zh', { what, meaning, todo })).toEqual([
    '与服务器的连接已断开。',
    '控制台未连接到服务器。未经确认，因此未发送任何内容。',
  ]);
});

it('shows the next step of an error with an empty meaning', () => {
  expect(errorLines('en', { what: 'Busy.', meaning: '', todo: 'Retry.' })).toEqual(['Busy.', 'Retry.']);
});

it('falls back to generic advice when the server gives none', () => {
  expect(errorLines('en', { what: 'Busy.', meaning: '', todo: '' })).toEqual([en['error.refused'], 'Busy.']);
});
