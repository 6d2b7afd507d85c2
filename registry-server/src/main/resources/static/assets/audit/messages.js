// Messages for the view of the audit trail.

import { addMessages } from '../i18n.js';

addMessages({
	en: {
		'audit.about': 'The latest changes of operators, with their reasons, and what became of the locks.', 'audit.reading': 'Reading the audit trail …', 'audit.none': 'No entry matches.', 'audit.more': 'Show more',
		'audit.operators': 'Only an operator sees the audit trail of the locks.', 'audit.nolocks': 'The audit trail of the locks cannot be read: {reason}',
		'audit.show': 'Show', 'audit.show.operators': 'what operators did', 'audit.show.EXPIRED': 'expired leases', 'audit.show.GRANTED': 'granted locks', 'audit.show.all': 'everything',
		'audit.area': 'Of', 'audit.area.all': 'everything', 'audit.area.LOCK': 'lock', 'audit.area.INSTANCE': 'instance', 'audit.area.CONFIGURATION': 'configuration', 'audit.area.LANE': 'lane', 'audit.area.ZNODE': 'znode',
		'audit.search': 'Search by name, owner, principal or reason',
		'audit.at': 'When', 'audit.what': 'What', 'audit.subject': 'Where', 'audit.detail': 'Details', 'audit.by': 'Who', 'audit.reason': 'Why',
		'audit.did.GRANTED': 'granted', 'audit.did.EXPIRED': 'lease expired', 'audit.did.REVOKED': 'renewal stopped', 'audit.did.FORCED': 'taken away', 'audit.did.REMOVED': 'removed from queue', 'audit.did.CREATED': 'created', 'audit.did.CHANGED': 'changed', 'audit.did.DELETED': 'deleted',
	},
	zh: {
		'audit.about': '操作员最近的更改及其原因，以及锁的去向。', 'audit.reading': '正在读取审计日志…', 'audit.none': '没有匹配的记录。', 'audit.more': '显示更多',
		'audit.operators': '只有操作员角色才能查看锁的审计日志。', 'audit.nolocks': '无法读取锁的审计日志：{reason}',
		'audit.show': '显示', 'audit.show.operators': '操作员的操作', 'audit.show.EXPIRED': '已过期的租约', 'audit.show.GRANTED': '已授予的锁', 'audit.show.all': '全部',
		'audit.area': '对象', 'audit.area.all': '全部', 'audit.area.LOCK': '锁', 'audit.area.INSTANCE': '实例', 'audit.area.CONFIGURATION': '配置', 'audit.area.LANE': '泳道', 'audit.area.ZNODE': '节点',
		'audit.search': '按名称、持有者、操作员或原因搜索',
		'audit.at': '时间', 'audit.what': '操作', 'audit.subject': '对象', 'audit.detail': '详情', 'audit.by': '操作员', 'audit.reason': '原因',
		'audit.did.GRANTED': '已授予', 'audit.did.EXPIRED': '租约过期', 'audit.did.REVOKED': '停止续期', 'audit.did.FORCED': '已收回', 'audit.did.REMOVED': '已移出队列', 'audit.did.CREATED': '新建', 'audit.did.CHANGED': '修改', 'audit.did.DELETED': '删除',
	},
});
