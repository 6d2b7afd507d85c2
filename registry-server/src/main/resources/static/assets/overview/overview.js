// The overview, which shows whether anything needs attention and what has happened.

import { html, nothing, repeat } from '../lib.js';
import { addMessages, t } from '../i18n.js';
import { fieldValue } from '../focus.js';
import { redraw } from '../store.js';
import { link, parseRoute, replaceRoute, withParameter } from '../router.js';
import * as model from '../model.js';
import { displayLockName, knowsActivity, liveData } from '../model.js';
import { findProblems, lacksWarnings, loadWarnings } from './attention.js';
import { renderActivityChart, selectedPeriod } from './lanes.js';
import { renderCallGraph } from '../calls/calls.js';
import { isPlanned } from '../services/planned.js';
import { containsWords, wordsOf } from '../services/search.js';
import { renderActivityList, groupActivity, namesAllPlaces } from '../shared/activity.js';
import { membersInState, memberLabel, quorumKey, countVoters } from '../shared/members.js';
import { renderPending } from '../shared/pending.js';
import '../shared/ensemble-messages.js';
import '../shared/service-messages.js';

addMessages({
  en: {
    'overview.attention': 'What needs attention',
    'overview.well': 'Nothing needs attention.',
    'overview.unjudged': 'Whether anything needs attention is not known yet.',
    'overview.happened': 'What happened',
    'overview.all': 'All',
    'overview.filter': 'Show only',
    'overview.find': 'Search by name, address or user',
    'overview.more': 'Show more',
    'overview.unknown': 'no data yet',
    'overview.services': '{count|service|services}',
    'overview.up': 'of {all} {all|instance|instances} up',
    'overview.drained': 'drained',
    'overview.lost': 'with no instance up',
    'overview.nomatch': 'No event matches {q}.',
    'overview.nomatch.cut': 'No line names {q}, but some lines have too many addresses to name ' +
      'all. The page of a host lists its events.',
    'overview.ininstances': 'Search the instances for {q}',
    'overview.inlocks': 'Search the locks for {q}',
    'overview.members': '{there} of {all}',
    'overview.quorum': '{all|member answers|members answer}: there is a quorum',
    'overview.noquorum': '{all|member answers|members answer}: no quorum',
    'overview.unsure': '{all|member answers|members answer}: quorum unknown',
    'overview.leads': '{leader} leads, epoch {epoch}',
    'overview.alone': 'It is the only member.',
    'overview.held': '{count|holder|holders}',
    'overview.waiting': '{count|waiter|waiters}',
    'overview.locks': '{count|lock|locks} in use',
    'overview.nolocks': 'The lock service does not answer.',
    'overview.link.services': 'Show services',
    'overview.link.services.one': 'Show service',
    'overview.link.hosts': 'Show hosts',
    'overview.link.hosts.one': 'Show host',
    'overview.link.locks': 'Show locks',
    'overview.link.locks.one': 'Show lock',
    'overview.link.tasks': 'Show tasks',
    'overview.link.tasks.one': 'Show task',
    'overview.link.config': 'Show configuration',
    'overview.link.ensemble': 'Show ensemble',
    'overview.link.manual': 'Open manual',
  },
  zh: {
    'overview.attention': '需要关注',
    'overview.well': '一切正常。',
    'overview.unjudged': '尚不清楚是否有需要关注的问题。',
    'overview.happened': '事件',
    'overview.all': '全部',
    'overview.filter': '只显示',
    'overview.find': '按名称、地址或操作员搜索',
    'overview.more': '显示更多',
    'overview.unknown': '暂无数据',
    'overview.services': '个服务',
    'overview.up': '个实例可用，共 {all} 个',
    'overview.drained': '个已排空',
    'overview.lost': '个服务无可用实例',
    'overview.nomatch': '没有与 {q} 匹配的事件。',
    'overview.nomatch.cut': '没有提到 {q} 的记录，但部分记录的地址过多，未全部列出。' +
      '主机页面会列出该主机的事件。',
    'overview.ininstances': '在实例中搜索 {q}',
    'overview.inlocks': '在锁中搜索 {q}',
    'overview.members': '{there}/{all}',
    'overview.quorum': '成员在线，达到法定人数',
    'overview.noquorum': '成员在线，未达到法定人数',
    'overview.unsure': '成员响应，法定人数未知',
    'overview.leads': '{leader} 为 Leader，epoch {epoch}',
    'overview.alone': '集群只有这一个成员',
    'overview.held': '个持有者',
    'overview.waiting': '个等待者',
    'overview.locks': '把锁在使用',
    'overview.nolocks': '锁服务无响应。',
    'overview.link.services': '查看服务',
    'overview.link.hosts': '查看主机',
    'overview.link.locks': '查看锁',
    'overview.link.tasks': '查看任务',
    'overview.link.config': '查看配置',
    'overview.link.ensemble': '查看集群',
    'overview.link.manual': '打开手册',
  },
});

const INITIAL_ROWS = 15;
const KINDS = ['services', 'ensemble', 'locks', 'config'];
const ACCESS_POLL_INTERVAL_MS = 30_000;

let rowLimit = INITIAL_ROWS;
let timer = null;
/** The URL of the manual, or empty if the server knows none. */
let manualUrl = '';

export function onEvent(event, data) {
  if (event === 'manual') {
    manualUrl = data.url;
  }
  const mayHaveRecovered = event === 'services' || event === 'findings';
  if (mayHaveRecovered && timer !== null && lacksWarnings()) {
    loadWarnings();
  }
}

export function enter() {
  rowLimit = INITIAL_ROWS;
  if (timer === null) {
    loadWarnings();
    timer = setInterval(() => {
      if (!document.hidden) {
        loadWarnings();
      }
    }, ACCESS_POLL_INTERVAL_MS);
  }
}

export function leave() {
  clearInterval(timer);
  timer = null;
}

function renderFigure(value, label, tone = '') {
  return html`<div class="figure ${tone}"><strong>${value}</strong><span>${label}</span></div>`;
}

function renderCard(viewName, content) {
  return html`<section class="card overview-card" aria-labelledby="overview-${viewName}">
    <h2 id="overview-${viewName}"><a href=${link(viewName)}>${t('view.' + viewName)}</a></h2>
    ${content}
  </section>`;
}

function renderServiceFigures() {
  const all = [...model.endpointsByService().values()];
  const instances = all.flat();
  const up = instances.filter((endpoint) => endpoint.up).length;
  const outages = liveData.findings.filter(({ kind }) => kind === 'down');
  const down = outages.length;
  const lost = outages.filter(({ subject }) => model.endpointsOf(subject).length === 0).length;
  if (!liveData.loaded) {
    return renderPending();
  }
  const drained = instances.filter(isPlanned).length;
  const isDegraded = ({ kind }) => ['degraded', 'flapping'].includes(kind);
  const upTone = liveData.findings.some(isDegraded) ? 'warn' : '';
  return html`<div class="figures">
    ${renderFigure(all.length + lost, t('overview.services', { count: all.length + lost }))}
    ${down > 0 ? renderFigure(down, t('overview.lost'), 'bad') : nothing}
    ${renderFigure(up, t('overview.up', { all: instances.length }), upTone)}
    ${drained > 0 ? renderFigure(drained, t('overview.drained'), 'planned') : nothing}
  </div>`;
}

function renderEnsembleFigures() {
  if (liveData.ensemble === null) {
    return renderPending();
  }
  const { members, quorum } = liveData.ensemble;
  const { all, there, serving } = countVoters(members);
  const leader = members.find((member) => member.role === 'leader');
  const membersFigure = renderFigure(
    all > 0 ? t('overview.members', { there, all }) : '?',
    t('overview.' + quorumKey(liveData.ensemble), { all }),
    ensembleTone(quorum, all, serving),
  );
  return html`<div class="figures">${membersFigure}</div>
    <p class="soft">${describeLeader(members, leader)}</p>`;
}

function describeLeader(members, leader) {
  if (leader) {
    return t('overview.leads', { leader: memberLabel(leader), epoch: leader.epoch });
  }
  if (membersInState(members, 'standalone').length > 0) {
    return t('overview.alone');
  }
  return nothing;
}

function ensembleTone(quorum, all, serving) {
  if (!quorum) {
    return 'bad';
  }
  if (serving < all) {
    return 'warn';
  }
  return '';
}

function renderLockFigures() {
  if (liveData.locks === null) {
    return renderPending();
  }
  const { available, reason, counts } = liveData.locks;
  if (!available) {
    return html`<p class="soft">${t('overview.nolocks')}</p>
      <p class="soft">${reason}</p>`;
  }
  return html`<div class="figures">
    ${renderFigure(counts.locks, t('overview.locks', { count: counts.locks }))}
    ${renderFigure(counts.holders, t('overview.held', { count: counts.holders }))}
    ${renderFigure(counts.waiters, t('overview.waiting', { count: counts.waiters }))}
  </div>`;
}

function renderProblem(problem) {
  return html`<li class="finding ${problem.tone}">
    <span>${problem.text}</span> ${renderProblemLink(problem)}
  </li>`;
}

function renderProblemLink({ href, manualPage }) {
  if (href) {
    const { view: target, parts } = parseRoute(href);
    const count = parts.length > 0 ? 1 : 0;
    return html`<a href=${href}>${t('overview.link.' + target, { count })}</a>`;
  }
  if (!manualUrl || !manualPage) {
    return nothing;
  }
  return html`<a href="${manualUrl}/${manualPage}" target="_blank" rel="noreferrer"
    >${t('overview.link.manual')}</a
  >`;
}

/** Returns the grouped activity entries that match the period, the kind and the search text. */
function filterActivity(query, searchText) {
  let entries = liveData.activity;
  if (query.from) {
    const { from, to } = selectedPeriod(query);
    entries = entries.filter(({ since, at }) => since < to && at >= from);
  }
  if (query.kind) {
    entries = entries.filter((entry) => entry.kind === query.kind);
  }
  const words = wordsOf(searchText);
  const matchesSearch = (entry) => {
    const subject = entry.kind === 'locks' ? entry.subject.map(displayLockName) : entry.subject;
    return containsWords([...subject, ...Object.keys(entry.places), entry.principal], words);
  };
  return groupActivity(entries.filter(matchesSearch));
}

function renderActivity(query) {
  if (liveData.activity.length === 0 && (!query.q || !knowsActivity())) {
    return html`<section class="card one-line" aria-labelledby="happened">
      <h2 id="happened">${t('overview.happened')}</h2>
      ${knowsActivity() ? renderActivityList([]) : renderPending()}
    </section>`;
  }
  const searchText = (query.q ?? '').trim();
  const found = filterActivity(query, searchText);
  const onSearchInput = ({ target }) =>
    replaceRoute('overview', [], withParameter(query, 'q', target.value));
  return html`<section class="card" aria-labelledby="happened">
    <h2 id="happened">${t('overview.happened')}</h2>
    <nav class="segments" aria-label=${t('overview.filter')}>
      ${[undefined, ...KINDS].map((kind) => renderKindFilter(query, kind))}
    </nav>
    <label class="find">
      ${t('overview.find')}
      <input
        type="search"
        autocomplete="off"
        .value=${fieldValue(query.q ?? '')}
        @input=${onSearchInput}
      />
    </label>
    ${renderMatches(query, searchText, found)} ${renderSearchLinks(query, searchText)}
    ${renderMoreButton(found)}
  </section>`;
}

function renderMoreButton(found) {
  if (found.length > rowLimit) {
    return html`<div class="buttons">
      <button class="quiet" @click=${showMore}>${t('overview.more')}</button>
    </div>`;
  }
  return nothing;
}

function showMore() {
  rowLimit += 5 * INITIAL_ROWS;
  redraw();
}

function renderSearchLinks(query, searchText) {
  if (!searchText) {
    return nothing;
  }
  return html`<p class="links">
    <a href=${link('services', [], { q: query.q })}>${t('overview.ininstances', query)}</a>
    <a href=${link('locks', [], { q: query.q })}>${t('overview.inlocks', query)}</a>
  </p>`;
}

function renderMatches(query, searchText, found) {
  if (searchText && found.length === 0) {
    const isComplete = liveData.activity.every(namesAllPlaces);
    const key = isComplete ? 'overview.nomatch' : 'overview.nomatch.cut';
    return html`<p class="soft">${t(key, query)}</p>`;
  }
  return renderActivityList(found.slice(0, rowLimit));
}

function renderKindFilter(query, kind) {
  return html`<a
    href=${link('overview', [], withParameter(query, 'kind', kind))}
    aria-current=${kind === query.kind ? 'true' : nothing}
    >${kind ? t('view.' + kind) : t('overview.all')}</a
  >`;
}

/** Drops the parameters of a URL that name no period or no kind. */
function validQuery({ from = '', kind, ...others }) {
  const isTime = /^\d{1,13}$/.test(from);
  return { ...others, ...(isTime && { from }), ...(KINDS.includes(kind) && { kind }) };
}

export function view(route) {
  const query = validQuery(route.query);
  return html`<h1>${t('view.overview')}</h1>
    <div class="cards key-figures">
      ${renderCard('services', renderServiceFigures())}
      ${renderCard('ensemble', renderEnsembleFigures())} ${renderCard('locks', renderLockFigures())}
    </div>
    ${renderProblems(findProblems())} ${renderCallGraph(query)} ${renderActivityChart(query)}
    ${renderActivity(query)}`;
}

function renderProblems(problems) {
  return html`<section
    class="card ${problems.length === 0 ? 'one-line' : ''}"
    aria-labelledby="attention"
  >
    <h2 id="attention">${t('overview.attention')}</h2>
    <ul class="attention" aria-live="polite" aria-relevant="additions removals">
      ${renderVerdict(problems)}
      ${repeat(problems, ({ kind, href }) => kind + href, renderProblem)}
    </ul>
  </section>`;
}

function renderVerdict(problems) {
  if (!liveData.loaded || !liveData.knowsFindings) {
    return html`<li class="soft">${t('overview.unjudged')}</li>`;
  }
  const isCalm = problems.every(({ tone }) => !tone);
  return isCalm ? html`<li class="calm">${t('overview.well')}</li>` : nothing;
}
