/** Finds the wrong settings of a member, and the commands that correct them. */

import { dirname, join, relative, sep } from 'node:path';
import { shellQuote } from '#base/command-text.ts';
import { differingProperties, type Properties, parseProperties } from '#base/properties.ts';
import { defaultConfiguration, listedServers } from '#control/drivers/zookeeper/configuration.ts';
import { findMisplacedData } from '#control/drivers/zookeeper/misplaced-data.ts';
import { readIfPresent, ServerDirectory } from '#control/drivers/zookeeper/server-directory.ts';
import { readPorts } from '#control/drivers/zookeeper/server-ports.ts';
import { isReadOnly } from '#control/drivers/zookeeper/write-permission.ts';
import type { EnsembleStore } from '#control/supervisor/ensemble-store.ts';
import type { Misconfiguration } from '#control/supervisor/misconfiguration.ts';
import { joinText, termText } from '#i18n/message.ts';
import { nextStepMessages as messages } from '#i18n/messages/next-step.en.ts';
import { type ConfigurationChange, changedKeys, revertText } from '../faults/zookeeper/configuration-file.ts';
import type { Correction, MemberFacts } from './situation.ts';
import { call, stopCalls } from './steps.ts';

/** An embedded member has no configuration file, so one command corrects the setting and starts it. */
export function memberCorrection(member: number, { setting }: Misconfiguration): Correction {
  const repair = { component: 'configuration', member } as const;
  const calls = [call('component.repair', repair, { kind: 'repair', ...repair })];
  return { settings: termText(setting), calls, hasOwnHistory: false };
}

interface Server extends Pick<MemberFacts, 'id' | 'state'> {
  /** The injected changes to its files. */
  readonly changes: readonly ConfigurationChange[];
  /** It has failed in a way that its configuration can explain, so the operator's own changes are reverted too. */
  readonly isSuspect: boolean;
}

interface Edit {
  readonly setting: Correction['settings'];
  readonly call: Correction['calls'][number];
}

/** The server is stopped first, unless only a missing `myid` is written, which it does not read again. */
export function serverCorrection(ensembleStore: EnsembleStore, server: Server): Correction | null {
  const { id: member } = server;
  const directory = new ServerDirectory(ensembleStore.path, member);
  const pathOf = (file: string) => relative(directory.path, file).replaceAll(sep, '/');
  const edits = [...configurationEdits(ensembleStore, server), ...javaEdits(directory, server)];
  const { snapshots } = directory.dataFolders(directory.readNextConfiguration());
  if (isReadOnly(snapshots)) {
    const path = pathOf(snapshots);
    const command = `server make-writable ${member} ${shellQuote(path)}`;
    edits.push({
      setting: messages.permissions,
      call: call('serverFile.makeWritable', { member, path }, command),
    });
  }
  const myidFile = join(dirname(snapshots), 'myid');
  const myid = readIfPresent(myidFile)?.trim() ?? null;
  const needsStop = edits.length > 0 || myid !== null;
  if (myid !== String(member) && findMisplacedData(directory) === null)
    edits.push({
      setting: 'myid',
      call: writeCall(member, { path: pathOf(myidFile), text: String(member) }),
    });
  if (edits.length === 0) return null;
  const listed = listedServers(directory.readConfiguration());
  const epoch = directory.readEpoch('currentEpoch') ?? 0;
  return {
    settings: joinText(
      edits.map(({ setting }) => setting),
      ', ',
    ),
    calls: [...(needsStop ? stopCalls([server]) : []), ...edits.map((edit) => edit.call)],
    hasOwnHistory:
      server.changes.some((change) => epoch > (change.epoch ?? epoch)) ||
      (server.state === 'running' && server.isSuspect && listed.every(({ id }) => id === member)),
  };
}

/** A server does not start, or does not join its ensemble, without these. */
const requiredSetting = /^(server\.\d+|dataDir|initLimit|syncLimit)$/;

function configurationEdits(
  ensembleStore: EnsembleStore,
  { id: member, changes, isSuspect }: Server,
): Edit[] {
  const directory = new ServerDirectory(ensembleStore.path, member);
  const ports = readPorts(ensembleStore.path);
  // Without its ports, Muster does not know the correct file. It reports that error at its next start.
  if (!ports.ok) return [];
  const generated = defaultConfiguration(member, ensembleStore.record, ports.value);
  const text = directory.readConfigurationText() ?? '';
  const current = parseProperties(text);
  const injected = changes.filter(({ file }) => file === 'conf/zoo.cfg');
  const reverted = parseProperties(injected.reduce(revertText, text));
  const original = parseProperties(generated);
  const isDataElsewhere = findMisplacedData(directory) !== null;
  const isWrong = (name: string) =>
    (requiredSetting.test(name) && !current.has(name)) ||
    (name === 'dataDir' ? isDataElsewhere : isSuspect && name !== 'dataLogDir');
  const wanted: Properties = differingProperties(current, reverted).length > 0 ? reverted : original;
  const wrong = differingProperties(current, wanted).filter((name) => wanted === reverted || isWrong(name));
  if (wrong.length > 0 && ![...original.keys()].some((name) => current.has(name)))
    return [{ setting: 'zoo.cfg', call: writeCall(member, { path: 'conf/zoo.cfg', text: generated }) }];
  return wrong.map((name) => ({
    setting: name,
    call: setCall({ member, file: 'zoo.cfg', name, value: wanted.get(name) ?? null }),
  }));
}

function javaEdits({ id: member, javaEnvFile }: ServerDirectory, { changes }: Server): Edit[] {
  const text = readIfPresent(javaEnvFile) ?? '';
  const wrong = changes.filter(
    (change) => change.file === 'conf/java.env' && revertText(text, change) !== text,
  );
  const names = wrong.flatMap(changedKeys);
  if (!names.includes('-Xmx'))
    return names.map((name) => ({
      setting: name,
      call: setCall({ member, file: 'java.env', name, value: null }),
    }));
  const corrected = { path: 'conf/java.env', text: wrong.reduce(revertText, text) };
  return [{ setting: names.join(', '), call: writeCall(member, corrected) }];
}

function setCall(input: {
  readonly member: number;
  readonly file: 'zoo.cfg' | 'java.env';
  readonly name: string;
  readonly value: string | null;
}) {
  const { member, file, name, value } = input;
  const words = [name, ...(value === null ? [] : [value]), ...(file === 'java.env' ? ['--jvm'] : [])];
  return call('serverFile.set', input, `server set ${member} ${words.map(shellQuote).join(' ')}`);
}

function writeCall(member: number, { path, text }: { readonly path: string; readonly text: string }) {
  const command = `server write ${member} ${shellQuote(path)} ${shellQuote(text)}`;
  return call('serverFile.write', { member, path, text }, command);
}
