/** Instance details: data folder, addresses and member ports. */
import { Copy } from 'lucide-react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectEnsemble } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { IconButton } from '#renderer/ui/button.tsx';
import { FactList } from '#renderer/ui/fact-list.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { Panel } from '#renderer/ui/panel.tsx';
import { useOperations } from '../shared/context/operations-context.tsx';
import { adminPortOf } from '../shared/member-display/member-state.ts';
import { CodeText } from '../shared/text/code-text.tsx';
import { useFormats } from '../shared/text/use-formats.ts';
import { EnginePanel } from './engine-panel.tsx';

export function InstanceSection() {
  const t = useTranslate();
  const { dateTime } = useFormats();
  const ensemble = useSelect(selectEnsemble);
  const instance = useSelect((state) => state.run.facts);
  if (ensemble === null || instance === null) return <Message kind="waiting" title={t('app.loading')} />;
  return (
    <div className="flex flex-col gap-2.5 p-2.5">
      <Panel title={t('instance.title')}>
        <FactList
          className="px-3 pb-3"
          facts={[
            { name: t('instance.name'), value: ensemble.name },
            {
              name: t('instance.engine'),
              value: `${ensemble.engine} ${ensemble.engineVersion ?? ''}`,
              mono: true,
            },
            { name: t('connection.instance'), value: dateTime(instance.startedAtMs) },
            {
              name: t('connection.dataFolder'),
              value: <CopyableText text={instance.dataFolder} />,
              mono: true,
            },
            { name: t('overview.connect'), value: <CopyableText text={ensemble.connect} />, mono: true },
            { name: t('instance.console'), value: location.host, mono: true },
          ]}
        />
        <p className="px-3 pb-3 text-xs text-ink-3">
          <CodeText text={t('instance.help')} />
        </p>
      </Panel>
      <EnginePanel />
      <Panel title={t('instance.members')}>
        <div className="overflow-x-auto px-3 pb-3">
          <table className="w-full text-left text-xs">
            <thead className="text-ink-3">
              <tr>
                <th className="py-1 pr-4 font-medium">{t('table.member')}</th>
                <th className="py-1 pr-4 font-medium">{t('instance.clientPort')}</th>
                <th className="py-1 pr-4 font-medium">{t('instance.tlsPort')}</th>
                <th className="py-1 pr-4 font-medium">{t('instance.peerPort')}</th>
                <th className="py-1 pr-4 font-medium">{t('instance.adminPort')}</th>
                <th className="py-1 font-medium">{t('connection.dataFolder')}</th>
              </tr>
            </thead>
            <tbody className="font-mono">
              {ensemble.members.map((member) => (
                <tr key={member.id} className="border-t border-line">
                  <td className="py-1 pr-4">{member.id}</td>
                  <td className="py-1 pr-4">{member.clientPort}</td>
                  <td className="py-1 pr-4">{member.report?.tlsPort ?? t('common.unknown')}</td>
                  <td className="py-1 pr-4">{member.peerPort}</td>
                  <td className="py-1 pr-4">{adminPortOf(ensemble.engine, member) ?? t('common.unknown')}</td>
                  <td className="py-1 break-all">{member.dataFolder}</td>
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      </Panel>
    </div>
  );
}

function CopyableText({ text }: { readonly text: string }) {
  const t = useTranslate();
  const { copyText } = useOperations();
  return (
    <span className="inline-flex max-w-full items-center gap-1.5">
      <span className="min-w-0 break-all">{text}</span>
      <IconButton label={t('common.copy')} className="-my-1.5" onClick={() => void copyText(text)}>
        <Copy size="0.875rem" aria-hidden />
      </IconButton>
    </span>
  );
}
