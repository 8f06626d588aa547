/** Chinese reasons why the evidence does not show all the data of a server. */
import type { Translation } from '../template.ts';
import type { collectionMessages, leftoverMessages } from './collection.en.ts';

export const collection: Translation<typeof collectionMessages> = {
  truncated: '{archive} 不完整，收集或传输过程被中断。请重新收集。',
  withoutData: '收集 {archive} 时未包含数据文件。请使用 `muster collect --with-data` 重新收集。',
  incomplete: '{archive} 缺少数据。请解决脚本报告的问题后重新收集：{problem}',
  notReached: '{archive} 收集失败。请恢复对该服务器的访问，然后重新收集。',
  unknownFolder: '{archive} 未表明 {setting} 的位置。请使用 {config} 或 {option} 重新收集。',
  wrongFolder:
    '{archive} 收集自 {path}，但配置中的 {setting} 是 {configured}。请去掉 {option} 重新收集，或使用 {config} 指定正确的配置。',
  missingFolder:
    '{archive} 表明 {path} 不存在。请挂载其所在的卷或更正 {setting}；如果该服务器没有数据，请创建此目录。然后重新收集。',
  unconfirmedFolder:
    '{archive} 中没有配置或文件能表明 {setting} 是 {path}。请使用 {config} 重新收集，或使用 {option} 指定正确的目录。',
  renamedFile:
    '{archive} 缺少 {file}，其中可能有被重命名或移动的数据。请将其移回原处；如果已不再需要，请将其移出数据目录。然后重新收集该服务器。',
  unreadFile: '{archive} 列出了 {file}，但该文件已被删除或未被读取。请重新收集该服务器。',
  renamedFolder:
    '{folder} 中有其服务器不会读取的数据。请将其改回 version-2；如果已不再需要，请将其从证据中去掉。',
  partialCopy:
    '{folder} 可能只是部分数据，因为 dataDir 和 dataLogDir 可以是不同的目录。请使用 `muster collect --with-data` 收集该服务器。',
  notServed:
    '该服务器在 zxid {zxid} 报告有 {served} 个 znode，但其文件给出 {stored} 个，因此这些文件不能反映它正在提供的数据。请查明它启动后哪些文件被添加或替换，并将其移出数据目录。',
  notLoaded:
    '3.6 之前的版本不会加载改了名的文件，因此这些文件不能反映它的树。请在其主机上将该文件移到 Muster 可以比较的位置：`{command}`',
  otherTree:
    '在相同的 zxid 上，它的树与另一台服务器不同，例如 {paths}，而文件无法表明哪一个正确。请在每台服务器上读取这些 znode，并重新写入正确的值。',
};

export const leftover: Translation<typeof leftoverMessages> = {
  obsolete: '{server} 上的 {path} 已过时：其中没有各服务器缺少的已提交写入。',
  foreign: '{server} 上的 {path} 不是此集群的数据，因此被忽略。',
  witness: '{server} 上的 {path} 表明某台服务器的最后几次写入已提交，因此修复会将其包含在内。',
  needed: '{server} 上的 {path} 有 {count} 次任何服务器都没有的写入，因此修复会将其包含在内。',
  proposals: '{server} 上的 {path} 含有各服务器没有的提议。没有证据表明它们已提交。',
  continuedWithout:
    '{server} 上的 {path} 有 {count} 个写入，各服务器已在没有它们的情况下继续运行。所有服务器都提供服务后，Muster 会进行比较。',
};
