import { describe, expect, it } from 'vitest';
import { fault } from '#api/faults/faults.ts';
import { changedKeys, revertText } from './configuration-file.ts';
import { fileOf, type Mistake, withMistake } from './mistakes.ts';

const zooCfg =
  'initLimit=20\ndataDir=./data\n\n# Peers\nserver.1=127.0.0.1:11:12\nserver.2=127.0.0.1:21:22\n';

function change(before: string, settings: object) {
  const mistake = fault.parse({ kind: 'misconfigure', ...settings }) as Mistake;
  const after = withMistake(before, mistake, { id: 1, ids: [1, 2], unusedPort: () => 99 });
  return { file: fileOf(mistake), before, after };
}

describe('a configuration mistake', () => {
  it.each([
    [{ setting: 'peerAddresses' }, ['server.2'], 'server.2=127.0.0.1:99:99'],
    [{ setting: 'ownAddress' }, ['server.1'], 'server.1=127.0.0.1:99:99'],
    [{ setting: 'peerNames', value: 'old' }, ['server.2'], 'server.2=zk-2.old.test:21:22'],
    [{ setting: 'dataFolder' }, ['dataDir'], 'dataDir=./dat\n'],
    [{ setting: 'serverList', value: '1,4' }, ['server.4', 'server.2'], ':12\nserver.4=127.0.0.1:99:99\n'],
    [{ setting: 'property', name: 'initLimit', value: 2 }, ['initLimit'], 'initLimit=2\ndataDir'],
    [{ setting: 'property', name: 'snapCount', value: 10 }, ['snapCount'], ':22\nsnapCount=10\n'],
  ])('%o is undone without losing the operator’s own edit', (settings, keys, expected) => {
    const texts = change(zooCfg, settings);
    expect(changedKeys(texts)).toEqual(keys);
    expect(texts.after).toContain(expected);
    expect(revertText(texts.after, texts)).toBe(zooCfg);
    expect(revertText(`tickTime=1\n${texts.after}`, texts)).toBe(`tickTime=1\n${zooCfg}`);
    expect(revertText(zooCfg, texts)).toBe(zooCfg);
  });

  it('keeps a value that the operator has corrected', () => {
    const texts = change(zooCfg, { setting: 'property', name: 'initLimit', value: 2 });
    const corrected = texts.after.replace('initLimit=2', 'initLimit=50');
    expect(revertText(corrected, texts)).toBe(corrected);
    const myid = change('1\n', { setting: 'memberId' });
    expect([myid.after, revertText('1', myid), revertText('2', myid)]).toEqual(['2\n', '1', '1']);
  });

  it('takes effect and counts as corrected in any syntax that ZooKeeper reads', () => {
    const texts = change('initLimit : \\\n  20\n', { setting: 'property', name: 'initLimit', value: 2 });
    expect(texts.after).toBe('initLimit=2\n');
    expect(revertText('initLimit = 2\n', texts)).toBe('initLimit=20\n');
    const overridden = `${texts.after}initLimit 50\n`;
    expect(revertText(overridden, texts)).toBe(overridden);
  });

  it('comments out the server’s own line, and restores it after another edit', () => {
    const texts = change(zooCfg, { setting: 'ownServerLine' });
    expect(texts.after).toBe(zooCfg.replace('server.1', '#server.1'));
    expect(revertText(`tickTime=1\n${texts.after}`, texts)).toMatch(/^server\.1=127\.0\.0\.1:11:12$/m);
  });

  it('restores the heap size unless the operator has changed it, and keeps other options on its line', () => {
    const javaEnv = (options: string) => `# -Xmx1m is too small.\nSERVER_JVMFLAGS="${options}"\n`;
    const texts = change(javaEnv('-Xmx512m'), { setting: 'heapSize', value: 40 });
    expect([texts.after, changedKeys(texts)]).toEqual([javaEnv('-Xmx40m'), ['-Xmx']]);
    expect(revertText(javaEnv('-Xmx40m -Da=1'), texts)).toBe(javaEnv('-Xmx512m -Da=1'));
    for (const corrected of [javaEnv('-Xmx1g'), `${texts.after}JVMFLAGS=-Xmx1g\n`])
      expect(revertText(corrected, texts)).toBe(corrected);
  });

  it('undoes two Java properties in either order', () => {
    const first = change('JVMFLAGS="-Xmx1g"\n', {
      setting: 'systemProperty',
      name: 'jute.maxbuffer',
      value: 9,
    });
    const second = change(first.after, { setting: 'systemProperty', name: 'zookeeper.snapCount', value: 5 });
    expect([first, second].map(changedKeys)).toEqual([['jute.maxbuffer'], ['zookeeper.snapCount']]);
    expect(revertText(revertText(second.after, first), second)).toBe(first.before);
    expect(revertText(revertText(second.after, second), first)).toBe(first.before);
  });
});
