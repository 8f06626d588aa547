/** Chinese messages about what a repair owes to clients: their writes, their connections and the import of a history. */
import type { Translation } from '../template.ts';
import type { dataRepairMessages } from './data-repair.en.ts';

export const dataRepair: Translation<typeof dataRepairMessages> = {
  electedWithout:
    '{source}所在的多数派当选时不包含{servers}的最后几个事务，并继续提供服务。没有客户端见过这些事务成功，除非某个投票者丢失了数据而其文件无法体现，例如恢复了磁盘镜像。',
};
