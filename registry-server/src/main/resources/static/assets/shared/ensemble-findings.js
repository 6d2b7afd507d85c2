// The server's findings about the ensemble. The server writes them in English, and this file
// translates them by their codes.

import { addMessages, t } from '../i18n.js';

addMessages({
  en: {},
  zh: {
    'finding.no-quorum': 'ZooKeeper 未达到法定人数：{all} 个成员中至少需要 {needed} 个提供服务。' +
      '目前无法写入。',
    'finding.no-quorum.do': '请修复未提供服务的成员，不要删除任何数据。参见“Operate ' +
      'Roster”中的“Check the members”。',
    'finding.quorum-unknown': 'ZooKeeper 未向本服务器提供服务，法定人数未知：报告状态的成员过少。',
    'finding.quorum-unknown.do': '请在另一台机器上运行 roster status。如果那里正常，' +
      '请检查本机的网络。',
    'finding.not-connected': 'ZooKeeper 已达到法定人数，但本服务器未连接到它。',
    'finding.not-connected.do': '请暂时使用其他服务器，并修复本服务器所连接的成员，' +
      '或查看本服务器的日志。',
    'finding.server-refused': '本服务器无法读取 ZooKeeper：{reason}。',
    'finding.server-refused.do': '请排除该原因。如果修改了本服务器的设置，请重启它。',
    'finding.chroot-missing': 'ZooKeeper 中不存在 chroot {path}，且无法创建。目前无法注册或加锁。',
    'finding.chroot-missing.do': '请创建它并授予 Roster 全部权限，无需重启；或更正 ' +
      'spring.cloud.zookeeper.connect-string。',
    'finding.certificate-expired': '{place} 的证书“{subject}”已于 {date} 过期。',
    'finding.certificate-expired.do': '新连接会失败，请先更新证书，再执行任何重启。' +
      '参见“Operate Roster”中的“RosterServerCertificateExpires”。',
    'finding.certificate-expires': '{place} 的证书“{subject}”将于 {date} 过期。',
    'finding.certificate-expires.do': '请更新证书。' +
      '参见“Operate Roster”中的“RosterServerCertificateExpires”。',
    'finding.data-differs': 'ZooKeeper 各成员的数据不一致。',
    'finding.data-differs.do': '暂时不要重启任何成员。' +
      '参见“Operate Roster”中的“A member has missed writes”。',
    'finding.member-alone': 'ZooKeeper 成员 {member} 脱离集群单独运行，持有独立的数据和锁。',
    'finding.member-alone.do': '请立即停止它，为它配置成员列表，并替换它的数据。',
    'finding.port-blocked': 'ZooKeeper 成员 {member} 正在运行，但其他成员无法访问它的 {port} ' +
      '端口。如果它当选，集群可能失去法定人数。',
    'finding.port-blocked.do': '请在防火墙中向所有其他成员开放该机器的 {port} 端口，无需重启。',
    'finding.member-down': 'ZooKeeper 成员 {member} 已停止：它拒绝连接。',
    'finding.member-down.do': '请查看它的日志并启动它。如果它正在运行，' +
      '请检查防火墙是否拒绝了该端口。',
    'finding.member-waiting': 'ZooKeeper 成员 {member} 未提供服务。',
    'finding.member-waiting.do': '它报告的原因：{reason}',
    'finding.member-without-majority': 'ZooKeeper 成员 {member} 正在运行，等待过半数成员。',
    'finding.member-without-majority.do': '请先修复其他成员。',
    'finding.member-without-leader': 'ZooKeeper 成员 {member} 正在运行，等待 Leader。',
    'finding.member-without-leader.do': '请先开放无法访问的端口。',
    'finding.member-read-only': 'ZooKeeper 成员 {member} 未达到法定人数，处于只读模式。',
    'finding.member-read-only.do': '请检查过半数有投票权的成员是否在运行，以及该成员能否访问它们。',
    'finding.member-cannot-join': 'ZooKeeper 成员 {member} 正在运行，但未加入其他成员。',
    'finding.member-cannot-join.do': '如果持续如此，请查看它的日志，比较成员列表和 TLS 设置，' +
      '并检查各成员能否按名称互相访问 2888 和 3888 端口。',
    'finding.member-cannot-log-in': 'ZooKeeper 成员 {member} 正在运行，但未加入其他成员。',
    'finding.member-cannot-log-in.do': '如果持续如此，请检查所有机器上的密码 ' +
      'roster.zookeeper.password 和 roster.zookeeper.username 是否一致：成员之间用它们互相登录。' +
      '然后比较成员列表和 TLS 设置，并检查 2888 和 3888 端口。',
    'finding.member-unreachable': 'ZooKeeper 成员 {member} 状态未知：无法访问（{reason}）。',
    'finding.member-unreachable.do': '请检查它的机器是否在运行，' +
      '以及域名解析和防火墙是否允许本服务器访问该端口。',
    'finding.member-closing': 'ZooKeeper 成员 {member} 状态未知：它未作响应就关闭新连接。',
    'finding.member-closing.do': '参见“Run many applications”中的 maxClientCnxns。' +
      '如果未达到该上限，请比较 TLS 设置。',
    'finding.member-untrusted': 'ZooKeeper 成员 {member} 状态未知：本服务器不接受它的证书。',
    'finding.member-untrusted.do': '请检查证书的名称、有效期和签发者，或在所有机器上设置相同的 ' +
      'roster.embedded.tls-secret。',
    'finding.member-hiding': 'ZooKeeper 成员 {member} 状态未知：它不允许四字命令 srvr。',
    'finding.member-hiding.do': '请将 srvr 和 conf 加入它的 4lw.commands.whitelist。',
    'finding.disk-low': 'ZooKeeper 成员 {member} 的 {path} 所在磁盘仅剩 {freeMb} MB。',
    'finding.disk-low.do': '请释放空间或扩容：磁盘写满后成员会停止服务。不要手动删除 ZooKeeper ' +
      '的文件。',
    'finding.address-unlisted': 'ZooKeeper 未在 {member} 提供服务，且成员列表中没有这个地址。',
    'finding.address-unlisted.do': '如果它不是某个成员的别名，请将它从 ' +
      'spring.cloud.zookeeper.connect-string 中删除。',
    'finding.voters-unknown': 'ZooKeeper 中有投票权的成员未知：本服务器只知道 Observer。',
    'finding.voters-unknown.do': '如需查看，请将 conf 加入 Observer 的 4lw.commands.whitelist，' +
      '或将有投票权的成员加入 spring.cloud.zookeeper.connect-string。',
    'finding.member-indirect': '本服务器无法访问 ZooKeeper 成员 {member}，但它在集群中仍有会话。',
    'finding.member-indirect.do': '如果持续如此，请在防火墙中向其他成员开放该端口。',
  },
});

const TONE = { critical: 'bad', warning: 'warn' };

function translateOr(key, english, values) {
  const text = t(key, values);
  return text === key ? english : text;
}

/**
 * Returns the findings in the user's language, worst first: {key, severity, tone, detail, action}.
 * A notice has no tone, unless a certificate expires.
 */
export function ensembleFindings({ findings }) {
  return findings.map(({ code, severity, detail, action, values }) => ({
    key: code + (values.member ?? values.place ?? '') + (values.subject ?? ''),
    severity,
    tone: code === 'certificate-expires' ? 'warn' : (TONE[severity] ?? ''),
    detail: translateOr('finding.' + code, detail, values),
    action: translateOr('finding.' + code + '.do', action, values),
  }));
}
