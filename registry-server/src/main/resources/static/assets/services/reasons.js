// Says why an instance is not up, beside the name and the reason of an operator.

import { html, nothing } from '../lib.js';
import { addMessages, formatTime, t } from '../i18n.js';
import { apiPath, callApi } from '../api.js';
import { liveData } from '../model.js';
import { redraw } from '../store.js';

addMessages({
  en: {
    'why.CHECK_FAILED': 'health check failed: {detail}',
    'why.CHECK_PENDING': 'waits for its first health check',
    'why.OVERRIDE': 'set over the API of Eureka or Consul',
    'why.OWN_STATUS': 'the instance reports this status itself',
    'why.host': 'together with its host',
    'why.own': 'the instance reports {detail} itself',
    'why.status': 'status {number}',
    'why.refused': 'connection refused',
    'why.timeout': 'no answer after {number} ms',
    'why.expired': 'TTL expired',
    'why.reported': 'reported by the instance',
    'why.health': 'the health is {status}',
    'why.indicators': 'the health is {status}: {names}',
    'why.health.failed': 'the health check failed',
    'why.health.timeout': 'the health check has not answered for {number} ms',
    'why.refusing': 'the application refuses traffic',
    'why.paused': 'the application is paused',
  },
  zh: {
    'why.CHECK_FAILED': '健康检查失败：{detail}',
    'why.CHECK_PENDING': '等待首次健康检查',
    'why.OVERRIDE': '通过 Eureka 或 Consul 的 API 设置',
    'why.OWN_STATUS': '该状态由实例自行上报',
    'why.host': '随整台主机一同操作',
    'why.own': '实例自行上报 {detail}',
    'why.status': '状态码 {number}',
    'why.refused': '连接被拒绝',
    'why.timeout': '{number} 毫秒内无响应',
    'why.expired': 'TTL 已过期',
    'why.reported': '由实例自行上报',
    'why.health': '健康状态为 {status}',
    'why.indicators': '健康状态为 {status}：{names}',
    'why.health.failed': '健康检查出错',
    'why.health.timeout': '健康检查 {number} 毫秒内无响应',
    'why.refusing': '应用拒绝接收流量',
    'why.paused': '应用已暂停',
  },
});

/** The failures that have a translation. Others appear in the server's words. */
const FAILURES = [
  ['why.status', /^status (?<number>\d+)$/],
  ['why.refused', /^connection refused$/],
  ['why.timeout', /^no answer after (?<number>\d+) ms$/],
  ['why.expired', /^TTL expired$/],
  ['why.reported', /^reported by the instance$/],
  ['why.health', /^the health is (?<status>[A-Z_]+)$/],
  ['why.indicators', /^the health is (?<status>[A-Z_]+): (?<names>.+)$/],
  ['why.health.failed', /^the health check failed$/],
  ['why.health.timeout', /^the health check has not answered for (?<number>\d+) ms$/],
  ['why.refusing', /^the application refuses traffic$/],
  ['why.paused', /^the application is paused$/],
];

/** A reason can change while the status stays, and then the stream has no event. */
const REFRESH_MS = 5_000;
const TIMEOUT_MS = 10_000;

/**
 * {reasons, at} by instance. The stream replaces the object of an instance that has changed, so a
 * reason ends with its status.
 */
const loaded = new WeakMap();
let isLoading = false;

const isNotUp = ({ instance, registered }) => registered && instance.status !== 'UP';
const isDue = (instance) => Date.now() - (loaded.get(instance)?.at ?? 0) >= REFRESH_MS;

/** Loads the reasons of the endpoints that a view shows, unless they are recent. */
export async function loadReasons(endpoints) {
  const instances = endpoints.filter(isNotUp).map(({ instance }) => instance);
  if (isLoading || !instances.some(isDue)) {
    return;
  }
  isLoading = true;
  const byInstance = await fetchReasons(instances);
  for (const instance of instances) {
    const reasons = byInstance.get(keyOf(instance.name, instance.id, instance.status)) ?? [];
    loaded.set(instance, { reasons, at: Date.now() });
  }
  isLoading = false;
  redraw();
}

const keyOf = (...parts) => parts.join('/');

async function fetchReasons(instances) {
  const { name } = instances[0];
  const isOneService = instances.every((instance) => instance.name === name);
  const path = isOneService ? apiPath`status-reasons?service=${name}` : 'status-reasons';
  try {
    const { reasons } = await callApi('GET', path, { signal: AbortSignal.timeout(TIMEOUT_MS) });
    return Map.groupBy(reasons, (each) => keyOf(each.service, each.instance, each.status));
  } catch {
    // The state of the connection is shown elsewhere.
    return new Map();
  }
}

/** Renders the reasons of an endpoint, as far as loadReasons() has found them. */
export function renderReasons(endpoint) {
  if (!isNotUp(endpoint)) {
    return nothing;
  }
  const { instance } = endpoint;
  const hostNote = isSetWithHost(instance) ? html` <small>(${t('why.host')})</small>` : nothing;
  return html`${hostNote}${loaded.get(instance)?.reasons.map(renderReason)}`;
}

function isSetWithHost({ registration, status }) {
  const change = liveData.changes.find((each) => each.registration === registration && each.detail);
  return change?.detail === status && Boolean(change.hostChange);
}

function renderReason(reason) {
  const time = reason.since ? formatTime(reason.since) + ' ' : '';
  return html` <small class="why" title=${reason.check ?? nothing}
    >${time}${describeReason(reason)}</small
  >`;
}

/** Returns a reason in the language of the console. */
export function describeReason({ cause, detail }) {
  if (cause === 'OWN_STATUS' && detail) {
    const isEurekaStatus = /^[A-Z_]+$/.test(detail);
    return isEurekaStatus ? t('why.own', { detail }) : translateFailure(detail);
  }
  return t('why.' + cause, { detail: translateFailure(detail ?? '') });
}

/** Returns the detail of a reason in the language of the console, if it has a translation. */
export function translateFailure(detail) {
  for (const [key, pattern] of FAILURES) {
    const match = pattern.exec(detail);
    if (match) {
      return t(key, match.groups);
    }
  }
  return detail;
}
