/** Chinese messages for Kerberos logins. */
import type { Translation } from '../template.ts';
import type { kerberosMessages } from './kerberos.en.ts';

export const kerberos: Translation<typeof kerberosMessages> = {
  noTicket: '{cache} 中没有 Kerberos 票据',
  otherPrincipal: '{cache} 中的 Kerberos 票据属于 {actual}，而不是 {principal}',
  defaultCache: '默认票据缓存',
  unsupportedCache:
    '票据缓存 {cache} 需要 GSS-API 库，但 Java 未找到；请安装该库，或设置 KRB5CCNAME=FILE:PATH',
  noTicketAdvice: '请运行 `kinit`，并在运行 Muster 的环境中用 `klist` 确认能看到票据。',
  ticketExpired: '{cache} 中的 Kerberos 票据已过期',
  ticketExpiredAdvice: '请重新运行 `kinit`，或为连接指定 keytab。已打开的控制台随后会自动重连。',
  clockSkew: '本机与 Kerberos KDC 的时钟相差过大',
  clockSkewAdvice: '请同步时钟。Kerberos 默认允许五分钟的偏差。',
  unknownService: 'KDC 中没有服务主体 {service}',
  unknownServiceAdvice: '请使用服务器主体中的主机名连接，或用 `--kerberos-service` 指定其服务名或完整主体。',
  ticketRejected: '服务器拒绝了 {service} 的 Kerberos 票据',
  ticketRejectedAdvice:
    '请确认这是服务器 JAAS 文件中的主体（`--kerberos-service`）、服务器的 keytab 未过时且其时钟准确。原因记录在服务器的日志中。',
  keytabUnusable: '无法读取 keytab {keytab}，或其中没有 {principal} 的密钥',
  keytabRejected: 'KDC 拒绝了 {principal} 的 keytab（{problem}）',
  notConfigured: '服务器没有 SASL 配置',
  failed: 'Kerberos 登录失败：{problem}',
  noJava: 'Kerberos 需要 Java 11 或更高版本的 JDK：{problem}',
  javaEnded: 'Java 意外退出：{output}',
  startTimeout: 'Java 未能在 {seconds} 秒内启动',
  timeout: 'KDC 在 {seconds} 秒内没有响应',
  otherAdvice: '请确认在相同的 KRB5_CONFIG 下 `kinit` 和 `kvno` 能在本机正常运行，并且 JAVA_HOME 指向 JDK。',
  principalRequired: '使用 keytab 时必须指定其中密钥所属的主体。',
};
