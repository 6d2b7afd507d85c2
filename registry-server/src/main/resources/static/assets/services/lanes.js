// The lanes of a service, or all lanes with a share, each with the header that selects it and
// its share of the requests.

import { html, nothing } from '../lib.js';
import { addMessages, t } from '../i18n.js';
import { callApi, apiPath } from '../api.js';
import { link } from '../router.js';
import { openDialog, renderReasonField } from '../dialog.js';
import { hasRole } from '../session.js';
import { liveData, lanesByService, endpointsOf, parseLaneName } from '../model.js';
import { containsWords } from './search.js';

addMessages({
  en: {
    'lane.all': 'Lanes',
    'lane.name': 'Lane',
    'lane.header': 'Request header',
    'lane.share': 'Share of requests',
    'state.lanes': 'only in lanes',
    'lane.do': 'Set the share',
    'lane.title': 'Set the share of requests for the lane {lane}?',
    'lane.text': 'Gateways send this percentage of their requests into the lane. It applies to ' +
      'all services in the lane. With 0, only requests with the header reach the lane.',
    'lane.percent': 'Percent',
    'lane.now': 'The share is now {percent}%.',
    'lane.shared': 'Lanes with a share',
    'lane.empty': 'no instance',
  },
  zh: {
    'lane.all': '泳道',
    'lane.name': '泳道',
    'lane.header': '请求头',
    'lane.share': '流量比例',
    'state.lanes': '仅在泳道中',
    'lane.do': '设置比例',
    'lane.title': '设置 {lane} 的流量比例？',
    'lane.text': '网关会把这一比例的请求送入该泳道，对泳道中的所有服务生效。' +
      '设为 0 后，只有带该请求头的请求会进入泳道。',
    'lane.percent': '百分比',
    'lane.now': '当前比例为 {percent}%。',
    'lane.shared': '有流量比例的泳道',
    'lane.empty': '没有实例',
  },
});

const shareOf = (lane) => liveData.shares.get(lane.toLowerCase()) ?? 0;

/** Renders links to lanes, for display beside the name of their service in a list. */
export function renderLanePills(lanes = []) {
  return lanes.map(({ name, lane }) => {
    const percent = shareOf(lane) > 0 ? ` ${shareOf(lane)}%` : '';
    return html` <a class="pill" href=${link('services', [name])}>@${lane}${percent}</a>`;
  });
}

/** Returns the changes to the shares of the lanes that a service has, or has had in its events. */
export function shareActivity(service) {
  const withEvents = liveData.activity.filter(({ kind }) => kind === 'services');
  const lanes = [...liveData.services.keys(), ...withEvents.map(({ subject }) => subject[0])]
    .map(parseLaneName)
    .filter((name) => name?.service === service)
    .map(({ lane }) => lane.toLowerCase());
  return liveData.activity.filter(
    ({ change, subject }) => change === 'SHARE' && lanes.includes(subject[0].toLowerCase()),
  );
}

export function renderLaneCard(service) {
  const lanes = lanesByService().get(service) ?? [];
  return renderCard(t('lane.all'), lanes.map(({ name, lane }) => ({ lane, names: [name] })));
}

/** Renders the lanes that have a share and match the words, also those without an instance. */
export function renderSharedLanes(words) {
  const running = Map.groupBy([...lanesByService().values()].flat(), ({ lane }) =>
    lane.toLowerCase(),
  );
  const lanes = [...liveData.shares.keys()]
    .sort()
    .map((lane) => ({ lane, names: (running.get(lane) ?? []).map(({ name }) => name) }))
    .filter(({ lane, names }) => containsWords(['@' + lane, ...names], words));
  return renderCard(t('lane.shared'), lanes);
}

function renderCard(heading, lanes) {
  if (lanes.length === 0) {
    return nothing;
  }
  return html`<section class="card" aria-labelledby="lanes">
    <h2 id="lanes">${heading}</h2>
    <div class="scroll" tabindex="0" role="group" aria-labelledby="lanes">
      <table class="stack">
        <thead>
          <tr>
            <th scope="col">${t('lane.name')}</th>
            <th scope="col">${t('services.instances')}</th>
            <th scope="col">${t('lane.header')}</th>
            <th scope="col">${t('lane.share')}</th>
          </tr>
        </thead>
        <tbody>
          ${lanes.map(renderRow)}
        </tbody>
      </table>
    </div>
  </section>`;
}

function renderRow({ lane, names }) {
  const endpoints = names.flatMap((name) => endpointsOf(name));
  const up = endpoints.filter((endpoint) => endpoint.up).length;
  const href = names.length > 1 ? link('services', [], { q: '@' + lane }) : link('services', names);
  return html`<tr data-lane=${lane}>
    <th scope="row">${names.length > 0 ? html`<a href=${href}>${lane}</a>` : lane}</th>
    <td data-label=${t('services.instances')}>
      ${names.length > 0 ? t('services.up', { up, all: endpoints.length }) : t('lane.empty')}
    </td>
    <td data-label=${t('lane.header')}><code class="whole">baggage: lane=${lane}</code></td>
    <td data-label=${t('lane.share')}>${shareOf(lane)}% ${renderShareButton(lane)}</td>
  </tr>`;
}

function renderShareButton(lane) {
  if (!hasRole('operator')) {
    return nothing;
  }
  return html`<button class="small quiet" @click=${() => askShare(lane)}>${t('lane.do')}</button>`;
}

function askShare(lane) {
  let shown = shareOf(lane);
  const fields = renderShareFields(shown);
  openDialog({
    title: t('lane.title', { lane }),
    text: t('lane.text'),
    confirm: t('lane.do'),
    content: () => html`<p>${t('lane.now', { percent: shown })}</p>${fields}`,
    action: ({ percent, reason }) =>
      callApi('PUT', apiPath`lanes/${lane}/share?ifPercent=${shown}`, {
        body: { percent: Number(percent), reason },
      }),
    reload: ({ problem }) => {
      shown = problem.percent;
    },
  });
}

function renderShareFields(percent) {
  return html`<label>
      ${t('lane.percent')}
      <input
        name="percent"
        type="number"
        min="0"
        max="100"
        step="0.01"
        required
        .value=${String(percent)}
      /> </label
    >${renderReasonField(false)}`;
}
