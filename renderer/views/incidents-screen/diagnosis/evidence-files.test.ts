import { expect, it } from 'vitest';
import { chosenItems, pastedItem, withItems } from './evidence-files.ts';

const files = (...names: readonly string[]) => chosenItems(names.map((name) => new File([], name)));

it('moves files whose names are taken into a folder of their own', () => {
  const first = withItems([], [...files('zookeeper.log', 'zoo.cfg'), pastedItem('a')]);
  const all = withItems(first, [
    ...files('ZooKeeper.log', 'zoo.cfg', 'zookeeper.log', 'myid'),
    pastedItem('b'),
  ]);
  expect(all.slice(first.length).map(({ name }) => name)).toEqual([
    'set-b/ZooKeeper.log',
    'set-b/zoo.cfg',
    'set-c/zookeeper.log',
    'myid',
    'set-b/pasted-text',
  ]);
});
