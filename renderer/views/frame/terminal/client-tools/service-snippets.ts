/**
 * Example configurations for systems that use ZooKeeper. Each uses the chroot, or its own default path if
 * there is none.
 */

import { shellQuote } from '#base/command-text.ts';
import type { Snippet, SnippetTarget } from './snippet.ts';

export function serviceSnippets(target: SnippetTarget): readonly Snippet[] {
  return [kafka(target), hbase(target), hdfs(target), solr(target), clickhouse(target)];
}

const escapeXml = (text: string) =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
/** Java reads a properties file as ISO 8859-1, with backslash escapes. */
const escapeProperty = (text: string) =>
  text.replace(/[^ -~]|\\/g, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);

const kafka = ({ hosts, chroot }: SnippetTarget): Snippet => ({
  id: 'kafka',
  name: 'Kafka',
  note: 'connect.note.kafka',
  files: [
    {
      name: 'config/server.properties',
      language: 'properties',
      text: `broker.id=0
listeners=PLAINTEXT://127.0.0.1:9092
log.dirs=/tmp/kafka-logs
zookeeper.connect=${hosts}${escapeProperty(chroot || '/kafka')}
zookeeper.session.timeout.ms=18000
offsets.topic.replication.factor=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1`,
    },
    { name: null, language: 'shell', text: 'bin/kafka-server-start.sh config/server.properties' },
  ],
});

const property = (name: string, value: string) => `  <property>
    <name>${name}</name>
    <value>${escapeXml(value)}</value>
  </property>`;
const configuration = (...properties: readonly string[]) =>
  `<configuration>\n${properties.join('\n')}\n</configuration>`;

const hbase = ({ hosts, chroot }: SnippetTarget): Snippet => ({
  id: 'hbase',
  name: 'HBase',
  note: 'connect.note.hbase',
  files: [
    {
      name: 'conf/hbase-site.xml',
      language: 'xml',
      text: configuration(
        property('hbase.cluster.distributed', 'true'),
        property('hbase.zookeeper.quorum', hosts),
        property('zookeeper.znode.parent', chroot || '/hbase'),
      ),
    },
    { name: 'conf/hbase-env.sh', language: 'shell', text: 'export HBASE_MANAGES_ZK=false' },
  ],
});

const hdfs = ({ hosts, chroot }: SnippetTarget): Snippet => ({
  id: 'hdfs',
  name: 'HDFS HA',
  note: 'connect.note.hdfs',
  files: [
    {
      name: 'etc/hadoop/core-site.xml',
      language: 'xml',
      text: configuration(
        property('ha.zookeeper.quorum', hosts),
        property('ha.zookeeper.parent-znode', chroot || '/hadoop-ha'),
      ),
    },
    {
      name: 'etc/hadoop/hdfs-site.xml',
      language: 'xml',
      text: configuration(property('dfs.ha.automatic-failover.enabled', 'true')),
    },
    { name: null, language: 'shell', text: 'hdfs zkfc -formatZK\nhdfs --daemon start zkfc' },
  ],
});

const solr = ({ hosts, chroot }: SnippetTarget): Snippet => ({
  id: 'solr',
  name: 'Solr',
  note: 'connect.note.solr',
  files: [
    {
      name: null,
      language: 'shell',
      text: `bin/solr zk mkroot ${shellQuote(chroot || '/solr')} -z ${shellQuote(hosts)}\nbin/solr start -c -z ${shellQuote(hosts + (chroot || '/solr'))}`,
    },
  ],
});

const clickhouse = ({ servers, chroot }: SnippetTarget): Snippet => ({
  id: 'clickhouse',
  name: 'ClickHouse',
  note: 'connect.note.clickhouse',
  files: [
    {
      name: 'config.d/zookeeper.xml',
      language: 'xml',
      text: `<clickhouse>
  <zookeeper>
${servers
  .map(({ host, port }) => {
    const name = host.includes(':') ? `[${host}]` : host;
    return `    <node>\n      <host>${name}</host>\n      <port>${port}</port>\n    </node>`;
  })
  .concat(chroot === '' ? [] : `    <root>${escapeXml(chroot)}</root>`)
  .join('\n')}
  </zookeeper>
</clickhouse>`,
    },
  ],
});
