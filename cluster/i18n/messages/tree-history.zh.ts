/** Chinese translation of tree-history.en.ts. */
import type { ErrorTranslation } from '../define-errors.ts';
import type { treeHistoryErrors } from './tree-history.en.ts';

export const treeHistory: ErrorTranslation<typeof treeHistoryErrors> = {
  empty: {
    what: '无法读取数据树的历史。',
    meaning: '需要一个快照及其后的事务日志。',
    todo: '请启动一个成员，或补上缺少的文件。',
  },
  beforeStart: { what: '历史从更晚的 zxid {zxid} 开始。', todo: '请选择更晚的时刻，或查看备份。' },
  afterEnd: { what: '历史在更早的 zxid {zxid} 结束。', todo: '请选择更早的时刻。' },
  inGap: {
    what: '该时刻的数据树未知，因为历史在 zxid {after} 与 zxid {zxid} 之间有缺口。',
    todo: '请选择这两个时刻之一。',
  },
  notSession: {
    what: '文件中没有客户端名称，而“{client}”不是会话 ID。',
    todo: '请输入会话 ID，例如 0x100003e8a2f0001。',
  },
  runNotKept: {
    what: '未保留演练记录 {run} 的数据树。',
    meaning: 'Muster 只为最近的演练保留数据树，文件过大的除外。',
    todo: '请重新演练。',
  },
};
