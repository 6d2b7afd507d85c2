// The dialog that sets the status of all instances on a host. The server computes its preview.

import { html, nothing, repeat } from '../lib.js';
import { addMessages, t } from '../i18n.js';
import { callApi, apiPath } from '../api.js';
import { redraw } from '../store.js';
import { openDialog, renderReasonField } from '../dialog.js';
import { endpointOf, endpointsOf, toEndpoint } from '../model.js';
import { callsTo, describeCallers, isSick, joinNames } from '../calls/reports.js';
import { renderAuthor } from '../shared/author.js';
import { renderStatusPill } from './instances.js';

addMessages({
  en: {
    'host.drain.do': 'Drain host',
    'host.drain.title': 'Drain the host {host}?',
    'host.drain.text': 'Load balancers send its instances no new requests. The instances finish ' +
      'their open requests, and stay registered. A new instance is not drained, but one that has ' +
      'registered over HTTP can stay drained across a restart. So after the work, choose “Send ' +
      'requests to host again”.',
    'host.drain.changed': 'Will be drained: {count}',
    'host.out.do': 'Take host out of service',
    'host.out.title': 'Take the host {host} out of service?',
    'host.out.text': 'Load balancers send its instances no new requests, until an operator ' +
      'chooses “Send requests again”. A new instance gets requests.',
    'host.out.changed': 'Will be taken out of service: {count}',
    'host.up.do': 'Send requests to host again',
    'host.up.title': 'Send requests to the host {host} again?',
    'host.up.text': 'Load balancers send requests again to the instances that an operator has ' +
      'drained. Absent instances get requests when they return.',
    'host.up.several': 'These instances were taken out for different reasons. All of them would ' +
      'get requests again:',
    'host.absent': 'absent',
    'host.up.changed': 'Will get requests again: {count}',
    'host.up.also': 'Include the instances that are out of service',
    'host.checking': 'Checking what would change …',
    'host.nopreview': 'The preview failed: {reason}',
    'host.again': 'Try again',
    'host.nothing': 'No instance would change.',
    'host.unchanged': 'Will stay as they are: {count}',
    'host.unchangeable': 'Cannot be changed: {count}',
    'host.last': '{count|This service|These services} would have no usable instance left:',
    'host.force': 'I accept that requests to {names} may fail',
    'host.ejected': 'Most callers have ejected {places}.',
    'host.failed': '{changed} {changed|instance was|instances were} changed, but {count} could ' +
      'not be changed. You can safely try again.',
    'host.failures': 'Could not be changed: {count}',
  },
  zh: {
    'host.drain.do': '排空主机',
    'host.drain.title': '排空主机 {host}？',
    'host.drain.text': '负载均衡不再向该主机上的实例发送新请求，处理中的请求会正常完成，' +
      '实例仍保持注册。新实例不会被排空，但通过 HTTP 注册的实例重启后可能仍处于排空状态。' +
      '因此维护结束后，请选择“恢复主机流量”。',
    'host.drain.changed': '将排空 {count} 个实例',
    'host.out.do': '摘除主机流量',
    'host.out.title': '摘除主机 {host} 的流量？',
    'host.out.text': '负载均衡不再向该主机上的实例发送新请求，直到有人恢复流量。' +
      '新实例会正常接收请求。',
    'host.out.changed': '将摘除 {count} 个实例的流量',
    'host.up.do': '恢复主机流量',
    'host.up.title': '恢复主机 {host} 的流量？',
    'host.up.text': '负载均衡会重新向被操作员排空的实例发送请求。已离线的实例重新上线后也会接收请求。',
    'host.up.several': '这些实例因不同的原因被排空或摘除，它们都将恢复流量：',
    'host.absent': '已离线',
    'host.up.changed': '将恢复 {count} 个实例的流量',
    'host.up.also': '同时恢复已摘除的实例',
    'host.checking': '正在检查将发生的变更…',
    'host.nopreview': '无法预览：{reason}',
    'host.again': '重试',
    'host.nothing': '没有需要变更的实例。',
    'host.unchanged': '{count} 个实例保持不变',
    'host.unchangeable': '{count} 个实例无法变更',
    'host.last': '以下服务将没有任何可用实例：',
    'host.force': '我已知晓对 {names} 的请求可能失败',
    'host.ejected': '多数调用方已剔除 {places}。',
    'host.failed': '已变更 {changed} 个实例，另有 {count} 个变更失败。可以放心重试。',
    'host.failures': '{count} 个实例变更失败',
  },
});

/** Drains of hosts take turns in the server, so a request may wait for others. */
const TIMEOUT_MS = 90_000;
const MAX_NAMED_INSTANCES = 3;

/**
 * Shows what a change of a host would do, asks for confirmation, and then makes the change.
 * @param key 'drain', 'out' or 'up'
 */
export function askHostChange(host, key) {
  const change = { host, key, outOfService: key === 'out', result: null, error: null };
  loadPreview(change);
  openDialog({
    title: t(`host.${key}.title`, { host }),
    text: t(`host.${key}.text`),
    confirm: t(`host.${key}.do`),
    danger: key !== 'up',
    wait: TIMEOUT_MS,
    content: () => renderContent(change),
    canConfirm: () => change.result !== null && linesOf(change.result).some(needsChange),
    action: ({ reason, force }) => apply(change, reason, force !== undefined),
    reload: () => loadPreview(change),
  });
}

const needsChange = ({ outcome }) => outcome !== 'UNCHANGED';

function linesOf({ instances, absent }) {
  return [...instances, ...absent.map((line) => ({ ...line, isAbsent: true }))];
}

function withOutcome(result, outcome) {
  return linesOf(result).filter((each) => each.outcome === outcome);
}

function send({ host, key, outOfService }, { force, fingerprint, ...fields }) {
  const condition = fingerprint ? apiPath`?fingerprint=${fingerprint}` : '';
  if (key === 'up') {
    const body = { ...fields, outOfService };
    return callApi('POST', apiPath`hosts/${host}/undrain` + condition, { body });
  }
  const body = { ...fields, outOfService, force };
  return callApi('POST', apiPath`hosts/${host}/drain` + condition, { body });
}

/** Without force, the server would refuse to preview the loss of a last instance. */
const requestPreview = (change) => send(change, { dryRun: true, force: true });

async function loadPreview(change) {
  const request = requestPreview(change);
  Object.assign(change, { request, result: null, error: null });
  redraw();
  const answer = await request.then(
    (result) => ({ result }),
    (error) => ({ error }),
  );
  if (change.request === request) {
    Object.assign(change, answer);
    redraw();
  }
}

async function apply(change, reason, force) {
  change.failure = null;
  const result = await send(change, { reason, force, fingerprint: change.result.fingerprint });
  const count = withOutcome(result, 'FAILED').length;
  if (count > 0) {
    change.failure = result;
    loadPreview(change);
    throw new Error(t('host.failed', { changed: withOutcome(result, 'CHANGED').length, count }));
  }
}

function renderContent(change) {
  const isUndrain = change.key === 'up';
  return html`${isUndrain ? renderOutOfServiceSwitch(change) : nothing}
    <div class="host-preview" aria-live="polite">
      ${change.failure ? renderGroup('host.failures', change.failure, 'FAILED') : nothing}
      ${renderResult(change)}
    </div>
    ${renderReasonField(!isUndrain)}`;
}

function renderOutOfServiceSwitch(change) {
  const onChange = ({ target }) => {
    change.outOfService = target.checked;
    loadPreview(change);
  };
  return html`<label><input type="checkbox" @change=${onChange} />${t('host.up.also')}</label>`;
}

function renderResult(change) {
  const { key, result, error } = change;
  if (error) {
    return html`<p class="note bad" role="alert">
      ${t('host.nopreview', { reason: error.message })}
      <button type="button" class="small quiet" @click=${() => loadPreview(change)}>
        ${t('host.again')}
      </button>
    </p>`;
  }
  if (!result) {
    return html`<p class="soft reading">${t('host.checking')}</p>`;
  }
  const nothingNote = html`<p class="note">${t('host.nothing')}</p>`;
  return html`${renderLastInstances(result)} ${renderDifferentReasons(result)}
  ${linesOf(result).some(needsChange) ? nothing : nothingNote}
  ${change.failure ? nothing : renderGroup('host.unchangeable', result, 'FAILED')}
  ${renderGroup(`host.${key}.changed`, result, 'CHANGED')}
  ${renderGroup('host.unchanged', result, 'UNCHANGED')}`;
}

function describeEjected(service) {
  const places = endpointsOf(service)
    .map(({ place }) => place)
    .filter((place) => isSick(service, place));
  return places.length > 0 ? t('host.ejected', { places: joinNames(places) }) : nothing;
}

function renderLastInstances({ lastOf }) {
  if (lastOf.length === 0) {
    return nothing;
  }
  const renderService = (service) => {
    const callers = callsTo(service).length > 0 ? describeCallers(service) : nothing;
    return html`<li>
      <strong>${service}</strong> <small>${describeEjected(service)} ${callers}</small>
    </li>`;
  };
  const renderForceBox = (names) =>
    html`<label>
      <input type="checkbox" name="force" required />${t('host.force', { names })}
    </label>`;
  // The names are the key of the box, so that other services get a new box without a tick.
  const forceBox = repeat([lastOf.join(t('list.and'))], (names) => names, renderForceBox);
  return html`<div class="note bad last-instances">
    ${t('host.last', { count: lastOf.length })}
    <ul>
      ${lastOf.map(renderService)}
    </ul>
    ${forceBox}
  </div>`;
}

/** Warns if a host's instances were not all taken out together. The rarest reason comes first. */
function renderDifferentReasons(result) {
  const lines = withOutcome(result, 'CHANGED').filter(({ removedSetting }) => removedSetting);
  const groups = Map.groupBy(lines, ({ removedSetting: { by, reason } }) => by + '\n' + reason);
  if (groups.size < 2) {
    return nothing;
  }
  const renderReason = (group) => {
    const names = group.map(({ instance }) => instance.name).join(t('list.and'));
    const count = group.length;
    return html`<li>
      <strong>${count > MAX_NAMED_INSTANCES ? t('host.count', { count }) : names}</strong>
      ${renderAuthor(group[0].removedSetting)}
    </li>`;
  };
  return html`<div class="note warn different-reasons">
    ${t('host.up.several')}
    <ul>
      ${[...groups.values()].sort((a, b) => a.length - b.length).map(renderReason)}
    </ul>
  </div>`;
}

function renderStatus({ instance, isAbsent }) {
  if (isAbsent) {
    return html`<span class="pill">${t('host.absent')} · ${t('status.' + instance.status)}</span>`;
  }
  return instance.status === 'UP' ? nothing : renderStatusPill(toEndpoint(instance));
}

function renderGroup(headingKey, result, outcome) {
  const entries = withOutcome(result, outcome);
  if (entries.length === 0) {
    return nothing;
  }
  const heading = t(headingKey, { count: entries.length });
  const renderEntry = ({ instance, problem, isAbsent }) =>
    html`<li>
      <strong>${instance.name}</strong> <code>${endpointOf(instance)}</code>
      ${instance.statusSetting && result.dryRun ? renderAuthor(instance.statusSetting) : nothing}
      ${renderStatus({ instance, isAbsent })}
      ${problem ? html`<small>${problem}</small>` : nothing}
    </li>`;
  return html`<h3>${heading}</h3>
    <ul tabindex="0" aria-label=${heading}>
      ${entries.map(renderEntry)}
    </ul>`;
}
