/** `connect`: serves a local console for a remote ZooKeeper cluster. */
import { createInterface } from 'node:readline';
import { Writable } from 'node:stream';
import type { Command } from 'commander';
import {
  type ConnectionSettings,
  type ConnectionView,
  connectionSettings,
  type Environment,
  environment,
} from '../api/connections.ts';
import type { ApiError } from '../api/errors.ts';
import { describeProblem } from '../api/problem.ts';
import { escapeControls } from '../base/command-text.ts';
import { fail, ok, type Result } from '../base/result.ts';
import { openInBrowser } from './browser.ts';
import { containFailures } from './contain-failures.ts';
import { connectionStore, instanceContext } from './instance-context.ts';
import {
  type CliFailure,
  reportFailure,
  exitCodeOf,
  type FormatOptions,
  formatOf,
  printLine,
  printResult,
  usageFailure,
} from './outcome.ts';
import { runtime } from './runtime.ts';
import { stopSignals } from './stop-signals.ts';
import { table } from './table.ts';

interface ConnectOptions extends FormatOptions {
  readonly name?: string;
  readonly environment?: string;
  readonly digest?: string;
  readonly sasl?: string;
  readonly tls?: boolean;
  readonly ca?: string;
  readonly certificate?: string;
  readonly key?: string;
  readonly open: boolean;
}

/** Options that are saved with a connection. */
const savedOptions = ['name', 'environment', 'digest', 'sasl', 'tls', 'ca', 'certificate', 'key'] as const;

export function addConnectCommand(program: Command): void {
  program
    .command('connect')
    .argument('[servers]', 'connection string or saved connection name; omit to list saved connections')
    .description('open the console for a remote ZooKeeper cluster; Ctrl-C disconnects')
    .option('--name <name>', 'name of the saved connection (default: its first server)')
    .option('--environment <class>', 'development, staging or production (default: production)')
    .option('--digest <user>', 'authenticate with the digest scheme')
    .option('--sasl <user>', 'authenticate with SASL DIGEST-MD5')
    .option('--tls', 'connect with TLS')
    .option('--ca <file>', 'CA certificate for verifying the servers (PEM)')
    .option('--certificate <file>', 'client certificate (PEM)')
    .option('--key <file>', 'client private key, if not in the certificate file (PEM)')
    .option('--no-open', 'print the address of the console instead of opening the browser')
    .option('--json', 'print one JSON object on one line when ready')
    .addHelpText(
      'after',
      [
        '',
        'Production connections are read-only until you change their protection in the console. The password is',
        'prompted for or read from MUSTER_PASSWORD, and is never saved. Options update a saved connection.',
        '',
        'Example:',
        '  $ muster connect zk1:2181,zk2:2181,zk3:2181/kafka --name kafka --environment staging',
      ].join('\n'),
    )
    .action(connect);
}

async function connect(servers: string | undefined, options: ConnectOptions): Promise<void> {
  const store = connectionStore();
  if (servers === undefined) return list(store.all(), options);
  const known = store.all().find((candidate) => candidate.name === servers);
  const isNew = known === undefined || savedOptions.some((name) => options[name] !== undefined);
  const wish = isNew
    ? wishOf(known?.servers ?? servers, { name: known?.name ?? servers, ...options })
    : ok(known);
  if (!wish.ok) return reportFailure(wish.error, formatOf(options));
  const same = store.all().find(({ name }) => name === wish.value.name);
  const { connections } = instanceContext();
  const saved =
    known ?? (await connections.seenFrom(null).save({ id: same?.id ?? null, connection: wish.value }));
  if ('ok' in saved && !saved.ok) return reportFailure(failureOf(saved.error), formatOf(options));
  const connection = 'ok' in saved ? saved.value : saved;
  const password = connection.login === null ? null : await readPassword(connection.login.user);
  const signals = stopSignals();
  const opened = await connections.open({ id: connection.id, password, anew: false });
  if (!opened.ok) {
    signals.release();
    return reportFailure(failureOf(opened.error), formatOf(options));
  }
  containFailures();
  await announce(connection, opened.value.address, options);
  // If another Muster process has this connection open, it keeps serving the console.
  await Promise.race([signals.requested, connections.untilClosed(connection.id)]);
  await connections.close();
  signals.release();
}

function wishOf(servers: string, options: ConnectOptions): Result<ConnectionSettings, CliFailure> {
  const { name = servers, ca = null, certificate = null, key = null, digest, sasl } = options;
  const chosen = environment.safeParse(options.environment ?? 'production');
  if (!chosen.success)
    return fail(
      usageFailure('An environment is development, staging or production.', 'Choose one of these.'),
    );
  const usual = { development: 'off', staging: 'confirm', production: 'readOnly' } as const satisfies Record<
    Environment,
    ConnectionSettings['protection']
  >;
  const wantsTls = options.tls === true || ca !== null || certificate !== null;
  const login =
    digest !== undefined
      ? { scheme: 'digest', user: digest }
      : sasl !== undefined
        ? { scheme: 'sasl', user: sasl }
        : null;
  const wish = connectionSettings.safeParse({
    name: name.replace(/^\w+:\/\//, '').split(/[,/]/)[0],
    servers,
    environment: chosen.data,
    protection: usual[chosen.data],
    tls: wantsTls ? { caFile: ca, certificateFile: certificate, keyFile: key, verifiesHost: true } : null,
    login,
  });
  return wish.success
    ? ok(wish.data)
    : fail(usageFailure(`${describeProblem(wish.error)}.`, 'See `muster connect --help`.'));
}

function list(saved: readonly ConnectionView[], options: ConnectOptions): void {
  const rows = saved.map(({ name, environment, servers }) => [name, environment, servers]);
  printResult(formatOf(options), {
    human:
      rows.length === 0
        ? 'No saved connections. Add one with `muster connect HOST:PORT,HOST:PORT --name NAME`.'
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

/** Prompts without echo. There is no password option, because arguments are visible in the process list. */
function readPassword(user: string): Promise<string> {
  const { MUSTER_PASSWORD: password } = process.env;
  if (password !== undefined) return Promise.resolve(password);
  process.stderr.write(`Password for ${escapeControls(user)}: `);
  const mutedOutput = new Writable({ write: (_text, _encoding, done) => done() });
  const terminal = createInterface({
    input: runtime.stdin(),
    output: mutedOutput,
    terminal: runtime.stdin().isTTY,
  });
  return new Promise((resolve) => {
    terminal.once('line', (line) => {
      resolve(line);
      terminal.close();
      process.stderr.write('\n');
    });
    terminal.once('close', () => resolve(''));
  });
}

function failureOf(error: ApiError): CliFailure {
  return { exit: exitCodeOf(error.code), ...error };
}
