// Translates the server's findings about services that are down or partly down. The English
// sentences are the server's.

import { addMessages, formatTime, t } from '../i18n.js';
import { translateFailure } from '../services/reasons.js';
import '../shared/service-messages.js';

addMessages({
  en: {
    'finding.share': '{failed} of {all}',
  },
  zh: {
    'attention.down': '{name}：{text}',
    'attention.down.many': '另有 {count} 个服务无可用实例：',
    'attention.degraded': '{name}：{text}',
    'attention.degraded.many': '另有 {count} 个服务部分不可用：',
    'attention.reduced': '{name}：{text}',
    'attention.reduced.many': '{count} 个服务有少量实例不可用：',
    'finding.none': '无可用实例。',
    'finding.down': '无可用实例（共 {registered} 个）。',
    'finding.down.why': '无可用实例（共 {registered} 个）。{count} 个{reason}。',
    'finding.lost': '自 {at} 起无可用实例（{detail}）。',
    'finding.part': '{all} 个实例中有 {failed} 个{reason}。',
    'finding.mixed': '{all} 个实例中有 {failed} 个不可用，其中 {count} 个{reason}。',
    'finding.share': '{failed}/{all}',
    'finding.loss': '{address} 于 {at} 下线。',
    'finding.loss.latest': '最近一个是 {address}，于 {at} 下线。',
    'finding.detail': '{reason}（{detail}）',
    'finding.CHECK_FAILED': '健康检查失败',
    'finding.OWN_STATUS': '自行上报为不可用',
    'finding.DIED': '异常下线',
    'finding.LEFT': '{all} 个实例中有 {count} 个已停止或异常下线。',
    'finding.REPLACED': '{count} 个已被替换的实例仍在注册表中。',
  },
});

/** Returns the values for the message of a finding: {text, note}. */
export function describeService(values, level) {
  if (level === 'CRITICAL') {
    return { text: describeOutage(values) + describeLosses(values) };
  }
  return { text: describePart(values) + describeLosses(values), note: describeShare(values) };
}

function countFailed({ up, down, died, takenOut = 0 }) {
  return { failed: down + died, all: up + down + died + takenOut };
}

function describeLosses({ losses = [] }) {
  if (losses.length === 0) {
    return '';
  }
  const [{ address, at }] = losses;
  const key = losses.length === 1 ? 'finding.loss' : 'finding.loss.latest';
  return t(key, { address, at: formatTime(at) });
}

function describeShare(finding) {
  const counts = countFailed(finding);
  return counts.failed > 0 ? t('finding.share', counts) : '';
}

function describeOutage({ registered, reason }) {
  if (!reason) {
    return t(registered > 0 ? 'finding.down' : 'finding.none', { registered });
  }
  if (registered > 0) {
    return t('finding.down.why', { registered, ...describeReason(reason) });
  }
  const at = formatTime(Date.parse(reason.since), 'short');
  return t('finding.lost', { at, detail: describeDetail(reason) });
}

function describePart(finding) {
  const counts = countFailed(finding);
  if (counts.failed === 0) {
    const { cause, instances } = finding.reason;
    return t('finding.' + cause, { count: instances, all: instances + counts.all });
  }
  const key = finding.reason.instances === counts.failed ? 'finding.part' : 'finding.mixed';
  return t(key, { ...counts, ...describeReason(finding.reason) });
}

function describeReason(reason) {
  const count = reason.instances;
  const text = t('finding.' + reason.cause, { count });
  if (!reason.detail) {
    return { count, reason: text };
  }
  return { count, reason: t('finding.detail', { reason: text, detail: describeDetail(reason) }) };
}

function describeDetail({ cause, detail }) {
  return cause === 'DIED' ? t('cause.LEFT.' + detail) : translateFailure(detail);
}
