/**
 * Every way in which a server refuses to start has its own fix. The cases come from the source and the start scripts of
 * 3.4, 3.8 and 3.9. Real servers produced the output for 59 of the 102, and the others are written from the source.
 */
// @module-tag slow-file
import { expect, it } from 'vitest';
import type { OutageDiagnosis } from '#api/outage/outage-diagnosis.ts';
import { serverLine } from '../testing/excerpts.ts';
import { withoutHeaders } from '../testing/forms.ts';
import { diagnoseFiles, refusalLogs, refusedConfigurations } from '../testing/outages.ts';
import { unrecordedRefusals } from '../testing/refusals.ts';

const fixOf = async (log: string): Promise<OutageDiagnosis['fix']> => (await diagnoseFiles({ log })).fix;

/** Release 3.4 has a simpler syntax for server lines, so it reports these mistakes differently. */
const inRelease34: Readonly<Record<string, string>> = {
  '3.4.14/invalidPort-comment.log': 'notANumber',
  '3.4.14/serverLine-colon.log': 'notANumber',
  '3.4.14/multiAddress-disabled.log': 'serverLine',
  '3.4.14/twoClientPorts-line.log': 'serverLine',
};

it.each([...(await refusalLogs())])('selects the fix for %s, also without log headers', async (name, log) => {
  const key = `fix.${inRelease34[name] ?? /(\w+)-/.exec(name)?.[1]}`;
  expect(await fixOf(log)).toMatchObject({ key });
  expect(await fixOf(withoutHeaders(log))).toMatchObject({ key });
});

it.each(unrecordedRefusals)('selects the fix %s for %j', async (name, log) => {
  expect(await fixOf(log)).toMatchObject({ key: `fix.${name}` });
});

/** These refusals depend on the class path, the host, the command line or another file. */
const needsMoreThanFile =
  /\/(?:canonicalName|className|clientAddress|extraArgument|foreignAddress|idNotInPeerList|invalidMyid|jaasSection|keytab|logGap|loginModule|metricsProvider|missingDynamicFile|missingFolder|missingMyid|permissionDenied|serverJaas|digestAlgorithm|dynamicFile-version|dynamicFile-setting)\b/;
/** An option of the JVM can supply what these lack. */
const dependsOnOptions = /\/(?:authScheme|multiAddress|needsNetty)-/;

it.each([...(await refusedConfigurations())])('judges %s without its log', async (name, configuration) => {
  const { fix, risks } = await diagnoseFiles({ 'zoo.cfg': configuration, myid: '1' });
  const expected = { key: `fix.${/(\w+)-/.exec(name)?.[1]}` };
  const possible = risks.find(({ risk }) => risk === 'refusedConfiguration')?.what ?? null;
  expect({ fix, possible }).toMatchObject({
    fix: needsMoreThanFile.test(name) || dependsOnOptions.test(name) ? null : expected,
    possible: dependsOnOptions.test(name) ? { params: { fix: expected } } : null,
  });
});

const list = 'server.1=a:2888:3888\nserver.2=b:2888:3888\nserver.3=c:2888:3888\n';
const member = 'dataDir=/d\ninitLimit=5\nsyncLimit=2\n';

it.each(['version=1', 'tickTime=1'])('finds %s in a dynamic file', async (line) => {
  const files = { 'zoo.cfg': `${member}dynamicConfigFile=/c/zoo.cfg.dynamic`, 'zoo.cfg.dynamic': list };
  expect((await diagnoseFiles(files)).fix).toBeNull();
  const { fix } = await diagnoseFiles({ ...files, 'zoo.cfg.dynamic': list + line });
  expect(fix).toMatchObject({ key: 'fix.dynamicFile' });
});

it('reports a setting that a paste lacks only as a risk', async () => {
  const { causes, risks } = await diagnoseFiles({ paste: `dataDir=/d\n${list}` });
  expect(causes).toEqual([]);
  expect(String(risks[0]?.what)).toContain('Add `initLimit`');
});

it('accepts an escaped backslash before the letter u', async () => {
  expect((await diagnoseFiles({ 'zoo.cfg': String.raw`dataDir=C:\\users` })).causes).toEqual([]);
});

it('applies only the checks of the release that the log shows', async () => {
  const log = serverLine('Server environment:zookeeper.version=3.4.14', 0, 'INFO').replace('myid:1', 'myid:');
  expect((await diagnoseFiles({ 'zoo.cfg': `${member}${list}electionAlg=1`, log })).causes).toEqual([]);
});

it('finds equal ports in the variable of a container', async () => {
  const command =
    'docker run -e ZOO_MY_ID=1 -e ZOO_SERVERS="server.1=a:2888:3888;2181 server.2=b:2888:2888;2181" zookeeper';
  expect(String(await fixOf(command))).toContain('two different ports');
});
