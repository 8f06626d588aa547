/** The ZooKeeper engine must agree with Java and with a real server about `zoo.cfg`. */
import { execFile } from 'node:child_process';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, assert, beforeAll, describe, expect, it } from 'vitest';
import { ensembleView } from '#api/ensemble/ensemble.ts';
import { readProperties, withProperty } from '#base/properties.ts';
import { createSeededRandom } from '#base/seeded-random.ts';
import { repositoryRoot } from '#build/make.js';
import { ServerDirectory } from '#control/drivers/zookeeper/server-directory.ts';
import { freePorts } from '#control/supervisor/testing/free-ports.ts';
import { compileJava, findJava } from '../testing/java.ts';
import { MusterHome } from '../testing/muster-process.ts';
import { isZooKeeperMissing } from '../testing/zookeeper-ensemble.ts';

const run = promisify(execFile);
const home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
afterAll(() => home.cleanUp());

it.skipIf(!findJava().ok)('reads random property files as java.util.Properties does', async () => {
  const random = createSeededRandom('properties');
  const pieces = [...'abtn=:#! \t\f\v\n\n\r\\\\\xa0\xe9\x85', '\r\n', '\\u0041', '\\u2028', '\xef\xbb\xbf'];
  const texts = Array.from({ length: 5_000 }, (_, index) =>
    Array.from({ length: index % 30 }, () => random.pick(pieces)).join(''),
  );
  const input = join(home.folder, 'files');
  writeFileSync(input, texts.map((text) => `${Buffer.from(text, 'latin1').toString('base64')}\n`).join(''));
  const { command, args } = await compileJava('LoadProperties', join(home.folder, 'classes'));
  const lines = (await run(command, [...args, input])).stdout.split('\n');
  // At the end of a file, Java reads a line with only a backslash as an empty name.
  const named = (entries: string[][]) => entries.filter(([name]) => name !== '');
  for (const [index, text] of texts.entries())
    expect(named(readProperties(text).map(({ name, value }) => [name, value])), JSON.stringify(text)).toEqual(
      named(JSON.parse(lines[index] ?? '')),
    );
});

describe.skipIf(isZooKeeperMissing)('a server whose zoo.cfg was edited by hand', () => {
  const data = join(home.folder, 'data');
  const directory = new ServerDirectory(data, 1);
  const file = directory.configurationFile;
  const member = async () => ensembleView.parse((await home.json('status'))['ensemble']).members[0];
  const zkServer = (action: string) => run(join(directory.path, 'bin/shell'), ['zkServer.sh', action]);
  const text = async (...args: string[]) => {
    const { stdout, stderr } = await home.run(args);
    return `${stdout}${stderr}`;
  };

  beforeAll(async () => {
    await home.up('--engine', 'zookeeper', '--members', '1', '--data', data);
    await home.json('create', '/kept', 'value');
  });

  it('is read from the folders that it uses until it restarts', async () => {
    const original = readFileSync(file);
    appendFileSync(file, 'dataDir: ./data-new\n');
    expect(await text('server', 'files', '1')).toContain('take effect at the next start: dataDir');
    await home.json('export', '/', join(home.folder, 'tree.jsonl'));
    expect(readFileSync(join(home.folder, 'tree.jsonl'), 'utf8')).toContain('/kept');
    writeFileSync(file, original);
  });

  it('is not given a file fault that would miss its logs', async () => {
    await home.json('server', 'set', '1', 'dataLogDir', './datalog');
    expect(await text('fault', 'inject', 'tornWrite', '1')).toContain('another dataDir or dataLogDir');
    await home.json('server', 'set', '1', 'dataLogDir');
  });

  it('is not started with an unsupported setting, by Muster or by zkServer.sh', async () => {
    await home.json('stop', '1');
    appendFileSync(file, 'reconfigEnabled true\n');
    const edited = readFileSync(file, 'utf8');
    await expect(zkServer('start')).rejects.toThrow();
    await expect.poll(member).toMatchObject({ process: { kind: 'crashed', code: 'unsupportedSetting' } });
    expect(await text('start', '1')).toContain('muster server set 1 reconfigEnabled');
    expect(readFileSync(file, 'utf8')).toBe(edited);
    await home.json('server', 'set', '1', 'reconfigEnabled');
  });

  it('listens on loopback at the client port in its server line, and can run the AdminServer', async () => {
    const [port] = await freePorts(1);
    assert(port !== undefined);
    const line = `${directory.readConfiguration().get('server.1')};${port}`;
    const edits = {
      'server.1': line,
      clientPort: null,
      clientPortAddress: null,
      'admin.enableServer': 'true',
    };
    for (const [name, value] of Object.entries(edits))
      writeFileSync(file, withProperty(readFileSync(file, 'utf8'), name, value));
    await zkServer('start');
    await expect.poll(member, { timeout: 60_000 }).toMatchObject({ report: { serving: true } });
    expect(await text('get', '/kept')).toContain('value');
    expect(readFileSync(directory.folders.logFile, 'utf8')).toContain(`binding to port /127.0.0.1:${port}`);
    const response = await fetch(`http://127.0.0.1:${(await member())?.report?.adminPort}/commands/conf`);
    expect(await response.json()).toMatchObject({ client_port: port });
  });
});
