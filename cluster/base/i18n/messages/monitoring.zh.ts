/** Chinese messages for monitoring remote ensembles. */
import type { Translation } from '../template.ts';
import type { monitoringMessages } from './monitoring.en.ts';

export const monitoring: Translation<typeof monitoringMessages> = {
  invalidAdminPorts: 'AdminServer 端口“{setting}”无效。请使用 1 到 65535 的数字，以逗号分隔。',
  adminPortCount:
    '请为所有主机指定同一个 AdminServer 端口，或为 {servers} 台服务器各指定一个。同一主机上的服务器须使用不同端口。',
};
