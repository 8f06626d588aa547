/** Injects one of the four faults that target a single client, or starts a test of that client. */

import { Zap } from 'lucide-react';
import { useState } from 'react';
import { faultCatalogue, faultLabel } from '#api/faults/catalogue.ts';
import { type FaultOf, isClientTarget } from '#api/faults/faults.ts';
import { clientPreviews } from '#api/faults/kinds/client.ts';
import { useEngine, useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Field, TextInput } from '#renderer/ui/field.tsx';
import { CommandError } from '../shared/commands/command-error.tsx';
import { useCommand } from '../shared/commands/use-command.ts';
import { ClientTestPanel } from './client-test-panel.tsx';

const modes = ['disconnect', 'cut', 'expire', 'loseReply'] as const;

export function ClientFaultForm(props: { readonly target: string; readonly onInjected: () => void }) {
  const t = useTranslate();
  const [target, setTarget] = useState(isClientTarget(props.target) ? props.target : '');
  return (
    <div className="flex flex-col gap-3">
      <Field
        label={t('faults.client.target')}
        control={(ids) => (
          <TextInput
            {...ids}
            className="font-mono"
            placeholder="/locks/orders"
            value={target}
            onChange={(event) => setTarget(event.target.value)}
          />
        )}
      />
      <ClientTestPanel target={target}>
        <SingleFault target={target} onInjected={props.onInjected} />
      </ClientTestPanel>
    </div>
  );
}

function SingleFault({ target, onInjected }: { readonly target: string; readonly onInjected: () => void }) {
  const t = useTranslate();
  const localize = useLocalize();
  const engine = useEngine();
  const labelOf = (name: string) => localize(faultLabel(engine, 'client', name));
  const { state, send } = useCommand('fault.inject');
  const [mode, setMode] = useState<FaultOf<'client'>['mode']>('disconnect');
  const [path, setPath] = useState('');
  return (
    <form
      aria-label={localize(faultCatalogue.client.texts.title)}
      className="flex flex-col gap-2"
      onSubmit={async (event) => {
        event.preventDefault();
        const fault = { kind: 'client', mode, path: (mode === 'loseReply' && path) || '/' } as const;
        const injected = await send({ fault, target, durationMs: null, probability: 1, seed: null });
        if (injected.ok) onInjected();
      }}
    >
      <fieldset aria-label={labelOf('mode')} className="flex flex-col gap-2">
        {modes.map((action) => (
          <label key={action} className="flex items-start gap-2">
            <input
              type="radio"
              name="mode"
              className="mt-1 accent-accent"
              checked={action === mode}
              onChange={() => setMode(action)}
            />
            <span>
              <span className="block font-medium first-letter:uppercase">
                {action === 'cut' ? t('faults.client.cut') : labelOf(action)}
              </span>{' '}
              <span className="block text-xs text-ink-2">{localize(clientPreviews[action])}</span>
            </span>
          </label>
        ))}
      </fieldset>
      {mode === 'loseReply' && (
        <Field
          label={t('faults.client.path')}
          control={(ids) => (
            <TextInput
              {...ids}
              className="font-mono"
              placeholder="/"
              value={path}
              onChange={(event) => setPath(event.target.value)}
            />
          )}
        />
      )}
      <CommandError state={state} />
      <Button
        changes
        type="submit"
        tone="danger"
        className="self-end"
        disabled={!isClientTarget(target) || state.kind === 'running'}
        icon={<Zap size="0.875rem" aria-hidden />}
      >
        {t(state.kind === 'running' ? 'faults.injecting' : 'faults.inject')}
      </Button>
    </form>
  );
}
