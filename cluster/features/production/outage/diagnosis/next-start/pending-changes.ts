/** Lists what the next start of a running server will apply. ZooKeeper reports only some of its settings. */

import { escapeControls } from '#base/command-text.ts';
import type { ServerSetting } from '#base/server-setting.ts';
import type { DisplayText } from '#i18n/message.ts';
import { nextStartMessages } from '#i18n/messages/next-start.en.ts';
import { restartMessages as messages } from '#i18n/messages/restart.en.ts';
import { flagName } from '../../repair-plan/start-check.ts';
import type { Participant } from '../servers/ensemble.ts';
import { listenerText } from '../servers/listeners.ts';
import { versionOf } from '../servers/queries.ts';
import {
  collected,
  collectedWords,
  isConfigurationEdited,
  nextList,
  runningList,
  runningSettings,
} from '../servers/running-state.ts';
import { listVersionOf, runningListVersionOf } from '../servers/server-list.ts';
import { givenUpListeners } from './addresses.ts';
import { changedFlags } from './command.ts';
import { changedSubjects } from './reported-changes.ts';
import { recordedSetting } from './security/settings.ts';

/** `conf` reports these in another form than the configuration has. */
const incomparable = /^(?:server\.|data|dynamicConfigFile|peerType|version)/;

const idsIn = (list: readonly ServerSetting[] | null) =>
  list
    ?.map(({ id }) => id)
    .sort((a, b) => a - b)
    .join(',');

/** The settings for which the process has another value than its configuration. */
export const differingSettings = (server: Participant) =>
  [...runningSettings(server)].flatMap(([name, running]) => {
    const next = server.settings.get(name)?.value;
    return running && next && running !== next && !incomparable.test(name) ? { name, running, next } : [];
  });

export function pendingChanges(server: Participant): readonly DisplayText[] {
  const settings = differingSettings(server).map(({ name, running, next }) => [name, running, next]);
  const list = ['server.N', idsIn(runningList(server)), idsIn(nextList(server))];
  const versions = [
    ['ZooKeeper', versionOf(server), collected(server, 'nextRelease')],
    ['Java', collected(server, 'javaVersion'), collected(server, 'nextJavaVersion')],
  ];
  // The collection takes these files for ones that the server has written, but its process does not have their version.
  const hasLaterList = listVersionOf(server) > (runningListVersionOf(server) ?? Number.POSITIVE_INFINITY);
  const listFiles =
    hasLaterList && isConfigurationEdited(server)
      ? [collected(server, 'config'), server.settings.get('dynamicConfigFile')?.value]
      : [];
  const edited = [...(collected(server, 'editedFiles')?.split('\t') ?? []), ...listFiles];
  const files = [
    ...new Set([...edited.flatMap((it) => (it ? escapeControls(it) : [])), ...changedSubjects(server)]),
  ].join(', ');
  const unit = collected(server, 'reloadPending');
  const hasNewRelease =
    (collected(server, 'nextRelease') ?? versionOf(server)) !== versionOf(server) &&
    versionOf(server) !== undefined;
  return [
    ...(files ? [messages.pendingFiles({ files })] : []),
    ...[...versions, ...(isConfigurationEdited(server) ? [...settings, list] : [])].flatMap(
      ([name, running, next]) =>
        running && next && running !== next
          ? messages.pendingSetting({ name, running: escapeControls(running), next: escapeControls(next) })
          : [],
    ),
    ...addedAndRemoved(server),
    ...reportedRemovals(server).map((line) =>
      nextStartMessages.removedSetting({ line: escapeControls(line) }),
    ),
    ...(unit ? [nextStartMessages.pendingUnit({ unit: escapeControls(unit) })] : []),
    ...(collected(server, 'changedJars') && !hasNewRelease ? [nextStartMessages.pendingJars] : []),
    ...pendingFlags(server),
    ...givenUpListeners(server).map((it) => nextStartMessages.stopsListening({ running: listenerText(it) })),
  ];
}

/** Only an earlier check shows which settings the process lacks. It records no secrets. */
function addedAndRemoved(server: Participant): readonly DisplayText[] {
  // The record has the server lines only if ZooKeeper cannot move them to a dynamic file by itself.
  const wasStatic = Boolean(recordedSetting(server, `server.${server.id}`));
  const isComparable = (name: string) =>
    !incomparable.test(name) || (name === 'dynamicConfigFile' && wasStatic);
  return [...new Set([...server.settings.keys(), ...runningSettings(server).keys()])].flatMap((name) => {
    const [recorded, next] = [recordedSetting(server, name), server.settings.get(name)?.value];
    if (recorded === undefined || !isComparable(name) || next === '[removed]') return [];
    const line = escapeControls(`${name}=${next ?? recorded}`);
    if (recorded && next === undefined) return nextStartMessages.removedSetting({ line });
    return next && !recorded && !runningSettings(server).has(name)
      ? nextStartMessages.addedSetting({ line })
      : [];
  });
}

/** Without an earlier check, the process shows a removed line by a property, or by a value other than the default. */
function reportedRemovals(server: Participant): readonly string[] {
  if (!isConfigurationEdited(server) || collected(server, 'recordedSettings')) return [];
  const running = runningSettings(server);
  const tickMs = Number(running.get('tickTime'));
  const defaults = {
    'autopurge.purgeInterval': 0,
    maxClientCnxns: 60,
    minSessionTimeout: 2 * tickMs,
    maxSessionTimeout: 20 * tickMs,
  };
  const limits = Object.entries(defaults).flatMap(([name, value]) => {
    const isOther = Math.abs(Number(running.get(name)) - value) > 0;
    return isOther && !server.settings.has(name) ? `${name}=${running.get(name)}` : [];
  });
  return [...collectedWords(server, 'removedSettings'), ...limits];
}

function pendingFlags(server: Participant): readonly DisplayText[] {
  const { removed, added } = changedFlags(server);
  const valueIn = (flags: readonly string[], name: string) =>
    flags
      .find((flag) => flagName(flag) === name)
      ?.slice(name.length)
      .replace(/^=/, '');
  return [...new Set([...removed, ...added].map(flagName))].map((name) => {
    const running = valueIn(removed, name);
    const next = valueIn(added, name);
    if (running !== undefined && next !== undefined) return messages.pendingSetting({ name, running, next });
    const flag = [...removed, ...added].find((it) => flagName(it) === name) ?? name;
    return (next === undefined ? nextStartMessages.removedFlag : nextStartMessages.addedFlag)({ flag });
  });
}
