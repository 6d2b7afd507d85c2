// Translates the server's finding about a limit that is nearly reached.

import { addMessages, t } from '../i18n.js';

addMessages({
  en: {},
  zh: {
    'attention.limit': '{text}',
    'attention.limit.total': '{resource}已达上限的 {percent}%（{used}/{max}）。',
    'attention.limit.share': '账号 {principal} 占用的{resource}已达其配额的 {percent}%（{used}/{max}）。',
    'attention.limit.effect': '达到上限后，新的请求将失败。{remedy}',
    'attention.limit.setting': '上限取决于 {setting}。',
    'attention.limit.of.heap': '垃圾回收后仍占用的堆内存字节数（{subject} 的一个副本）',
    'attention.limit.of.locks': '锁数量',
    'attention.limit.of.lock-names': '锁名称的总字节数',
    'attention.limit.of.lock-waiters': '锁 {subject} 的等待者数量',
    'attention.limit.of.lock-queue': '锁 {subject} 的持有者和等待者数量',
    'attention.limit.of.lock-sequence': '锁 {subject} 已用的序号数量',
    'attention.limit.of.tasks': '定时任务数量',
    'attention.limit.of.open-requests': '事件流和等待中的请求数量（{subject} 的一个副本）',
    'attention.limit.of.registration-names': 'HTTP 注册实例名称的总字节数',
    'attention.limit.of.registration-data': 'HTTP 注册实例数据的总字节数',
    'attention.limit.of.registration-heap': 'HTTP 注册实例占用的堆内存字节数',
    'attention.limit.of.config-memory': '配置占用的堆内存字节数',
    'attention.limit.of.reserve-names': '备用实例名称的总字节数',
    'attention.limit.of.reserve-data': '备用实例数据的总字节数',
    'attention.limit.of.instance-names': '本地实例和备用实例名称的总字节数',
    'attention.limit.of.znode-names': '{subject} 下节点名称的总字节数',
    'attention.limit.of.zookeeper-connections': '同一地址到 ZooKeeper 的连接数（{subject}）',
    'attention.limit.do.heap': '请增加内存。堆内存耗尽时，服务器会退出。',
    'attention.limit.do.locks': '请释放锁，或缩短其 TTL。',
    'attention.limit.do.lock-names': '请减少锁的数量，或缩短名称。',
    'attention.limit.do.lock-waiters': '请找出迟迟不释放的持有者。',
    'attention.limit.do.lock-queue': '请拆分这把锁。',
    'attention.limit.do.lock-sequence': '请暂停这把锁的客户端，直到队列清空。',
    'attention.limit.do.tasks': '请移除不再运行的任务的记录。',
    'attention.limit.do.open-requests': '请增加副本或内存，或使用更多密钥。',
    'attention.limit.do.registration-names': '请删除不再使用的注册。',
    'attention.limit.do.registration-data': '请删除不再使用的注册。',
    'attention.limit.do.registration-heap': '请删除不再使用的注册，或增加内存。',
    'attention.limit.do.config-memory': '请删除或缩短配置值，或增加内存。',
    'attention.limit.do.reserve-names': '请减少导入的服务。',
    'attention.limit.do.reserve-data': '请减少导入的服务。',
    'attention.limit.do.instance-names': '请减少导入的服务。',
    'attention.limit.do.znode-names': '请按服务注册、拆分过大的服务，' +
      '或在所有进程中调高 jute.maxbuffer。',
    'attention.limit.do.zookeeper-connections': '请调高 maxClientCnxns，或使用更多地址。',
  },
});

/** Returns the text for the usage of a limit, as the server reports it. */
export function describeLimit(usage) {
  const key = 'attention.limit.of.' + usage.limit;
  const resource = t(key, usage);
  if (resource === key) {
    // The language is English, or the server has another version than this console.
    return usage.text;
  }
  const percent = Math.floor((usage.used * 100) / Math.max(1, usage.max));
  const amountKey = usage.principal ? 'attention.limit.share' : 'attention.limit.total';
  const amount = t(amountKey, { ...usage, resource, percent });
  const effect = t('attention.limit.effect', { remedy: t('attention.limit.do.' + usage.limit) });
  const setting = usage.setting ? t('attention.limit.setting', usage) : '';
  return amount + effect + setting;
}
