// Describes the server's warnings about unprotected access. The server writes them in English, and
// this file translates the remedies by their codes. Each remedy covers all cases of its code.

import { addMessages, t } from '../i18n.js';

addMessages({
  en: {
    'attention.open': 'Open access: {detail} {action}',
    'attention.unchecked': 'Whether access is protected could not be checked: {reason}',
  },
  zh: {
    'attention.open': '访问未受保护：{detail} {action}',
    'attention.unchecked': '无法检查访问是否受保护：{reason}',
    'attention.open.demo-key': '请替换它在 roster.access.api-keys 中的哈希值。',
    'attention.open.zookeeper-open': '请设置 roster.zookeeper.username 和 ' +
      'roster.zookeeper.password（Helm：ensembleAccess.enabled）。',
    'attention.open.shared-user': '请为 roster.zookeeper.teams 中的每个团队分配独立的用户。',
    'attention.open.shared-certificate': '请在 roster.zookeeper.ssl.bundle 中为该团队配置主题独立的' +
      '证书（Helm：tls.existingSecrets）。',
    'attention.open.root-open': '如果其他产品也在使用该集群，请为 Roster 及其应用配置 chroot，' +
      '如 zk:2181/roster-prod。仅当只有 Roster 使用该集群或其 chroot 时，才设置 ' +
      'roster.zookeeper.own-ensemble=true。',
    'attention.open.znodes-open': '如果 roster.zookeeper.acl 中有 world:anyone，请删除它。' +
      '否则请等待 roster.zookeeper.acl-interval，或重启 registry-server。',
    'attention.open.znodes-foreign': '请检查 roster.zookeeper.password。如果密码正确，' +
      '请检查该节点的数据，并替换该节点。',
    'attention.open.znodes-shared': '请为 Roster 及其应用配置 chroot，如 zk:2181/roster-prod。',
  },
});

/** Returns the text of a warning, with its remedy. */
export function describeOpenAccess({ code, detail, action }) {
  const key = 'attention.open.' + code;
  return t('attention.open', { detail, action: t(key) === key ? action : t(key) });
}
