// Messages for the call graph and the callers' reports.

import { addMessages } from '../i18n.js';

addMessages({
	en: {
		'calls.title': 'Who calls whom', 'calls.around': 'Neighbours of', 'calls.callers': 'Called by', 'calls.called': 'Calls', 'calls.more': '{count} more', 'calls.edge': '{caller} calls {service}: {state}',
		'calls.none': 'No application has reported a call.', 'calls.nocaller': 'No caller is known.', 'calls.nocalled': 'No call is known.', 'calls.instances': '{count} {count|instance|instances}', 'calls.from': 'from {count} {count|instance|instances}',
		'calls.last': 'Called by: {callers}.', 'calls.caller': '{caller} ({instances} {instances|instance|instances})',
		'calls.unknown': 'The calls of {count} {count|instance|instances} are unknown: older versions and other clients report none.', 'calls.truncated': 'Some calls are missing: there are too many to list.',
		'calls.WELL': 'no trouble', 'calls.EJECTED': 'called instance ejected', 'calls.FAILING': 'requests fail', 'calls.NO_INSTANCE': 'no instance',
		'calls.silent': 'no answer', 'calls.unreachable': 'no connection', 'calls.grpc': 'gRPC errors', 'calls.errors': 'errors', 'calls.status': 'status {status}',
		'calls.share': 'about {failedPercent}% of requests fail', 'calls.atleast': 'and at least {count} more',
		'calls.caller.EJECTED': 'ejects an instance of this service', 'calls.caller.NO_INSTANCE': 'finds no instance',
		'calls.caller.FAILING': 'its calls fail', 'calls.caller.share': 'about {failedPercent}% of its calls fail',
		'calls.sick': '{count} of {all} ejected', 'calls.cut': '{count} cut off', 'calls.unregistered': 'not registered',
		'calls.ejected': 'ejected by {ejectedBy} of {callers}', 'calls.why': '{reason} for {span}, reported by {applications}', 'calls.accepted': 'no ejection reported', 'calls.cutoff': 'cut off', 'calls.nobody': 'reaches nobody, for {span}',
		'attention.failure': 'About {failedPercent}% of the requests to {service} fail: {reason} for {span}. Affected callers: {applications}.', 'attention.failure.many': '{count} more services fail:',
		'attention.sick': '{name} is up, but fails: {reason} for {span}. Ejected by {ejectedBy} of {callers} {callers|caller|callers}: {applications}.', 'attention.sick.many': '{count} instances are up, but most callers have ejected them:',
		'attention.cutoff': '{name} is cut off: for {span}, it has reached none of the instances that it calls.', 'attention.cutoff.many': '{count} callers are cut off, and reach no instance:',
		'attention.failing': 'Requests to {name} fail at an instance that cannot be ejected. Affected callers: {callers}.', 'attention.failing.many': 'Requests to {count} services fail, and no more instances can be ejected:',
		'attention.missing': '{name} is called, but has no instance. Affected callers: {callers}.', 'attention.missing.many': '{count} services are called, but have no instance:',
	},
	zh: {
		'calls.title': '调用关系', 'calls.around': '查看上下游', 'calls.callers': '调用方', 'calls.called': '依赖的服务', 'calls.more': '另有 {count} 个', 'calls.edge': '{caller} 调用 {service}：{state}',
		'calls.none': '尚无应用上报调用。', 'calls.nocaller': '没有已知的调用方。', 'calls.nocalled': '没有已知的调用。', 'calls.instances': '{count} 个实例', 'calls.from': '来自 {count} 个实例',
		'calls.last': '调用方：{callers}。', 'calls.caller': '{caller}（{instances} 个实例）',
		'calls.unknown': '{count} 个实例的调用情况未知：旧版本和其他客户端不会上报。', 'calls.truncated': '调用过多，部分未列出。',
		'calls.WELL': '正常', 'calls.EJECTED': '被调用的实例被剔除', 'calls.FAILING': '请求失败', 'calls.NO_INSTANCE': '没有实例',
		'calls.silent': '无响应', 'calls.unreachable': '无法连接', 'calls.grpc': 'gRPC 错误', 'calls.errors': '出错', 'calls.status': '状态码 {status}',
		'calls.share': '约 {failedPercent}% 的请求失败', 'calls.atleast': '另有至少 {count} 个',
		'calls.caller.EJECTED': '已剔除本服务的实例', 'calls.caller.NO_INSTANCE': '找不到本服务的实例',
		'calls.caller.FAILING': '调用本服务失败', 'calls.caller.share': '对本服务的调用约 {failedPercent}% 失败',
		'calls.sick': '{count}/{all} 被剔除', 'calls.cut': '{count} 个网络不通', 'calls.unregistered': '未注册',
		'calls.ejected': '被 {ejectedBy}/{callers} 调用方剔除', 'calls.why': '{reason}，已持续 {span}，上报方：{applications}', 'calls.accepted': '没有调用方上报剔除', 'calls.cutoff': '网络不通', 'calls.nobody': '无法访问任何实例，已持续 {span}',
		'attention.failure': '对 {service} 的请求约 {failedPercent}% 失败：{reason}，已持续 {span}。受影响的调用方：{applications}。', 'attention.failure.many': '另有 {count} 个服务的请求失败：',
		'attention.sick': '{name} 状态为可用，但请求失败：{reason}，已持续 {span}。{callers} 个调用方中有 {ejectedBy} 个已将其剔除：{applications}。', 'attention.sick.many': '{count} 个实例状态为可用，但已被多数调用方剔除：',
		'attention.cutoff': '{name} 网络不通：无法访问它调用的任何实例，已持续 {span}。', 'attention.cutoff.many': '{count} 个调用方网络不通，无法访问任何实例：',
		'attention.failing': '对 {name} 的请求失败，且无法再剔除实例。受影响的调用方：{callers}。', 'attention.failing.many': '对 {count} 个服务的请求失败，且无法再剔除实例：',
		'attention.missing': '被调用的 {name} 没有实例。受影响的调用方：{callers}。', 'attention.missing.many': '{count} 个被调用的服务没有实例：',
	},
});
