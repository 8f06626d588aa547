/** Compares the process of a restarted server with its old one, and with what the check has shown as pending. */
import type { z } from 'zod';
import { escapeControls } from '#base/command-text.ts';
import { sizeText } from '#base/size-text.ts';
import type { DisplayText } from '#i18n/message.ts';
import { restartMessages as messages } from '#i18n/messages/restart.en.ts';
import { startMessages } from '#i18n/messages/start.en.ts';
import { parseSize } from '../../diagnosis/input/documents.ts';
import { givenUpListeners, lastingListeners } from '../../diagnosis/next-start/addresses.ts';
import { flagsIn } from '../../diagnosis/next-start/command.ts';
import {
  editedLines,
  type IneffectiveLine,
  ineffectiveLines,
} from '../../diagnosis/next-start/ineffective-edits.ts';
import { valueInUse } from '../../diagnosis/next-start/untried-settings.ts';
import type { Participant } from '../../diagnosis/servers/ensemble.ts';
import { covers, listenerText } from '../../diagnosis/servers/listeners.ts';
import { versionOf } from '../../diagnosis/servers/queries.ts';
import {
  collected,
  isAtLeast,
  isConfigurationEdited,
  isNextStartKnown,
} from '../../diagnosis/servers/running-state.ts';
import { flagName, isSecurityFlag, lostSecurityFlags } from '../../repair-plan/start-check.ts';
import type { processFacts } from '../incident-folder.ts';

export type ProcessFacts = z.infer<typeof processFacts>;

export interface ServerProcesses {
  /** The identity changes with the process. In a container, the pid alone does not. */
  readonly identity: string;
  readonly running: ProcessFacts;
  /** The running process with the pending changes. Its release and Java are absent unless they are known. */
  readonly next: ProcessFacts;
  readonly ineffective?: readonly IneffectiveLine[];
  readonly inputs?: {
    readonly startedAtSeconds: number;
    /** When a file of its start last changed. */
    readonly changedAtSeconds: number;
    /** The earliest such time that a check has seen while this process had a pending change. */
    readonly firstChangedAtSeconds: number;
    /** The settings that its peers can share. */
    readonly settings: string;
    /** Its stores were replaced in place, and it reads them at its first TLS connection, which may be yet to come. */
    readonly mayLoadNewStores: boolean;
  };
}

export interface Loss {
  /** The same loss has the same key on every server. */
  readonly key: string;
  readonly text: DisplayText;
}

export function processesOf(server: Participant): ServerProcesses {
  const read = (name: string) => escapeControls(collected(server, name) ?? '') || undefined;
  const identity = `${read('pid')} ${read('startedAt')}`;
  if (read('startedAt') === undefined) return { identity, running: {}, next: {} };
  const running = {
    release: versionOf(server),
    java: read('javaVersion'),
    listeners: [...lastingListeners(server)],
    flags: [...flagsIn(server, 'jvmFlags')],
    user: read('user'),
    supervisor: read('unit') === undefined ? read('supervisor') : `${read('unit')}.service`,
  };
  const isUnderstood = isNextStartKnown(server) && read('untestedFiles') === undefined;
  const next = {
    ...running,
    release:
      read('nextRelease') ??
      (isUnderstood && read('changedJars') === undefined ? running.release : undefined),
    java: isUnderstood ? read('nextJavaVersion') : undefined,
    listeners: running.listeners.filter((it) => !givenUpListeners(server).some((other) => covers(other, it))),
    flags: isNextStartKnown(server) ? [...flagsIn(server, 'nextFlags')] : running.flags,
  };
  const inputs = {
    startedAtSeconds: Number(read('startedAt')),
    changedAtSeconds: Number(read('newestInputAt')),
    firstChangedAtSeconds: Number(read('firstInputAt') ?? read('newestInputAt')),
    settings: sharedSettings(server),
    mayLoadNewStores: read('hadNoTlsClient') !== undefined && keepsStoreLocations(server),
  };
  return {
    identity,
    running,
    next: { ...next, editedSettings: [...editedLines(server)] },
    ineffective: ineffectiveLines(server),
    inputs,
  };
}

const keepsStoreLocations = (server: Participant) =>
  !isConfigurationEdited(server) ||
  ['ssl.keyStore.location', 'ssl.trustStore.location'].every(
    (name) => valueInUse(server, name) === server.settings.get(name)?.value,
  );

/** These can differ between the servers of one ensemble. */
const ownSetting = /^(?:server\.|data|dynamicConfigFile|peerType)|(?:Port|Address|Host|keyStore\.location)$/;

function sharedSettings(server: Participant): string {
  const lines = [...server.settings].flatMap(([name, { value }]) =>
    ownSetting.test(name) ? [] : `${name}=${value}`,
  );
  const flags = flagsIn(server, 'nextFlags').filter(isSecurityFlag);
  const credentials = ['clientTrustCertificates', 'jaasClients'].map((name) => collected(server, name));
  return JSON.stringify([lines.sort(), flags.toSorted(), credentials]);
}

/** After a failed attempt, the server must still get back what it had before that attempt and was to keep. */
export function expectedAgain(
  next: ProcessFacts,
  first: { before: ProcessFacts; expected: ProcessFacts },
): ProcessFacts {
  const { release: _release, java: _java, flags = [], ...kept } = first.expected;
  const unchanged = flags.filter((flag) => first.before.flags?.includes(flag));
  const others = next.flags?.filter((flag) => !unchanged.some((it) => flagName(it) === flagName(flag))) ?? [];
  const unsafe = lostSecurityFlags(flags, others);
  return { ...next, ...kept, flags: [...unchanged, ...others.filter((flag) => !unsafe.includes(flag))] };
}

const programs = { release: 'ZooKeeper', java: 'Java' };

/** A fact that is unknown on either side is not compared. */
export function lossesOf(
  server: string,
  { before, expected, after }: Readonly<Record<'before' | 'expected' | 'after', ProcessFacts>>,
) {
  const losses: Loss[] = [];
  const add = (key: string, text: DisplayText) => losses.push({ key, text });
  for (const listener of expected.listeners ?? [])
    if (after.listeners?.some((it) => covers(it, listener)) === false)
      add(`port ${listener.port}`, messages.lostAddress({ server, address: listenerText(listener) }));
  if (expected.isReachable && after.isReachable === false) add('access', messages.lostAccess({ server }));
  if (expected.user && after.user && after.user !== expected.user)
    add('user', startMessages.otherUser({ server, user: after.user, expected: expected.user }));
  if (expected.supervisor && after.user && after.supervisor !== expected.supervisor)
    add('supervisor', startMessages.otherSupervisor({ server, expected: expected.supervisor }));
  for (const kind of ['release', 'java'] as const) {
    const [actual, wanted, old, program] = [after[kind], expected[kind], before[kind], programs[kind]];
    if (actual && wanted && actual !== wanted)
      add(kind, messages.otherVersion({ server, program, actual, expected: wanted }));
    else if (actual && !wanted && old && !isAtLeast(actual, old))
      add(kind, messages.olderVersion({ server, program, actual, expected: old }));
  }
  return [
    ...losses,
    ...(expected.flags && after.flags ? lostFlags(server, expected.flags, after.flags) : []),
  ];
}

function lostFlags(server: string, expected: readonly string[], actual: readonly string[]): readonly Loss[] {
  const security = lostSecurityFlags(expected, actual).map(flagName);
  const absent = expected
    .map(flagName)
    .filter((name) => !actual.some((it) => flagName(it) === name) && !security.includes(name));
  const [wanted = 0, heap = 0] = [expected, actual].map((flags) =>
    parseSize(flags.find((it) => it.startsWith('-Xmx'))?.slice(4) ?? ''),
  );
  return [
    ...security.map((flag) => ({ key: flag, text: messages.lostSecurity({ server, flag }) })),
    ...absent.map((flag) => ({ key: flag, text: messages.lostFlag({ server, flag }) })),
    ...(heap < wanted
      ? [
          {
            key: '-Xmx',
            text: messages.lostHeap({ server, actual: sizeText(heap), expected: sizeText(wanted) }),
          },
        ]
      : []),
  ];
}

/** The flags that the new process has, and that the check has not shown. */
export function furtherFlagsText(
  server: string,
  expected: ProcessFacts,
  { flags = [] }: ProcessFacts,
): readonly DisplayText[] {
  const added = flags.filter((flag) => expected.flags?.includes(flag) === false);
  return added.length === 0 ? [] : [startMessages.hasOtherFlags({ server, flags: added.join(' ') })];
}

function changeText(before: string | undefined, after: string | undefined): DisplayText {
  if (before === after) return after ?? messages.unknownVersion;
  return messages.newVersion({
    before: before ?? messages.unknownVersion,
    after: after ?? messages.unknownVersion,
  });
}

export const versionsText = (before: ProcessFacts, after: ProcessFacts): DisplayText =>
  messages.versions({
    release: changeText(before.release, after.release),
    java: changeText(before.java, after.java),
  });
