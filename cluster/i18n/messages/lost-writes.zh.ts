/** Chinese translation of lost-writes.en.ts. */
import type { Translation } from '../template.ts';
import type { lostWritesMessages } from './lost-writes.en.ts';

export const lostWrites: Translation<typeof lostWritesMessages> = {
  wouldLose: '将丢失 {count} 次已确认的写入。',
  wouldLoseAtLeast: '将至少丢失 {count} 次已确认的写入。',
  wouldLoseNone: '不会丢失已确认的写入。',
  wouldLoseUnknown: '不会丢失有记录的写入，但可能丢失其他写入。',
  lost: '丢失了 {count} 次已确认的写入。',
  lostAtLeast: '至少丢失了 {count} 次已确认的写入。',
  lostNone: '没有丢失已确认的写入。',
  lostUnknown: '没有丢失有记录的写入，但可能丢失了其他写入。',
  partOfValue: '{text}…（{bytes} 字节）',

  stillServing: '集群仍在提供服务，因此在此列表之后的写入也可能丢失。',
  unknownOrigin: '该文件没有说明它来自哪个集群，因此它也可能缺少更早的写入。',
  partlyRestored: 'Muster 不知道先前的子树恢复撤销了哪些写入，因此不列出该恢复可能已撤销的写入。',
  tooManyZnodes: '还原要更改的 znode 多于预览所列的数量，其余 znode 的写入未计入。',
  unobservedClients: 'ZooKeeper 上有 Muster 未观察到的会话，例如直接连接服务器自身端口的客户端。',
};
