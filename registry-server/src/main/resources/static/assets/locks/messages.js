// The words of the locks.

import { add } from '../i18n.js';

add({
	en: {
		'locks.search': 'Search by lock or owner', 'locks.found': '{found} of {count} {count|lock|locks}', 'locks.count': '{count} locks in use, the longest wait first', 'locks.count.one': '1 lock in use', 'locks.part': 'This list has the {shown} with the longest waits. Search for the name of a lock or of an owner to see others.',
		'locks.none': 'No lock is in use.', 'locks.nothing': 'No lock and no owner has such a name.', 'locks.more': 'Show more', 'locks.back': 'All locks', 'locks.loading': 'Asking the lock service …',
		'locks.name': 'Lock', 'locks.kind': 'Kind', 'locks.holder': 'Holder', 'locks.held': 'Held for', 'locks.waiting': 'Waiting', 'locks.oldest': 'Longest wait', 'locks.free': 'nobody', 'locks.others': 'and {count} more', 'locks.holds': '{owner}: holds the lock', 'locks.waits': '{owner}: waits, number {place} in the queue',
		'locks.trouble.none': 'The console shows no locks, because the property roster.console.lock-service is empty.', 'locks.trouble.unreachable': 'The lock service does not answer. The console asks again every second.',
		'locks.trouble.refused': 'The lock service does not accept your credentials.', 'locks.trouble.failed': 'The lock service answers with an error. The console asks again every second.',
		'kind.MUTEX': 'mutex', 'kind.READ_WRITE': 'read-write', 'kind.SEMAPHORE': 'semaphore', 'kind.permits': '{used} of {all} {all|permit|permits} taken', 'mode.EXCLUSIVE': 'exclusive', 'mode.SHARED': 'shared',
		'queue.holders': 'Holders', 'queue.waiters': 'Waiters, in order', 'queue.free': 'Nobody holds this lock.', 'queue.nobody': 'Nobody waits.', 'queue.gone': 'Nobody holds {name} or waits for it.', 'queue.more': '{count} more', 'queue.reading': 'Reading the queue …',
		'place.held': 'held for {span}', 'place.waits': 'waiting for {span}', 'place.token': 'fencing token', 'place.left': 'lease: {left} of {ttl} left', 'place.session': 'until its ZooKeeper session ends', 'place.unknown': 'unknown',
		'place.revoked': 'renewal stopped: {reason}', 'client.rest': 'REST', 'client.curator': 'Curator', 'client.foreign': 'other client', 'place.principal': 'principal {principal}',
		'revoke.do': 'Stop renewing', 'revoke.title': 'Stop renewing {name} for {owner}?', 'revoke.text': 'Roster refuses the next renewal, and tells {owner} the reason. The lock passes on when {owner} releases it, at the latest in {left}, when the lease ends.',
		'force.do': 'Take away now', 'force.title': 'Take {name} away from {owner} now?', 'force.text': 'The next waiter gets the lock at once. {owner} may still work as if it held the lock: only resources that check the fencing token are safe.',
		'cancel.do': 'Remove from queue', 'cancel.title': 'Remove {owner} from the queue of {name}?', 'cancel.text': 'The call of {owner} ends without the lock. Waiters behind {owner} move up.',
		'dead.title': 'Deadlock', 'dead.text': '{owners} wait for each other, and none of them can go on. Remove one of them from its queue: the others go on when it releases its locks.', 'dead.wait': '{owner} waits for {lock} behind {others}', 'dead.since': 'for {span}', 'dead.picture': 'Who waits for whom',
		'dead.cancel': 'The call of {owner} ends without {lock}. The others go on when {owner} releases the locks that it holds.', 'dead.remains': '{holder} still holds {lock}. Others have waited for it for {span}.',
		'dead.gone': '{owner} has left the queue of {lock}.', 'dead.several': 'Several clients with the name {owner} are in the queue of {lock}. Open the lock, and choose one there.',
	},
	zh: {
		'locks.search': '按锁或持有者搜索', 'locks.found': '{count} 把锁中的 {found} 把', 'locks.count': '{count} 把锁正在使用，等待最久的排在前面', 'locks.part': '此列表仅含等待最久的 {shown} 把。要查看其他锁，请按锁或持有者的名称搜索。',
		'locks.none': '当前没有正在使用的锁。', 'locks.nothing': '没有名称匹配的锁、持有者或等待者。', 'locks.more': '显示更多', 'locks.back': '全部锁', 'locks.loading': '正在询问锁服务…',
		'locks.name': '锁', 'locks.kind': '类型', 'locks.holder': '持有者', 'locks.held': '已持有', 'locks.waiting': '等待者', 'locks.oldest': '最长等待', 'locks.free': '无人持有', 'locks.others': '另有 {count} 个', 'locks.holds': '{owner}：持有此锁', 'locks.waits': '{owner}：等待中，排在第 {place} 位',
		'locks.trouble.none': '控制台不显示锁，因为属性 roster.console.lock-service 为空。', 'locks.trouble.unreachable': '锁服务无响应，控制台每秒重试一次。',
		'locks.trouble.refused': '锁服务不接受您的凭据。', 'locks.trouble.failed': '锁服务返回错误，控制台每秒重试一次。',
		'kind.MUTEX': '互斥锁', 'kind.READ_WRITE': '读写锁', 'kind.SEMAPHORE': '信号量', 'kind.permits': '已占用 {used}/{all} 个许可', 'mode.EXCLUSIVE': '独占', 'mode.SHARED': '共享',
		'queue.holders': '持有者', 'queue.waiters': '等待者（按顺序）', 'queue.free': '无人持有此锁。', 'queue.nobody': '无人等待。', 'queue.gone': '无人持有或等待 {name}。', 'queue.more': '另外还有 {count} 个', 'queue.reading': '正在读取队列…',
		'place.held': '已持有 {span}', 'place.waits': '已等待 {span}', 'place.token': 'fencing token', 'place.left': '租约剩余 {left}，共 {ttl}', 'place.session': '直到其 ZooKeeper 会话结束', 'place.unknown': '未知',
		'place.revoked': '已停止续期：{reason}', 'client.rest': 'REST', 'client.curator': 'Curator', 'client.foreign': '其他客户端', 'place.principal': '主体 {principal}',
		'revoke.do': '停止续期', 'revoke.title': '停止为 {owner} 续期 {name}？', 'revoke.text': 'Roster 会拒绝下一次续期，并将原因告知 {owner}。{owner} 释放后锁即移交，最迟在租约结束时（{left}后）移交。',
		'force.do': '立即收回', 'force.title': '立即从 {owner} 收回 {name}？', 'force.text': '下一个等待者会立即获得锁。{owner} 可能仍以为自己持有锁：只有校验 fencing token 的资源才是安全的。',
		'cancel.do': '移出队列', 'cancel.title': '将 {owner} 移出 {name} 的队列？', 'cancel.text': '{owner} 的调用会结束，且未获得锁；后面的等待者依次前移。',
		'dead.title': '死锁', 'dead.text': '{owners} 互相等待，谁都无法继续。请将其中一个移出队列：它释放自己的锁后，其余的即可继续。', 'dead.wait': '{owner} 正在等待 {lock}，排在 {others} 之后', 'dead.since': '已等待 {span}', 'dead.picture': '等待关系图',
		'dead.cancel': '{owner} 的调用会结束，且未获得 {lock}。{owner} 释放自己持有的锁后，其余的即可继续。', 'dead.remains': '{holder} 仍持有 {lock}，他人已等待 {span}。',
		'dead.gone': '{owner} 已不在 {lock} 的队列中。', 'dead.several': '{lock} 的队列中有多个名为 {owner} 的客户端。请打开该锁，在那里选择。',
	},
});
