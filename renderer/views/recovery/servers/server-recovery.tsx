/** The Recovery screen of an engine whose servers are repaired through their files. */
import type { EnsembleView } from '../../../../cluster/api/ensemble.ts';
import { useTranslate } from '../../../i18n/language-context.tsx';
import type { LabelKey } from '../../../i18n/translate.ts';
import { entryRoutes } from '../../../store/route.ts';
import { selectIsLive, selectRoute } from '../../../store/selectors.ts';
import { useSelect } from '../../../store/store-context.tsx';
import { classNames } from '../../../ui/class-names.ts';
import { Panel } from '../../../ui/panel.tsx';
import { Tabs } from '../../../ui/tabs.tsx';
import { Tag } from '../../../ui/tag.tsx';
import { OpenCopiesPanel } from '../../copies/open-copies.tsx';
import { useOperations } from '../../operations-context.tsx';
import { useUnavailableReason } from '../../use-capability.ts';
import { ProblemsPanel } from '../problems-panel.tsx';
import { RepairsPanel } from '../repairs-panel.tsx';
import { ServerDirectory } from './server-directory.tsx';

export function ServerRecovery({ ensemble }: { readonly ensemble: EnsembleView }) {
  const t = useTranslate();
  const { replace } = useOperations();
  const live = useSelect(selectIsLive);
  const route = useSelect(selectRoute);
  const { members } = ensemble;
  const requested = route.screen === 'recovery' ? route.member : null;
  const selected = members.find(({ id }) => id === requested) ?? members[0];
  return (
    <div className={classNames('@container p-2.5', !live && 'grayscale')}>
      <div
        className={classNames(
          'grid grid-cols-[minmax(0,1fr)] items-start gap-2.5',
          !ensemble.unassisted && '@5xl:grid-cols-[20rem_minmax(0,1fr)] @5xl:grid-rows-[auto_1fr]',
        )}
      >
        {ensemble.unassisted ? <RepairsPanel ensemble={ensemble} /> : <ProblemsPanel ensemble={ensemble} />}
        <Panel title={t('serverFiles.title')} className="@container @5xl:row-span-2">
          <Tabs
            label={t('serverFiles.title')}
            value={String(selected?.id)}
            tabs={members.map((member) => ({
              value: String(member.id),
              label: t('common.member', { id: member.id }),
              content: <ServerDirectory member={member} />,
            }))}
            onChoose={(id) => replace({ ...entryRoutes.recovery, member: Number(id) })}
          />
        </Panel>
        {/* The reasons describe the manual procedures, which an unassisted drill must not reveal. */}
        {!ensemble.unassisted && (
          <div className="flex flex-col gap-2.5">
            <OpenCopiesPanel paths={members.map(({ dataFolder }) => dataFolder)} />
            <Panel title={t('recovery.methods')}>
              <ul>
                <UnavailableMethods methods={['recovery.method.members']} capability="membership" />
                <UnavailableMethods
                  methods={['recovery.method.force', 'recovery.method.refound']}
                  capability="forcedRecovery"
                />
              </ul>
            </Panel>
          </div>
        )}
      </div>
    </div>
  );
}

function UnavailableMethods(props: {
  readonly methods: readonly LabelKey[];
  readonly capability: 'membership' | 'forcedRecovery';
}) {
  const t = useTranslate();
  const reason = useUnavailableReason(props.capability);
  if (reason === null) return null;
  return (
    <li className="border-t border-line px-3 py-2">
      <p className="flex items-start justify-between gap-2">
        <span className="font-medium">{props.methods.map((method) => t(method)).join(t('common.and'))}</span>
        <Tag tone="idle">
          {t(props.capability === 'membership' ? 'recovery.availability.refused' : 'copies.inTerminal')}
        </Tag>
      </p>
      <p className="text-xs text-ink-2">{reason}</p>
    </li>
  );
}
