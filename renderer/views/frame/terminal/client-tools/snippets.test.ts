import { expect, it } from 'vitest';
import { snippetsFor } from './snippets.ts';

it.each([
  ['zkcli', `-server 'a:2181,[::1]:2182/q "&"'`],
  ['java', 'new ZooKeeper("a:2181,[::1]:2182/q \\"&\\"",'],
  ['go', 'Split("a:2181,[::1]:2182",'],
  ['kafka', 'zookeeper.connect=a:2181,[::1]:2182/q "&"\n'],
  ['hbase', '<value>a:2181,[::1]:2182</value>'],
  ['clickhouse', '<port>2182</port>\n    </node>\n    <root>/q "&amp;"</root>'],
])('builds the %s example from the parsed servers and chroot', (id, text) => {
  const snippet = snippetsFor('zk://a, [::1]:2182/q "&"/').find((candidate) => candidate.id === id);
  expect(snippet?.files.map((file) => file.text).join('\n')).toContain(text);
});
