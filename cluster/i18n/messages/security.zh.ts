/** Chinese messages about TLS, SASL and membership in the check before a restart. */
import type { Translation } from '../template.ts';
import type { securityMessages } from './security.en.ts';

export const security: Translation<typeof securityMessages> = {
  skippedStage:
    '使用 `{next}` 时，它无法连接{server}，因为后者的进程处于服务器间 {protocol} 的另一个阶段。请撤销此更改，或先用 `{step}` 重启每台服务器。',
  stageUnknown:
    '{server}的配置已被修改，而它的日志已不再显示其进程处于服务器间 {protocol} 的哪个阶段。请确认它能与 `{next}` 配合工作。',
  missingStore: 'TLS 需要密钥库，但下次启动没有密钥库。请设置 `{name}`。',
  unusableStore:
    'ZooKeeper 无法加载 {file}。请确认它可读且含有证书，并检查其类型和密码。PEM 密钥必须是 PKCS #8 格式的 RSA 或 EC 密钥。',
  keyUnverified:
    'Muster 无法测试 {file} 中的密钥。这要求库中只有一个密钥；对于 PEM，还要求密钥未加密且主机上有 `openssl`。请检查该密钥。',
  expiredCertificate: '{file} 中的证书已于 {time} 过期，因此会被拒绝。请先续期。',
  expiredOnPeer:
    '{server}的进程使用的法定人数证书已于 {time} 过期，因此与它的新连接都会失败。请续期其密钥库，并先重启该服务器。如果大多数进程的证书都已过期，请停止所有服务器，再用 `muster recover` 启动它们。',
  notYetValid: '{file} 中的证书尚未生效。请检查主机时钟，或等到证书生效。',
  wrongKey: '{file} 中的密钥与第一张证书不匹配。请安装相互匹配的密钥和证书。',
  wrongUsage: '{file} 中的证书不能用于此用途。请签发允许 digitalSignature, {usages} 的证书。',
  untrusted:
    '{verifying}的信任库 {file} 不信任{presenting}的证书，其颁发者为 {issuer}。请使用受信任的颁发机构，或先将该机构加入每个信任库并重启各服务器。',
  wrongNames: '{server}的 {file} 中的证书不含它的任何主机名：{names}。请签发含有这些使用者可选名称的证书。',
  namesUnknown: '{server}的 {file} 中的证书可能无法通过主机名验证。请确认它含有这些使用者可选名称：{names}。',
  storesUnknown: 'Muster 无法将{presenting}的证书与{verifying}的信任库进行比较。请检查这两个库。',
  peerFileChanged:
    '{server}上的 {file} 在启动后发生了变化，因此 Muster 无法判断该进程使用哪些凭据。请确认新旧凭据能相互接受。',
  changedKeyStore:
    '密钥库 {subject} 已更改。不信任新证书的客户端，或使用该证书所缺主机名的客户端，可能无法再连接。请检查证书的颁发机构和名称。',
  changedTrustStore:
    '信任库 {subject} 已更改。证书不再受其信任的客户端可能无法再连接。请确认其中包含每个客户端的颁发机构。',
  changedLogins:
    'SASL 登录信息的来源 {subject} 已更改。用户被删除或者密码、密钥已更改的客户端可能无法再登录。请确认每个客户端仍有其登录信息。',
  changedSecrets: '{subject} 中的机密值可能已更改。使用旧值的客户端将失去访问权限。请检查该值。',
  needsNetty:
    '`secureClientPort` 需要 Netty。请设置 `serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory`。',
  missingJaas: '服务器间 SASL 需要 JAAS 文件。请用 `-Djava.security.auth.login.config` 指定。',
  unusableJaas: 'JAAS 文件 {file} 不存在、不可读或有语法错误。请更正。',
  missingSection:
    '服务器间 SASL 需要 {file} 中分别有学习者和服务器的配置段，默认为 `QuorumLearner` 和 `QuorumServer`。请添加缺少的配置段。',
  unusableKeyTab: 'keytab 文件 {file} 不存在或不可读。请恢复它。',
  otherModule: 'Muster 只能测试摘要登录，而 {file} 用于另一种登录。请检查该登录。',
  wrongLogin:
    '{verifying}的 JAAS 文件不接受{presenting}的用户名和密码。请更正。如需更换登录凭据，请先在每台服务器上添加第二个用户并重启。',
  loginUnknown: 'Muster 无法将{presenting}的 SASL 登录与{verifying}的 JAAS 文件进行比较。请检查这两个文件。',
  needsMultiAddress: '某个服务器行含有多个地址。请设置 `multiAddress.enabled=true`。',
  multiAddressTooEarly: '{server}运行的版本早于 3.6。请先升级它，再设置 `multiAddress.enabled`。',
  membershipDefect:
    '在 {version} 版本上，滚动更改投票成员可能产生无法提交的领导者（ZOOKEEPER-3829）。请恢复服务器列表并停止新增的服务器，先升级到 3.5.9、3.6.2 或更高版本。',
  reconfiguredList:
    '该集群使用动态重配置，当前的服务器为 {running}，但下次启动将读取 {next}。请恢复 `dynamicConfigFile` 或当前列表，并用 `reconfig` 更改成员。',
};
