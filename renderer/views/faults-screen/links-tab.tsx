/** The Links tab: cuts single links, or previews and applies a partition. */

import { Scissors } from 'lucide-react';
import { useState } from 'react';
import type { DirectedLink } from '#api/faults/fault-plans.ts';
import { formatPartitionGroups, type ParsedGroups, parseGroups } from '#renderer/format/groups.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey, Translate } from '#renderer/i18n/translate.ts';
import { cutLinks, selectEnsemble, selectIsLive, selectNow } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { Field, TextInput } from '#renderer/ui/field.tsx';
import { useCommand } from '../shared/commands/use-command.ts';
import { useKeptState } from '../shared/context/use-kept-state.ts';
import { livenessReferenceTime } from '../shared/member-display/member-state.ts';
import { FailureText } from '../shared/text/failure-text.tsx';
import {
  type Cuts,
  cutsBetween,
  type PresetName,
  possibleLeaders,
  presetCuts,
  presetNames,
  toDirectedLinks,
  toggleCut,
} from './link-cuts.ts';
import { LinkMatrix } from './link-matrix.tsx';

const presetLabels: Readonly<Record<PresetName, LabelKey>> = {
  leaderAlone: 'links.preset.leaderAlone',
  halves: 'links.preset.halves',
  ring: 'links.preset.ring',
  leaderInbound: 'links.preset.leaderInbound',
  leaderOutbound: 'links.preset.leaderOutbound',
  everyone: 'links.preset.everyone',
};

export function LinksTab() {
  const t = useTranslate();
  const ensemble = useSelect(selectEnsemble);
  const live = useSelect(selectIsLive);
  const nowMs = useSelect(selectNow);
  const cutting = useCommand('fault.cutLinks');
  const [planned, setPlanned] = useState<Cuts | null>(null);
  if (ensemble === null) return null;
  const { members, leader } = ensemble;
  const ids = members.map(({ id }) => id);
  const voters = members.flatMap(({ id, membership }) => (membership === 'voter' ? [id] : []));
  const cut = cutLinks(members);
  const isBusy = cutting.state.kind === 'running' || !live;
  const apply = async (cuts: Cuts) => {
    const result = await cutting.send({ links: toDirectedLinks(cuts) });
    if (result.ok) setPlanned(null);
  };
  const toggle = (link: DirectedLink) =>
    planned === null ? void apply(toggleCut(cut, link)) : setPlanned(toggleCut(planned, link));
  return (
    <div className="flex min-h-0 grow flex-wrap content-start gap-x-8 gap-y-4 overflow-auto px-4 py-3">
      <div className="overflow-x-auto">
        <LinkMatrix
          members={members}
          leader={leader}
          cut={cut}
          planned={planned}
          isBusy={isBusy}
          nowMs={live ? livenessReferenceTime(ensemble, nowMs) : null}
          onToggle={toggle}
        />
      </div>
      <div className="flex max-w-xl min-w-64 grow basis-64 flex-col gap-3">
        <p className="text-ink-2">{planned === null ? t('links.help') : t('links.planning')}</p>
        <div className="flex flex-wrap gap-1.5">
          {presetNames.map((name) => {
            const cuts = presetCuts(name, { members: ids, leader });
            return (
              <Button key={name} disabled={cuts === null || isBusy} onClick={() => setPlanned(cuts)}>
                {t(presetLabels[name])}
              </Button>
            );
          })}
        </div>
        <GroupsInput members={ids} onPlan={setPlanned} />
        <QuorumSummary voters={voters} cuts={planned ?? cut} isPlanned={planned !== null} />
        {planned !== null && (
          <div className="flex gap-2">
            <Button
              changes
              tone="danger"
              disabled={isBusy}
              icon={<Scissors size="0.875rem" aria-hidden />}
              onClick={() => void apply(planned)}
            >
              {t('links.apply')}
            </Button>
            <Button onClick={() => setPlanned(null)}>{t('common.cancel')}</Button>
          </div>
        )}
        {planned === null && cut.size > 0 && (
          <Button changes className="self-start" disabled={isBusy} onClick={() => void apply(new Set())}>
            {t('links.healAll')}
          </Button>
        )}
        {cutting.state.kind === 'failed' && (
          <div role="alert" className="text-bad">
            <FailureText failure={cutting.state.failure} />
          </div>
        )}
      </div>
    </div>
  );
}

/** Text input for a partition, such as `1 | 2,3`. */
function GroupsInput(props: {
  readonly members: readonly number[];
  readonly onPlan: (cuts: Cuts | null) => void;
}) {
  const t = useTranslate();
  const [text, setText] = useKeptState('partition', () => '');
  const { members } = props;
  const parsed = parseGroups(text, members);
  return (
    <Field
      label={t('links.groups')}
      help={t('links.groupsHelp')}
      error={validationError(t, parsed)}
      control={(ids) => (
        <TextInput
          {...ids}
          value={text}
          placeholder={formatPartitionGroups([members.slice(0, 1), members.slice(1)])}
          onChange={({ target }) => {
            setText(target.value);
            const next = parseGroups(target.value, members);
            if (next.kind === 'groups')
              props.onPlan(next.groups.length === 0 ? null : cutsBetween(members, next.groups));
          }}
          className="font-mono"
        />
      )}
    />
  );
}

function validationError(t: Translate, parsed: ParsedGroups): string | null {
  switch (parsed.kind) {
    case 'unreadable':
      return t('links.unreadable');
    case 'unknownMember':
      return t('links.unknownMember', { member: parsed.member });
    case 'repeatedMember':
      return t('links.repeatedMember', { member: parsed.member });
    case 'groups':
      return null;
  }
}

/** Shows which voters can still reach a quorum with these cuts. */
function QuorumSummary(props: {
  readonly voters: readonly number[];
  readonly cuts: Cuts;
  readonly isPlanned: boolean;
}) {
  const t = useTranslate();
  const { voters, cuts } = props;
  const leaders = possibleLeaders(voters, cuts);
  if (cuts.size === 0) return <p role="status">{t('links.noneCut')}</p>;
  return (
    <p role="status">
      {t(props.isPlanned ? 'links.willCutCount' : 'links.cutCount', { count: cuts.size })}{' '}
      <span className={leaders.length === 0 ? 'font-medium text-bad' : 'text-ink-2'}>
        {leaders.length === 0 ? t('links.noQuorum') : t('links.canLead', { members: leaders.join(', ') })}
      </span>
    </p>
  );
}
