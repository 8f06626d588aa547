/** Starts the console in the browser or the desktop window. */
import './configure-zod.ts';
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { socketPath } from '#api/protocol.ts';
import { browserContext } from '#renderer/bridge/browser-context.ts';
import { openConsole } from '#renderer/bridge/console.ts';
import { storeAddressParameters } from '#renderer/bridge/console-navigation.ts';
import { createPacedStore } from '#renderer/bridge/paced-store.ts';
import { isStartAddress, systemTheme, takeToken } from '#renderer/bridge/page.ts';
import { preferenceClient } from '#renderer/bridge/preference-client.ts';
import { openStartScreen } from '#renderer/bridge/start-screen.ts';
import { loadCatalogue } from '#renderer/i18n/catalogues.ts';
import { preferredLanguage } from '#renderer/i18n/language.ts';
import { initialPreferences } from '#renderer/store/preferences.ts';
import { initialState } from '#renderer/store/state.ts';
import { createStore } from '#renderer/store/store.ts';
import { defaultHost, HostContext } from '#renderer/views/shared/context/host-context.tsx';
import '#renderer/theme/theme.css';
import { rememberTerminalTab } from '#renderer/bridge/terminal-tab.ts';
import { App } from '#renderer/views/frame/app.tsx';

storeAddressParameters();
const isStart = isStartAddress();
const token = takeToken();
const defaults = initialPreferences(preferredLanguage(navigator.languages), systemTheme());
const store = createStore(initialState(defaults, Date.now()));
rememberTerminalTab(store);
const client = preferenceClient(token);
// A failed read is retried, and reported, once the console is connected.
const setup = await client.read().then((read) => (read.ok ? read.value : null));
const context = browserContext(`ws://${location.host}${socketPath}`);
const { operations } = openConsole({
  store,
  token,
  context,
  preferences: { client, initial: setup },
});

const root = document.getElementById('root');
if (root === null) throw new Error('index.html has no #root');
// A top-level await would deadlock: the Chinese catalogue's chunk imports this module's chunk.
void Promise.all([
  loadCatalogue(store.getState().preferences.chosen.language),
  isStart && openStartScreen(store, operations),
]).then(() => {
  createRoot(root).render(
    <StrictMode>
      <HostContext value={setup?.host ?? defaultHost}>
        <App store={createPacedStore(store, context)} operations={operations} />
      </HostContext>
    </StrictMode>,
  );
});
