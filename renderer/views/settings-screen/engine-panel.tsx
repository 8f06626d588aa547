/** The choice of engine. Only the desktop app can restart on another one. */

import { useState } from 'react';
import { type EngineName, engineNames, engineTitles } from '#api/engine/engines.ts';
import { desktopBridge } from '#renderer/bridge/desktop.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectEngine } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { Segmented } from '#renderer/ui/segmented.tsx';
import { CodeText } from '../shared/text/code-text.tsx';

export function EnginePanel() {
  const t = useTranslate();
  const engine = useSelect(selectEngine);
  const isDrill = useSelect((state) => state.run.facts?.purpose === 'drill');
  const [problem, setProblem] = useState<string | null>(null);
  const desktop = desktopBridge();
  if (isDrill) return null;
  return (
    <Panel title={t('instance.engine')}>
      <div className="flex flex-col gap-2 px-3 pb-3">
        {desktop !== null && (
          <Segmented<EngineName>
            changes
            label={t('instance.engine')}
            value={engine}
            choices={engineNames.map((value) => ({ value, label: engineTitles[value] }))}
            onChoose={async (chosen) => {
              const switched = await desktop.switchEngine({ engine: chosen });
              setProblem(switched.ok ? null : switched.error);
            }}
          />
        )}
        <p className="text-ink-2">{t('engine.help')}</p>
        {desktop === null && (
          <p className="text-ink-2">
            <CodeText text={t('engine.inBrowser')} />
          </p>
        )}
        {problem !== null && (
          <p role="alert" className="text-bad">
            {problem}
          </p>
        )}
      </div>
    </Panel>
  );
}
