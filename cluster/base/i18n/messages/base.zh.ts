/** Chinese messages: base. */
import type { Translation } from '../template.ts';
import type { baseMessages } from './base.en.ts';

export const base: Translation<typeof baseMessages> = {
  notHostPort: '“{part}”不是 host:port 格式（服务器列表“{text}”）',
  removeConnectionString: '请去掉“{scheme}”：连接串的格式为 host:port,host:port/chroot',
  behindServersNot: '服务器列表之后的“{path}”不是 Znode 路径',
  ms: '{ms} 毫秒',
  s: '{seconds} 秒',
  min: '{minutes} 分钟',
  h: '{hours} 小时',
  exceedsLimitMib: '超过 {size} MiB 的上限',
  lineNotUtf: '第 {line} 行不是 UTF-8 文本；请将文件另存为 UTF-8',
  notRegularFile: '它不是普通文件',
  lineLongerThan: '第 {line} 行超过 {length} 个字符',
  cannotUnpacked: '无法解包：{failure}',
};
