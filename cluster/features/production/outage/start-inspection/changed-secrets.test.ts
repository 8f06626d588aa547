import { expect, it } from 'vitest';
import { installedHost } from './testing/model-host.ts';

const env = '/opt/zk-1/conf/java.env';
const superDigest = '-Dzookeeper.DigestAuthenticationProvider.superDigest';
const password = '-Dzookeeper.ssl.keyStore.password';

it.each([
  [`${superDigest}=a`, `${superDigest}=b`, superDigest],
  [`${superDigest}=a`, `${superDigest}=a -Xss1m`, ''],
  ['-Xss1m', `${superDigest}=a`, ''],
  [`${password}=a`, `${password}=b`, ''],
  ['-Dsite=a', '-Dsite=b', ''],
])('names a changed login whose value the manifest hides: %s, then %s', async (before, after, expected) => {
  const host = installedHost({ [env]: `FLAGS="${before}"` }).write(env, `FLAGS="${after}"`);
  host.words.splice(2, 0, before);
  expect(await host.inspect()).toMatchObject({ changedSecrets: expected });
});
