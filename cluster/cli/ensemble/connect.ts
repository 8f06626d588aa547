/** `connect`: serves a local console for a remote ZooKeeper cluster. */

import { existsSync, statSync } from 'node:fs';
import { resolve as resolvePath } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { type Command, Option } from 'commander';
import {
  type ConnectionSettings,
  type ConnectionView,
  connectionSettings,
  type Environment,
  environment,
} from '#api/remote/connections.ts';
import { describeProblem } from '#api/validation.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { apiFailure } from '#control/console-server/failures.ts';
import { hostContext, stateFolder } from '#control/console-server/state-folder.ts';
import {
  type ConnectionSecrets,
  connectionTarget,
  defaultSettings,
} from '#features/production/connections/connection-target.ts';
import { pastedPasswordError } from '#features/production/connections/pasted-passwords.ts';
import { checkSources } from '#features/production/outage/hosts/sources.ts';
import { ObservationRecord } from '#features/production/outage/observed-data/observation-record.ts';
import { dataLossText } from '#features/production/remote/monitoring/data-loss-text.ts';
import { readSecrets } from '../shared/connection-secrets.ts';
import { instanceContext } from '../shared/instance-context.ts';
import { type OnOff, parseOnOff, withoutUndefined } from '../shared/option-values.ts';
import {
  type CliFailure,
  type FormatOptions,
  formatOf,
  printError,
  printLine,
  printResult,
  reportFailure,
  toCliFailure,
  usageFailure,
} from '../shared/outcome.ts';
import { connectionStore } from '../shared/select-connection.ts';
import { stopSignals } from '../shared/stop-signals.ts';
import { table } from '../shared/table.ts';
import { cliMessage, muster, shown } from '../shared/wording.ts';
import { openInBrowser } from './browser.ts';
import { containFailures } from './contain-failures.ts';
import { type TerminalOption, withTerminalKey, withTerminalOption } from './terminal-option.ts';

interface ConnectOptions extends FormatOptions, TerminalOption {
  readonly name?: string;
  readonly environment?: Environment;
  readonly digest?: string;
  readonly sasl?: string;
  readonly kerberos?: string | true;
  readonly keytab?: string;
  readonly kerberosService?: string;
  readonly verifyHost?: OnOff;
  readonly tls?: boolean;
  readonly ca?: string;
  readonly certificate?: string;
  readonly key?: string;
  readonly ssh?: string;
  readonly hosts?: readonly string[];
  readonly adminPort?: string;
  readonly undo?: OnOff;
  readonly saveOnly?: true;
  readonly acceptLoss?: true;
  readonly open: boolean;
}

type Login = ConnectionSettings['login'];

const defaultProtection = { development: 'off', staging: 'confirm', production: 'readOnly' } as const;

export function addConnectCommand(program: Command): void {
  withTerminalOption(program.command('connect'))
    .argument('[servers]', 'connection string or saved connection name; omit to list saved connections')
    .description('open the console for a remote ZooKeeper cluster; Ctrl-C disconnects')
    .option('--name <name>', 'name of the saved connection (default: its first server)')
    .addOption(
      new Option('--environment <class>', 'environment; production for a new connection if omitted').choices(
        environment.options,
      ),
    )
    .option('--digest <user>', 'authenticate with the digest scheme')
    .addOption(new Option('--sasl <user>', 'authenticate with SASL DIGEST-MD5').conflicts('digest'))
    .addOption(
      new Option(
        '--kerberos [principal]',
        'authenticate with Kerberos, by default with your ticket',
      ).conflicts(['digest', 'sasl']),
    )
    .option('--keytab <file>', "with Kerberos: use the principal's key in this file instead of a ticket")
    .option(
      '--kerberos-service <name>',
      "the servers' service name, or their principal with or without _HOST (default: zookeeper)",
    )
    .option('--tls', 'connect with TLS')
    .option(
      '--verify-host <on|off>',
      "with TLS: require the server's name in its certificate (default: on)",
      parseOnOff,
    )
    .option('--ca <file>', 'CA certificates or trust store for verifying the servers (PEM, PKCS12 or JKS)')
    .option('--certificate <file>', 'client certificate or key store (PEM, PKCS12 or JKS)')
    .option('--key <file>', 'client private key, if not in the certificate file (PEM)')
    .option('--ssh <destination>', 'reach the servers through an SSH tunnel to [user@]host; "" for none')
    .option(
      '--hosts <sources...>',
      'how diagnose and recover reach the servers, such as ssh://zk-1; "" for none',
    )
    .option('--admin-port <ports>', 'AdminServer port, or one per server separated by commas; "" for none')
    .option(
      '--undo <on|off>',
      'save an undo file before znodes are changed or deleted (default: on)',
      parseOnOff,
    )
    .option('--save-only', 'save the connection for --connection without opening a console')
    .option('--accept-loss', 'accept that the data of a saved connection has gone back, and do nothing else')
    .option('--no-open', 'print the address of the console instead of opening the browser')
    .option('--json', 'print one JSON object on one line when ready')
    .addHelpText(
      'after',
      [
        '',
        'Production connections are read-only until you change their protection in the console. Options update',
        'a saved connection. Passwords and passphrases are never saved. They are prompted for, or read from',
        'MUSTER_PASSWORD, MUSTER_KEY_PASSPHRASE and MUSTER_TRUSTSTORE_PASSPHRASE.',
        '',
        'Examples:',
        `  $ ${muster()} connect zk1:2181,zk2:2181,zk3:2181/kafka --name kafka --environment staging`,
        `  $ ${muster()} connect zk1.example.com:2181 --name hbase --kerberos`,
      ].join('\n'),
    )
    .action(connect);
}

async function connect(
  servers: string | undefined,
  options: ConnectOptions,
  command: Command,
): Promise<void> {
  if (servers === undefined) checkListOptions(command);
  const stored = connectionStore().all();
  if (!stored.ok) return reportFailure(toCliFailure(stored.error), formatOf(options));
  if (servers === undefined) return list(stored.value, options);
  if (options.acceptLoss)
    return acceptLoss(
      stored.value.find(({ name }) => name === servers),
      command,
    );
  const saved = await saveConnection(servers, stored.value, options);
  if (!saved.ok) return reportFailure(saved.error, formatOf(options));
  const { connection, secrets, isChanged } = saved.value;
  if (options.saveOnly)
    return printResult(formatOf(options), { human: `Saved ${connection.name}.`, json: { connection } });
  const { connections } = instanceContext(options);
  // A console that is already open would keep the old settings, so a change reopens it.
  const opened = await connections.open({ id: connection.id, ...secrets, anew: isChanged });
  if (!opened.ok) return reportFailure(toCliFailure(opened.error), formatOf(options));
  const signals = stopSignals();
  containFailures();
  await announce(connection, withTerminalKey(opened.value.address, options), options);
  // If another Muster process has this connection open, it keeps serving the console.
  const closed = connections.untilClosed(connection.id, (address) =>
    printError(`The connection was opened again. Its console is now at ${withTerminalKey(address, options)}`),
  );
  await Promise.race([signals.requested, closed]);
  await connections.close();
  signals.release();
}

/** The command contacts no server, so it accepts only a loss that was already reported. */
async function acceptLoss(connection: ConnectionView | undefined, command: Command): Promise<void> {
  const other = givenOptions(command).find(({ long }) => long !== '--accept-loss');
  if (connection === undefined) return command.error('--accept-loss needs the name of a saved connection');
  if (other !== undefined) return command.error(`--accept-loss cannot be combined with ${other.long}`);
  const format = formatOf(command.opts());
  const record = await ObservationRecord.open(stateFolder(hostContext()), connection);
  const accepted = record.read().loss?.report ?? null;
  record.acceptLoss();
  if (record.problem !== null)
    return reportFailure(toCliFailure(apiFailure('operationFailed', record.problem)), format);
  printResult(format, {
    human:
      accepted === null
        ? `${connection.name} reports no loss, so nothing was accepted.`
        : `${shown(dataLossText(accepted))}\nAccepted this loss for ${connection.name} and its incidents.`,
    json: { accepted },
  });
}

const givenOptions = (command: Command) =>
  command.options.filter(
    (option) => option.long !== '--json' && command.getOptionValueSource(option.attributeName()) === 'cli',
  );

/** An option that takes an optional value, or several, also takes the servers if they follow it. */
function checkListOptions(command: Command): void {
  const given = givenOptions(command);
  const greedy = given.find(({ optional, variadic }) => optional || variadic);
  const hint = greedy === undefined ? '' : `; put them first, because ${greedy.long} takes the word after it`;
  if (given.length > 0)
    command.error(`${given[0]?.long} needs the servers or the name of a connection${hint}`);
}

/** A saved name updates that connection. A connection string adds one, or replaces the one with the same name. */
async function saveConnection(
  target: string,
  stored: readonly ConnectionView[],
  options: ConnectOptions,
): Promise<
  Result<{ connection: ConnectionView; secrets: ConnectionSecrets; isChanged: boolean }, CliFailure>
> {
  const findByName = (name: string) => stored.find((connection) => connection.name === name);
  const existing = findByName(target);
  if (existing === undefined && !target.includes(':') && existsSync(target) && statSync(target).isFile())
    return fail(
      usageFailure(
        `${target} is a file, not a connection string.`,
        'Name the servers as HOST:PORT,HOST:PORT.',
      ),
    );
  const requested = applyOptions(existing ?? defaultSettings(target), options);
  const pasted = pastedPasswordError(requested);
  if (pasted !== null) return fail(toCliFailure(pasted));
  if ((options.keytab ?? options.kerberosService) !== undefined && requested.login?.scheme !== 'kerberos')
    return fail(usageFailure('--keytab and --kerberos-service require a Kerberos login.', 'Add --kerberos.'));
  if (options.keytab && !existsSync(options.keytab))
    return fail(usageFailure(`The keytab ${options.keytab} does not exist.`, 'Check its path.'));
  const parsed = connectionSettings.safeParse(requested);
  if (!parsed.success)
    return fail(
      usageFailure(`${describeProblem(parsed.error)}.`, cliMessage`See \`muster connect --help\`.`),
    );
  const settings = parsed.data;
  const checked = checkSources(settings.hosts);
  if (!checked.ok) return fail(toCliFailure(checked.error));
  if (options.key !== undefined && !settings.tls?.certificateFile)
    return fail(usageFailure('--key requires a client certificate.', 'Add --certificate FILE.'));
  const secrets = await readSecrets(options.saveOnly ? { ...settings, login: null } : settings);
  if (!secrets.ok) return secrets;
  const previous = existing ?? findByName(settings.name);
  if (previous !== undefined && isDeepStrictEqual(previous, { ...settings, id: previous.id }))
    return ok({ connection: previous, secrets: secrets.value, isChanged: false });
  // Validate the servers and TLS files first, so that a typo cannot overwrite working settings.
  const validated = connectionTarget(settings, '', secrets.value.passphrases);
  const saved = validated.ok ? connectionStore().save(previous?.id ?? null, settings) : validated;
  return saved.ok
    ? ok({ connection: saved.value, secrets: secrets.value, isChanged: true })
    : fail(toCliFailure(saved.error));
}

function applyOptions(base: ConnectionSettings, options: ConnectOptions): ConnectionSettings {
  const { name = base.name, environment = base.environment, ca, certificate, key, digest, sasl } = options;
  const settings = { ...base, name, environment };
  if (environment !== base.environment) settings.protection = defaultProtection[environment];
  if (options.adminPort !== undefined) settings.adminPorts = options.adminPort;
  if (options.undo !== undefined) settings.savesUndo = options.undo === 'on';
  if (options.ssh !== undefined) settings.ssh = options.ssh;
  if (options.hosts !== undefined) settings.hosts = options.hosts.filter((source) => source !== '');
  if (digest !== undefined) settings.login = { scheme: 'digest', user: digest };
  if (sasl !== undefined) settings.login = { scheme: 'sasl', user: sasl };
  settings.login = withKerberosOptions(settings.login, options);
  if ((options.tls ?? ca ?? certificate ?? key ?? options.verifyHost) !== undefined) {
    settings.tls = { caFile: null, certificateFile: null, keyFile: null, verifiesHost: true, ...base.tls };
    if (options.verifyHost !== undefined) settings.tls.verifiesHost = options.verifyHost === 'on';
    // Absolute paths keep the saved connection usable from any working directory.
    if (ca !== undefined) settings.tls.caFile = resolvePath(ca);
    if (certificate !== undefined)
      settings.tls = { ...settings.tls, certificateFile: resolvePath(certificate), keyFile: null };
    if (key !== undefined) settings.tls.keyFile = resolvePath(key);
  }
  return settings;
}

/** `--kerberos` starts again with the ticket, and keeps only the service. */
function withKerberosOptions(login: Login, { kerberos, keytab, kerberosService }: ConnectOptions): Login {
  const saved = login?.scheme === 'kerberos' ? login : null;
  if (kerberos === undefined && saved === null) return login;
  const kept =
    kerberos === undefined ? saved : { user: kerberos === true ? '' : kerberos, keytab: undefined };
  const optional = {
    keytab: keytab ? resolvePath(keytab) : (keytab ?? kept?.keytab),
    service: kerberosService ?? saved?.service,
  };
  return { scheme: 'kerberos', user: kept?.user ?? '', ...withoutUndefined(optional) };
}

function list(saved: readonly ConnectionView[], options: ConnectOptions): void {
  const rows = saved.map(({ name, environment, servers }) => [name, environment, servers]);
  printResult(formatOf(options), {
    human:
      rows.length === 0
        ? `No saved connections. Add one with \`${muster()} connect HOST:PORT,HOST:PORT --name NAME\`.`
        : table([['name', 'environment', 'servers'], ...rows]),
    json: { connections: saved },
  });
}

async function announce(
  { name, servers }: ConnectionView,
  address: string,
  options: ConnectOptions,
): Promise<void> {
  if (options.json === true) {
    printLine(JSON.stringify({ ready: true, name, servers, console: address }));
    return;
  }
  printLine(`Console for ${name}: ${address}`);
  if (options.open && !(await openInBrowser(address)))
    printLine('Cannot launch a browser. Open the address manually.');
}
