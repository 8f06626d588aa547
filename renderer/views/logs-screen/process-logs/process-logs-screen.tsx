/** The Process logs screen: filters above the log entries of running, dead and removed members. */

import { useMemo, useState } from 'react';
import { readTerminalKey } from '#renderer/bridge/console-navigation.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectRoute } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Select } from '#renderer/ui/field.tsx';
import { Switch } from '#renderer/ui/switch.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { defaultLogView, LogControls } from './log-controls.tsx';
import { LogPane } from './log-pane.tsx';

/** `hosts` names the members of a connection. Their logs are a copy, so there is nothing to follow. */
export function ProcessLogsScreen({ hosts }: { readonly hosts?: readonly string[] }) {
  const t = useTranslate();
  const route = useSelect(selectRoute);
  const member = route.screen === 'logs' ? route.member : null;
  const [members, setMembers] = useState<readonly number[]>([]);
  const [view, setView] = useState(defaultLogView);
  const { level, search, layout } = view;
  const [following, setFollowing] = useState(hosts === undefined);
  const [isFolded, setFolded] = useState(true);
  const [showsProbes, setShowsProbes] = useState(false);
  // The local ensemble's servers do not log probes.
  const hidesProbes = hosts !== undefined && !showsProbes;
  const selected = useMemo(() => (member === null ? undefined : [member]), [member]);
  const filter = { members: selected, level, search, ...(hosts && { key: readTerminalKey() }) };
  return (
    <div className="flex h-full min-h-0 flex-col bg-surface">
      <div className="flex shrink-0 flex-wrap items-center gap-x-3 gap-y-1.5 px-3 py-2">
        <h2 className="sr-only">{t('nav.logs')}</h2>
        <MemberSelect member={member} members={members} hosts={hosts} />
        <LogControls view={view} onChange={setView} />
        <Switch label={t('processLogs.fold')} on={isFolded} onChange={setFolded} />
        {hosts === undefined ? (
          <Switch label={t('log.follow')} on={following} onChange={setFollowing} />
        ) : (
          <Switch label={t('processLogs.probes')} on={showsProbes} onChange={setShowsProbes} />
        )}
      </div>
      <LogPane
        key={JSON.stringify([filter, hidesProbes])}
        filter={filter}
        hosts={hosts}
        columns={layout === 'merged' ? null : (selected ?? members)}
        following={following}
        isFolded={isFolded}
        hidesProbes={hidesProbes}
        onFollow={setFollowing}
        onMembers={(ids) => ids.join() !== members.join() && setMembers(ids)}
      />
    </div>
  );
}

function MemberSelect({
  member,
  members,
  hosts,
}: {
  readonly hosts: readonly string[] | undefined;
  readonly member: number | null;
  readonly members: readonly number[];
}) {
  const t = useTranslate();
  const { navigate } = useOperations();
  const ids = member === null || members.includes(member) ? members : [...members, member];
  return (
    <Select
      aria-label={t('processLogs.member')}
      value={member ?? ''}
      onChange={({ target }) => navigate({ screen: 'logs', member: Number(target.value) || null })}
    >
      <option value="">{t('processLogs.allMembers')}</option>
      {ids.map((id) => (
        <option key={id} value={id}>
          {hosts?.[id - 1] ?? t('common.member', { id })}
        </option>
      ))}
    </Select>
  );
}
