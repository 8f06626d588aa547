/** Replaces the console when the access token is missing or invalid. */
import { KeyRound } from 'lucide-react';
import { useState } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { TextInput } from '#renderer/ui/field.tsx';
import { CodeText } from '../shared/text/code-text.tsx';
import { AppearanceMenu } from './appearance-menu.tsx';

/** Navigates to a pasted URL, or applies a bare token to the current page. */
function PasteAddress() {
  const t = useTranslate();
  const [text, setText] = useState('');
  const token = /(?:token=|^)([\w-]{16,})$/.exec(text.trim())?.[1] ?? null;
  return (
    <form
      className="mt-4 flex gap-2"
      onSubmit={(event) => {
        event.preventDefault();
        if (token !== null) location.assign(/^http:/.test(text.trim()) ? text.trim() : `#token=${token}`);
      }}
    >
      <TextInput
        aria-label={t('access.paste')}
        placeholder={t('access.paste')}
        value={text}
        onChange={({ target }) => setText(target.value)}
        className="min-w-0 grow font-mono text-xs"
      />
      <Button type="submit" tone="primary" disabled={token === null}>
        {t('access.open')}
      </Button>
    </form>
  );
}

export function AccessPage(props: { readonly why: 'tokenMissing' | 'refused' }) {
  const t = useTranslate();
  const missing = props.why === 'tokenMissing';
  return (
    <main className="flex h-dvh items-center justify-center p-8">
      <div className="absolute top-3 right-3">
        <AppearanceMenu />
      </div>
      <div className="w-[min(34rem,100%)] rounded-xl border border-line bg-surface p-8">
        <KeyRound size="1.5rem" className="text-accent" aria-hidden />
        <h1 className="mt-4 text-lg font-semibold">
          {missing ? t('access.missing.title') : t('access.refused.title')}
        </h1>
        <p className="mt-2 text-ink-2">{missing ? t('access.missing.what') : t('access.refused.what')}</p>
        <p className="mt-4">{t('access.how')}</p>
        <pre className="mt-2 rounded-md bg-sunken px-3 py-2 font-mono text-xs">muster status</pre>
        <p className="mt-4 text-ink-2">
          <CodeText text={t('access.then')} />
        </p>
        <PasteAddress />
      </div>
    </main>
  );
}
