// The words of the view of the configuration.

import { add } from '../i18n.js';

add({
	en: {
		'config.about': 'Running applications (spring-cloud-zookeeper-config) get a change at once, without a restart. Do not store secrets: every viewer sees the values.',
		'config.applications': 'Applications', 'config.none': 'No application has configuration yet.', 'config.all': 'for all applications', 'config.profile': '{name} with the profile {profile}',
		'config.count': '{count} properties', 'config.count.one': '1 property', 'config.empty': '{application} has no properties.', 'config.key': 'Property', 'config.value': 'Value', 'config.by': 'Changed by', 'config.at': 'When', 'config.version': 'Version',
		'config.refused': 'Refused by {by} of {count} instances', 'config.refused.one': 'Refused by the only instance', 'config.refused.some': 'Refused by {count} instances', 'config.refused.some.one': 'Refused by 1 instance',
		'config.use.IN_USE': 'in use by {count} of {all}', 'config.use.REFUSED': 'refused by {count} of {all}', 'config.use.RESTART': '{count} of {all} only at a restart',
		'config.use.OVERRIDDEN': 'overridden in {count} of {all}', 'config.use.PENDING': 'no answer from {count} of {all}', 'config.use.UNKNOWN': 'unknown for {count} of {all}', 'config.use.UNREAD': 'not read by {count} of {all}',
		'config.use.silent': 'An instance without a reason has an earlier starter or none, or its report is incomplete.', 'config.use.unnamed': 'an instance without a name', 'config.use.more': 'and {count} more', 'config.refuses': 'refused values',
		'config.kept': '{key} is deleted, but instances keep its old value.', 'config.nobody': 'No running instance imports the configuration of {application}.', 'config.nearest': 'Did you mean {nearest}?',
		'config.other': 'another program', 'config.actions': 'Actions',
		'config.add': 'Add property', 'config.edit': 'Edit', 'config.delete': 'Delete', 'config.history': 'History', 'config.back': 'Roll back to this', 'config.stale': 'ZooKeeper does not answer. This is the last known configuration.',
		'config.application': 'Application', 'config.add.title': 'Add a property', 'config.add.text': 'Running applications of that name get the value at once.', 'config.add.confirm': 'Add',
		'config.edit.title': 'Edit {key}', 'config.edit.text': 'Writes {key} of {application}, if version {version} is still current. Running applications get the value at once.', 'config.edit.confirm': 'Write',
		'config.meanwhile': '{by} wrote another value at {at}. The difference:', 'config.deleted': 'Somebody deleted the property meanwhile.', 'config.goon': 'Replace it with my value',
		'config.delete.title': 'Delete {key}?', 'config.delete.text': 'Deletes {key} of {application}, if version {version} is still current. Running applications return to their own value at once. The history stays for 30 days.',
		'config.back.title': 'Roll back {key}?', 'config.back.text': 'Writes the value of {at} as a new version. Running applications get the value at once.', 'config.back.confirm': 'Roll back', 'config.gone': 'deleted', 'config.current': 'current',
		'config.compare': 'What changed', 'config.nothing': 'This is the first version.', 'config.from': 'From', 'config.to': 'To',
	},
	zh: {
		'config.about': '运行中的应用（spring-cloud-zookeeper-config）会立即收到修改，无需重启。请勿存放机密信息：所有用户都能看到。',
		'config.applications': '应用', 'config.none': '这里还没有任何应用的配置。', 'config.all': '对所有应用生效', 'config.profile': '{name} 的 {profile} 环境',
		'config.count': '{count} 个配置项', 'config.empty': '{application} 在这里没有配置项。', 'config.key': '配置项', 'config.value': '值', 'config.by': '修改者', 'config.at': '修改时间', 'config.version': '版本',
		'config.refused': '{count} 个实例中有 {by} 个拒绝了该值', 'config.refused.some': '{count} 个实例拒绝了该值',
		'config.use.IN_USE': '{count}/{all} 已生效', 'config.use.REFUSED': '{count}/{all} 已拒绝', 'config.use.RESTART': '{count}/{all} 重启后生效',
		'config.use.OVERRIDDEN': '{count}/{all} 被覆盖', 'config.use.PENDING': '{count}/{all} 尚未响应', 'config.use.UNKNOWN': '{count}/{all} 未知', 'config.use.UNREAD': '{count}/{all} 未读取',
		'config.use.silent': '未注明原因的实例使用旧版 starter、没有 starter，或其报告不完整。', 'config.use.unnamed': '未命名的实例', 'config.use.more': '另有 {count} 个', 'config.refuses': '有值被拒绝',
		'config.kept': '{key} 已删除，但实例仍保留旧值。', 'config.nobody': '没有运行中的实例导入 {application} 的配置。', 'config.nearest': '您是指 {nearest} 吗？',
		'config.other': '其他程序', 'config.actions': '操作',
		'config.add': '新增配置项', 'config.edit': '编辑', 'config.delete': '删除', 'config.history': '历史', 'config.back': '回滚到此版本', 'config.stale': 'ZooKeeper 无响应，显示的是最后已知的配置。',
		'config.application': '应用', 'config.add.title': '新增配置项', 'config.add.text': '同名的运行中应用会立即收到新值。', 'config.add.confirm': '新增',
		'config.edit.title': '编辑 {key}', 'config.edit.text': '仅当 {application} 的 {key} 仍为版本 {version} 时写入。运行中的应用会立即收到。', 'config.edit.confirm': '写入',
		'config.meanwhile': '在此期间，{by} 于 {at} 写入了另一个值。改动如下：', 'config.deleted': '在此期间它已被删除。', 'config.goon': '用我的值替换',
		'config.delete.title': '删除 {key}？', 'config.delete.text': '仅当 {application} 的 {key} 仍为版本 {version} 时将其删除。运行中的应用会立即恢复为自身的值。历史会保留 30 天。',
		'config.back.title': '回滚 {key}？', 'config.back.text': '将 {at} 的值写入为新版本。运行中的应用会立即收到。', 'config.back.confirm': '回滚', 'config.gone': '已删除', 'config.current': '当前',
		'config.compare': '变更内容', 'config.nothing': '这是第一个版本。', 'config.from': '从', 'config.to': '到',
	},
});
