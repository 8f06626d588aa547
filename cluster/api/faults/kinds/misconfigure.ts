/** The fault `misconfigure`: restarts the member with an incorrect configuration. */

import { z } from 'zod';
import type { LocalizedMessage } from '#i18n/message.ts';
import { zookeeperFaultsMessages } from '#i18n/messages/zookeeper-faults.en.ts';
import { defineKind, defineTexts } from '../definition/define-kind.ts';

const texts = defineTexts('misconfigure', {
  title: 'Misconfiguration',
  what: 'the member is restarted with a configuration error',
  undo: 'corrects the configuration and restarts the member',
  setting: 'Setting',
  peerAddresses: 'peer addresses',
  ownAddress: 'listen address',
  memberId: 'member ID',
  dataFolder: 'data directory',
  serverList: 'server list',
  property: 'zoo.cfg property',
  systemProperty: 'Java system property',
  peerNames: 'peer host names',
  ownServerLine: 'entry in its own server list',
  heapSize: 'heap size',
  dataPermissions: 'data directory permissions',
  name: 'Property name',
  value: 'Value',
  accountWrongProperty: '{who} got the setting {name}={value}, unlike the other members',
  accountWrongPeers: '{who} got wrong peer addresses',
  accountWrongAddress: '{who} listened on a wrong address',
  accountWrongServerList: '{who} got another list of servers than the rest of the ensemble',
  accountWrongId: '{who} got a wrong id',
  accountWrongFolder: '{who} looked for the data in a wrong directory',
  accountReadOnlyFolder: '{who} lost the permission to write to the data directory',
  accountWrongHeap: '{who} got another heap size',
  preview: 'Restarts {members} with the wrong {what}.',
  previewSetProperty: 'Restarts {members} with {name}={value} in {file}.',
  raftHasNoZooCfg: 'Embedded members have no zoo.cfg, java.env or myid file.',
  needsNameAndValue: 'setting={what} requires a name and a value, such as name=initLimit value=2.',
  confinedProperty: 'A fault cannot set {name}: the server must keep to its own directory and ports.',
  unusedSetting: 'setting={what} does not use a {name}. Remove that setting.',
  needsSubdomain:
    'setting=peerNames requires a value of lowercase letters and digits, such as value=staging.',
  needsHeapSize: 'setting=heapSize requires a value from {min} to {max}, in MiB.',
  needsId: 'setting=memberId requires a value from 1 to 255.',
  needsIds: 'setting=serverList requires up to {max} server ids from 1 to 255, such as value=1,2,4.',
});

const schema = z.strictObject({
  kind: z.literal('misconfigure'),
  setting: z
    .enum([
      'peerAddresses',
      'ownAddress',
      'memberId',
      'dataFolder',
      'serverList',
      'property',
      'systemProperty',
      'peerNames',
      'ownServerLine',
      'heapSize',
      'dataPermissions',
    ])
    .default('peerAddresses')
    .describe('The setting to misconfigure.'),
  name: z
    .string()
    .regex(/^[A-Za-z][\w.]{0,99}$/)
    .nullable()
    .default(null)
    .describe('The key in `zoo.cfg` for `property`, or the Java property for `systemProperty`.'),
  /**
   * Null means the id of another server, a list of only the server itself, the subdomain `staging`, or 32 MiB. A shell
   * reads `java.env`, so the characters are restricted.
   */
  value: z
    .union([z.string().regex(/^-?[\w.,]{1,100}$/), z.number().int(), z.boolean()])
    .nullable()
    .default(null)
    .describe(
      'The value of the property, the id for `memberId`, the ids for `serverList`, the subdomain for `peerNames`, or the MiB for `heapSize`.',
    ),
});

/** The most ids that `serverList` accepts. */
export const listedServersMax = 9;
/** The JVM rejects a maximum heap size below the default `-Xms`. */
const heapMebibytes = { min: 32, max: 4_096 };
/** Properties that could make a server use files outside its directory or listen beyond loopback. */
const confinedProperty =
  /(dir|file|path|location|address|host|allips)$|Port$|^server\.|(^|\.)(admin|metricsProvider|jmxremote)\b|^(java|jdk|sun|com)\./i;

const accounts = {
  peerAddresses: texts.accountWrongPeers,
  peerNames: texts.accountWrongPeers,
  ownAddress: texts.accountWrongAddress,
  ownServerLine: texts.accountWrongServerList,
  serverList: texts.accountWrongServerList,
  memberId: texts.accountWrongId,
  dataFolder: texts.accountWrongFolder,
  dataPermissions: texts.accountReadOnlyFolder,
  heapSize: texts.accountWrongHeap,
};

export const misconfigure = defineKind({
  schema,
  texts,
  layer: 'control',
  lifetime: 'persistent',
  component: 'configuration',
  anchor: 'etcd, learner design',
  unavailableSettings: {
    embedded: [
      {
        name: 'setting',
        choices: ['serverList', 'property', 'systemProperty', 'peerNames', 'ownServerLine', 'heapSize'],
        reason: texts.raftHasNoZooCfg,
      },
      { name: 'setting', choices: ['dataPermissions'], reason: zookeeperFaultsMessages.raftHasWriteErrors },
      { name: 'name', reason: texts.raftHasNoZooCfg },
      { name: 'value', reason: texts.raftHasNoZooCfg },
    ],
  },
  refusal: misconfigurationProblem,
  hasAction: true,
  account: ({ setting, name, value }, { who }) =>
    setting === 'property' || setting === 'systemProperty'
      ? texts.accountWrongProperty({ who, name, value: String(value) })
      : accounts[setting]({ who }),
  preview({ setting, name, value }, { members, label }) {
    if (name === null) return texts.preview({ members, what: label(setting) });
    const file = setting === 'property' ? 'zoo.cfg' : 'java.env';
    return texts.previewSetProperty({ members, name, value: String(value), file });
  },
});

function misconfigurationProblem({ setting, name, value }: z.output<typeof schema>): LocalizedMessage | null {
  if (setting === 'property' || setting === 'systemProperty') {
    if (name === null || value === null) return texts.needsNameAndValue({ what: setting });
    return confinedProperty.test(name) ? texts.confinedProperty({ name }) : null;
  }
  if (name !== null) return texts.unusedSetting({ what: setting, name: 'name' });
  if (value === null) return null;
  if (setting === 'peerNames')
    return /^[a-z][a-z\d]{0,29}$/.test(String(value)) ? null : texts.needsSubdomain;
  if (setting === 'heapSize') {
    const size = /^\d+$/.test(String(value)) ? Number(value) : 0;
    return size >= heapMebibytes.min && size <= heapMebibytes.max ? null : texts.needsHeapSize(heapMebibytes);
  }
  if (setting !== 'memberId' && setting !== 'serverList')
    return texts.unusedSetting({ what: setting, name: 'value' });
  const ids = String(value).split(',');
  const areIds = ids.every((id) => /^[1-9]\d{0,2}$/.test(id) && Number(id) <= 255);
  if (setting === 'memberId') return areIds && ids.length === 1 ? null : texts.needsId;
  return areIds && ids.length <= listedServersMax ? null : texts.needsIds({ max: listedServersMax });
}
