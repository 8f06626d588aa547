import { cleanup, renderHook } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { errorText } from '#i18n/error.ts';
import { loadCatalogue } from '#renderer/i18n/catalogues.ts';
import { LanguageProvider } from '#renderer/i18n/language-context.tsx';
import { initialPreferences } from '#renderer/store/preferences.ts';
import { initialState } from '#renderer/store/state.ts';
import { createStore } from '#renderer/store/store.ts';
import { StoreProvider } from '#renderer/store/store-context.tsx';
import { noon, sampleEvent } from '#renderer/store/testing/samples.ts';
import { useEventRows } from './use-event-rows.ts';

await Promise.all([loadCatalogue('en'), loadCatalogue('zh')]);
afterEach(cleanup);

const reason = errorText(Object.assign(new Error('no space left'), { code: 'ENOSPC', syscall: 'write' }));
const events = [sampleEvent(1, { kind: 'backupFailed', facts: { reason } })];

it.each([
  ['en', 'no space', 1],
  ['en', '空间不足', 0],
  ['zh', '空间不足', 1],
] as const)('searches server messages in the display language (%s, "%s")', (language, text, matches) => {
  const state = initialState(initialPreferences(language, 'light'), noon);
  const filter = { ...state.eventList.filter, text };
  const store = createStore({ ...state, eventList: { ...state.eventList, events, filter } });
  const { result } = renderHook(useEventRows, {
    wrapper: ({ children }) => (
      <StoreProvider store={store}>
        <LanguageProvider language={language}>{children}</LanguageProvider>
      </StoreProvider>
    ),
  });
  expect(result.current.shown).toBe(matches);
});
