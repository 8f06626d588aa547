/** Chinese translations of base.en.ts. */
import type { Translation } from '../template.ts';
import type { baseMessages } from './base.en.ts';

export const base: Translation<typeof baseMessages> = {
  invalidServer: '“{server}”不是 host:port 格式（服务器列表“{list}”）',
  unsupportedScheme: '请去掉“{scheme}”：连接串的格式为 host:port,host:port/chroot',
  invalidChroot: 'chroot“{path}”不是有效的 Znode 路径',
  repeatedChroot: 'chroot 只能出现一次，且须位于最后一个服务器之后：{example}',
  milliseconds: '{ms} 毫秒',
  seconds: '{seconds} 秒',
  minutes: '{minutes} 分钟',
  hours: '{hours} 小时',
  days: '{days} 天',
  inputTooLarge: '超过 {size} MiB 的上限',
  invalidEncoding: '第 {line} 行不是 UTF-8 文本；请将文件另存为 UTF-8',
  nulInText:
    '第 {line} 行含有 NUL 字符，因此该文件可能是二进制文件，或是没有字节顺序标记的 UTF-16；请将其另存为 UTF-8',
  notRegularFile: '它不是普通文件',
  lineTooLong: '第 {line} 行超过 {length} 个字符',
  decompressionFailed: '无法解压：{reason}',
};
