/** The shell script that `muster collect` prints. */

import { randomUUID } from 'node:crypto';
import { shellQuote } from '#base/command-text.ts';
import { tlsProbeName } from '#base/tls-probe-name.ts';
import { comparedSettings } from '../diagnosis/next-start/security/settings.ts';
import { deployments, otherConfigurations } from '../repair-plan/deployments.ts';
import processes from '../repair-plan/steps/processes.sh?raw';
import units from '../repair-plan/steps/units.sh?raw';
import changedFiles from './changed-files.sh?raw';
import body from './collect.sh?raw';
import credentials from './credentials.sh?raw';
import findServer from './find-server.sh?raw';
import findSupervisor from './find-supervisor.sh?raw';
import leftovers from './leftovers.sh?raw';
import mounts from './mounts.sh?raw';
import runningServer from './running-server.sh?raw';
import secretFilter from './secret-filter.sh?raw';
import { secretFilterProgram, secretLinePatterns, secretSettingPattern } from './secret-patterns.ts';
import selectData from './select-data.sh?raw';
import startFacts from './start-facts.sh?raw';
import textLogs from './text-logs.sh?raw';
import timeLimits from './time-limits.sh?raw';

export interface CollectSettings {
  /** For the check before a restart: the fingerprints of the files that earlier checks have seen in use. */
  readonly seenInputs?: readonly string[] | undefined;
  /** The flags of the next start, if they name other credentials than those of the process. */
  readonly nextFlags?: readonly string[] | undefined;
  readonly withData?: boolean;
  /**
   * A backup collects only this many snapshots and the transaction logs that they need. It also omits the text logs
   * and the inspection of the process, so it is the quickest collection without data.
   */
  readonly newestSnapshots?: number | undefined;
  /**
   * A check collects only the data that a start reads if it falls back to at most this many snapshots, without
   * padding.
   */
  readonly startSnapshots?: number | undefined;
  /** Only the ends of the text logs that were written in this many seconds. It applies also with `newestSnapshots`. */
  readonly logSeconds?: number | undefined;
  /**
   * Adds the copies that people have left in the data folders, except those with these ids. Without it, such a copy
   * makes the collection incomplete.
   */
  readonly knownLeftovers?: readonly string[] | undefined;
  readonly name?: string;
  readonly config?: string | undefined;
  /** The content of `config`, for a second container that cannot see the file. */
  readonly configText?: string;
  readonly dataDir?: string | undefined;
  readonly dataLogDir?: string | undefined;
  readonly unit?: string | undefined;
  /** The settings come from a source, so the messages name its parameters instead of options. */
  readonly hasSource?: boolean;
  /** In a second container: the mount points of the volumes that it shares with the server. */
  readonly volumes?: readonly string[];
  /** The manifests of an earlier collection of this server, and of a running peer. They show where to look. */
  readonly seen?: ReadonlyMap<string, string> | undefined;
  readonly peer?: ReadonlyMap<string, string> | undefined;
  /** `/ENTRY:VERSION` for each data file that the receiver has. If it is unchanged, only its name is sent. */
  readonly knownFiles?: readonly string[];
}

/** Windows PowerShell adds carriage returns. One becomes the value of `cr`, and the next is part of a comment. */
const lineEndingCheck = `cr=
[ -z "$cr" ] || { echo 'muster collect: The script has Windows line endings. Use cmd.exe for the pipe, or diagnose ssh://HOST.' >&2; exit 2; } #`;

/** Of the functions of a repair, a collection has only those that change nothing. */
const functionsOf = (script: string, names: readonly string[]) =>
  names.map((name) => new RegExp(`^${name}\\(\\) \\{\\n.*?^\\}$`, 'ms').exec(script)?.[0]).join('\n');

/**
 * Lets the hosts of one check compare their JAAS passwords. It exists only in this process and in the script's shell, so
 * a script that is printed does not get it.
 */
const comparisonKey = randomUUID();

/** Other scripts for a server's host reuse these functions. */
export const collectionFunctions = (names: readonly string[]): string =>
  functionsOf([body, timeLimits, startFacts, runningServer, changedFiles].join('\n'), names);

/** Only the properties of ZooKeeper, Java and JMX, switches and sizes keep their values. It is a POSIX pattern. */
const shownFlag =
  '-(D(zookeeper|jute|javax?|com[.]sun[.]management)[.][^ ]*|[^=]*=(true|false)|X[^=]*=[0-9.]+[kKmMgG]?)';

/** The flags as `without_secrets` in the script reports them. */
export function withoutSecrets(flags: readonly string[]): readonly string[] {
  const secret = new RegExp(
    secretSettingPattern().replaceAll('[:alnum:]', 'a-z\\d').replaceAll('[:space:]', '\\s'),
  );
  const shown = new RegExp(`^${shownFlag}$`);
  return flags
    .filter((flag) => /^-(?:D|X|javaagent:)/.test(flag))
    .map((flag) => (shown.test(flag) && !secret.test(flag) ? flag : flag.replace(/[= ].*/s, '=[removed]')));
}

/** The variables that are the same in every script. */
function constants() {
  const usual = Object.values(deployments).flatMap(({ configurations }) => configurations);
  const [secretWords, secretForms] = secretLinePatterns();
  return [
    ['usual_configurations', [...usual, ...otherConfigurations].join(' ')],
    ['bitnami_data', deployments.bitnami.image?.dataDir],
    ['confluent_data', deployments.confluent.image?.dataDir],
    ['confluent_logs', deployments.confluent.image?.dataLogDir],
    ['strimzi_data', deployments.strimzi.image?.dataDir],
    ['compared_settings', comparedSettings.join(' ')],
    ['tls_probe_name', tlsProbeName],
    ['shown_flag', shownFlag],
    ['secret_setting', secretSettingPattern()],
    ['secret_words', secretWords],
    ['secret_forms', secretForms],
    ['secret_program', secretFilterProgram()],
  ];
}

export function collectScript(settings: CollectSettings): string {
  const { withData, name, config, configText, dataDir, dataLogDir, unit, knownFiles = [] } = settings;
  const { seen, peer, seenInputs } = settings;
  const variables = [
    ['has_source', settings.hasSource ? 'yes' : ''],
    ['volumes', settings.volumes?.join('\n')],
    ['seen_unit', seen?.get('unit')],
    ['seen_output_file', seen?.get('outputFile')],
    ['seen_start_script', seen?.get('startScript')],
    ['seen_init_script', seen?.get('initScript')],
    ['seen_start_folder', seen?.get('startFolder')],
    ['peer_host_name', peer?.get('host')],
    ['seen_supervisor', seen?.get('supervisor')],
    ...Object.entries({ seen, peer }).flatMap(([prefix, values]) => [
      [`${prefix}_config`, values?.get('config')],
      [`${prefix}_start_config`, values?.get('startConfig')],
      [`${prefix}_data`, values?.get('dataDir')],
      [`${prefix}_logs`, values?.get('dataLogDir')],
      [`${prefix}_log_folder`, values?.get('logFolder')],
    ]),
    ['checks_start', seenInputs && 'yes'],
    ['known_inputs', seenInputs?.join(' ')],
    ['next_flags', settings.nextFlags && `\n${settings.nextFlags.join('\n')}`],
    ['with_data', withData ? 'yes' : ''],
    ['newest_snapshots', settings.newestSnapshots?.toString()],
    ['start_snapshots', settings.startSnapshots?.toString()],
    ['with_leftovers', settings.knownLeftovers && 'yes'],
    ['known_leftovers', settings.knownLeftovers?.join(' ')],
    ['log_seconds', settings.logSeconds?.toString()],
    ['name', name],
    ['config', config],
    ['config_text', configText],
    ['unit', unit],
    ['known_files', knownFiles.join(' ')],
    ['data_dir', dataDir],
    ['data_log_dir', dataLogDir],
    ['comparison_key', settings.hasSource ? comparisonKey : ''],
    ...constants(),
  ];
  return [
    '#!/bin/sh',
    lineEndingCheck,
    ...variables.map(([variable, value = '']) => `${variable}=${shellQuote(value)}`),
    '',
    body,
    timeLimits,
    selectData,
    leftovers,
    textLogs,
    secretFilter,
    findServer,
    findSupervisor,
    functionsOf(units, ['unit_property', 'all_dependent_units', 'dependent_units']),
    functionsOf(processes, ['config_of']),
    mounts,
    startFacts,
    runningServer,
    changedFiles,
    credentials,
    '# The shell reads this script from standard input, which no command may consume.',
    'main "$@" </dev/null 9>&2\n',
  ].join('\n');
}
