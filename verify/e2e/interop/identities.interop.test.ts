/** SASL DIGEST-MD5, superuser and digest authentication with the Apache Java client and kazoo. */
import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { IdentitySettings } from '#api/ensemble/client-settings.ts';
import type { Supervisor } from '#app/supervisor.ts';
import { repositoryRoot } from '#build/make.js';
import { TestEnsembles } from '#control/supervisor/testing/test-ensemble.ts';
import { runExternal } from '../testing/external-program.ts';
import { compileJava, findJava } from '../testing/java.ts';
import { findKazoo, kazooCommand } from '../testing/kazoo.ts';

const java = findJava();
const kazoo = findKazoo();
const ensembles = new TestEnsembles({ memberModule: join(repositoryRoot, 'dist/node/member.js') });

const identities: Partial<IdentitySettings> = {
  // Digest of `super:test`.
  superDigest: 'super:D/InIHSb7yEEbrWz8b9l71RjZJU=',
  saslUsers: [{ name: 'bob', key: createHash('md5').update('bob:zk-sasl-md5:secret').digest('hex') }],
};

describe('client authentication', () => {
  let supervisor: Supervisor;
  let compiled: ReturnType<typeof compileJava> | undefined;

  beforeAll(async () => {
    supervisor = await ensembles.startHealthy({ settings: { identities } });
  });

  afterAll(() => ensembles.cleanUp());

  async function runJava(password: string): Promise<readonly string[]> {
    const folder = ensembles.folder();
    compiled ??= compileJava('IdentityClient', folder);
    const program = await compiled;
    const login = join(folder, 'jaas.conf');
    const module = 'org.apache.zookeeper.server.auth.DigestLoginModule';
    writeFileSync(login, `Client {\n  ${module} required username="bob" password="${password}";\n};\n`);
    const args = [`-Djava.security.auth.login.config=${login}`, ...program.args, supervisor.view().connect];
    const ended = await runExternal({ ...program, args });
    expect(ended.code, ended.errors).toBe(0);
    return ended.lines;
  }

  it.skipIf(!java.ok)('authenticates the Java client with a JAAS login', async () => {
    expect(await runJava('secret')).toEqual([
      "acl 'sasl,'bob",
      'read mine',
      'anonymous NOAUTH',
      'super mine',
      'closed',
    ]);
  });

  it.skipIf(!java.ok)('rejects the Java client with a wrong password', async () => {
    expect(await runJava('guessed')).toEqual(['refused']);
  });

  it.skipIf(!kazoo.ok)('authenticates kazoo', async () => {
    const { code, lines, errors } = await runExternal(kazooCommand('identity', supervisor.view().connect));
    expect(code, errors).toBe(0);
    expect(lines).toEqual([
      'acl sasl bob',
      'anonymous refused',
      'super mine',
      'ann mine',
      'unknown scheme refused',
      'connected with a wrong password False',
      'closed',
    ]);
  });
});
