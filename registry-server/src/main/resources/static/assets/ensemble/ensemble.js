// The ensemble view: members, observed elections, the election simulator, and settings.

import { html, nothing } from '../lib.js';
import { addMessages, currentLanguage, t, formatTime } from '../i18n.js';
import { callApi } from '../api.js';
import { redraw, state } from '../store.js';
import { link } from '../router.js';
import { renderError } from '../dialog.js';
import {
  decideElection,
  describeWinReason,
  renderCandidates,
  renderElectionSteps,
} from './election.js';
import { findRecovery, liveData } from '../model.js';
import { renderActivityList, groupActivity } from '../shared/activity.js';
import { ensembleFindings } from '../shared/ensemble-findings.js';
import {
  renderTopology,
  memberLabel,
  renderMemberTable,
  quorumKey,
  countVoters,
} from '../shared/members.js';
import { forgetBackupOutcome, renderBackupCard } from './backup.js';
import { renderSettings } from './settings.js';
import { enterSimulator, renderSimulator } from './simulator.js';
import '../shared/ensemble-messages.js';

addMessages({
  en: {
    'story.away': 'Member {leader}, the leader until then, stopped answering at {at}.',
    'story.back': 'It answered again at {at}.',
    'story.stillaway': 'It still does not answer.',
    'story.noaway': 'Member {leader} was the leader until then. Roster has no record that it ' +
      'stopped answering. It may have been restarted, or lost its connection to the other members.',
    'story.unread': 'The elections could not be loaded.',
    'story.happened': 'What happened to the ensemble',
  },
  zh: {
    'story.away': '此前的 Leader（成员 {leader}）在 {at} 停止响应。',
    'story.back': '它在 {at} 恢复响应。',
    'story.stillaway': '它仍未恢复响应。',
    'story.noaway': '此前由成员 {leader} 担任 Leader。没有观测到它的故障：它可能已重启，' +
      '或与其他成员断开了连接。',
    'story.unread': '无法加载选举记录。',
    'story.happened': '集群事件',
  },
});

/**
 * How long after the leader's return, or before its failure, an election may be noticed and still
 * be attributed to that failure.
 */
const MAX_ELECTION_LAG_MS = 120_000;
const MAX_ELECTION_LEAD_MS = 10_000;

/** The polling interval for data that the stream does not deliver. */
const POLL_INTERVAL_MS = 2_000;

const MAX_EVENTS = 20;
const TABS = ['members', 'elections', 'simulator', 'configuration'];

let ensemble = null;
let elections = null;
let configuration = null;
/** The roles that the members had when their settings were requested. */
let rolesOfSettings = null;
/** The error of each request that has failed the last time, by its path. */
const errors = new Map();
let lastStreamedAt = 0;
let timer = null;

async function load(path, onLoaded) {
  try {
    onLoaded(await callApi('GET', path));
    errors.delete(path);
  } catch (failure) {
    errors.set(path, failure);
  }
  redraw();
}

const currentRoles = () => String(ensemble?.members.map(({ role }) => role));

function loadSettings() {
  rolesOfSettings = currentRoles();
  load('ensemble/configuration', (body) => {
    configuration = body;
  });
}

/** A member reports its settings only while it has a role. */
function areSettingsOutdated() {
  return rolesOfSettings !== currentRoles() || errors.has('ensemble/configuration');
}

export function enter(route) {
  errors.clear();
  loadEnsemble();
  timer ??= setInterval(() => {
    const hasRecentEvent = Date.now() - lastStreamedAt < 5 * POLL_INTERVAL_MS;
    const hasFailed = errors.has('ensemble') || errors.has('ensemble/elections');
    if (hasFailed || !hasRecentEvent || state.connection.status !== 'live') {
      loadEnsemble();
    }
    if (state.route.parts[0] === 'configuration' && areSettingsOutdated()) {
      loadSettings();
    }
  }, POLL_INTERVAL_MS);
  if (route.parts[0] === 'configuration') {
    loadSettings();
  }
  if (route.parts[0] === 'simulator') {
    enterSimulator(route.query);
  }
}

export function leave() {
  clearInterval(timer);
  timer = null;
  forgetBackupOutcome();
}

function loadEnsemble() {
  load('ensemble', (body) => {
    ensemble = body;
  });
  load('ensemble/elections', (body) => {
    elections = body;
  });
}

export function onEvent(event, data) {
  if (event === 'ensemble') {
    ensemble = data;
  } else if (event === 'elections') {
    elections = data;
  }
  // Ensemble events are sent only on a change. A stream that sends state events would deliver those
  // as well.
  if (['ensemble', 'state'].includes(event)) {
    lastStreamedAt = Date.now();
  }
}

/** Describes how many more members may fail or, without a quorum, what has stopped working. */
function describeFaultTolerance({ serving, unknown, needed }) {
  if (ensemble.quorum === false) {
    return t('ensemble.readonly');
  }
  if (unknown > 0 || ensemble.quorum === null) {
    return unknown > 0 ? t('ensemble.unknown', { count: unknown }) : nothing;
  }
  if (serving > needed) {
    return t('ensemble.spare', { count: serving - needed });
  }
  return t('ensemble.nospare');
}

function describeVoters(counts) {
  if (counts.all === 0) {
    return nothing;
  }
  return html`${t('ensemble.there', counts)} ${describeFaultTolerance(counts)}`;
}

function renderHealth() {
  const counts = countVoters(ensemble.members);
  const observers = ensemble.members.filter((member) => !member.voter);
  return html`<p class="verdict ${ensemble.quorum ? 'good' : 'bad'}" role="status">
      ${t('ensemble.' + quorumKey(ensemble))}
      <span>${describeVoters(counts)} ${describeObservers(observers)}</span>
    </p>
    ${ensembleFindings(ensemble).map(renderFinding)}`;
}

function renderFinding({ tone, detail, action }) {
  return html`<p class="note finding ${tone}"><strong>${detail}</strong> ${action}</p>`;
}

function describeObservers(observers) {
  if (observers.length === 0) {
    return nothing;
  }
  return t('ensemble.observers', {
    there: observers.filter((member) => member.answers).length,
    count: observers.length,
  });
}

/** Renders the cause of an election, that is, what happened to the previous leader. */
function renderCause({ before, winner, at }) {
  const { leader } = before;
  const noticed = Date.parse(at);
  const previous = elections.elections.find(({ epoch }) => epoch === before.epoch);
  const ledSince = previous ? Date.parse(previous.at) : 0;
  const outage = liveData.activity.find(
    (entry) =>
      entry.change === 'AWAY' &&
      entry.subject[0] === String(leader) &&
      entry.at > ledSince &&
      entry.at < noticed + MAX_ELECTION_LEAD_MS &&
      (findRecovery(entry)?.at ?? Infinity) > noticed - MAX_ELECTION_LAG_MS,
  );
  const recovery = outage && findRecovery(outage);
  if (outage) {
    return html`<p>
      <strong>${t('story.away', { leader, at: formatTime(outage.at) })}</strong>
      ${describeRecovery(recovery, leader)}
    </p>`;
  }
  if (leader === winner) {
    return nothing;
  }
  return html`<p>${t('story.noaway', { leader })}</p>`;
}

function describeRecovery(recovery, id) {
  if (recovery) {
    return t('story.back', { at: formatTime(recovery.at) });
  }
  const isAway = ensemble?.members.some((member) => member.id === id && !member.answers);
  return isAway ? t('story.stillaway') : nothing;
}

function renderElection(election) {
  const { epoch, winner, voters: members, before, candidates, explained, at } = election;
  const reported = candidates.filter((member) => member.epoch !== null && member.zxid !== null);
  let explanation = t('story.unexplained');
  if (explained) {
    explanation = t('story.short', {
      winner,
      why: describeWinReason(decideElection(members, reported)),
    });
  } else if (currentLanguage() === 'en') {
    explanation = election.why;
  }
  return html`<h3>
      <a href=${link('ensemble', ['elections', epoch])}>${t('story.title', { epoch, winner })}</a>
      <small>${t('story.at', { at: formatTime(at) })}</small>
    </h3>
    ${renderCause(election)}
    <p>${explanation}</p>
    <p>${before.leader === winner ? t('story.again', before) : t('story.before', before)}</p>
    ${explained ? renderElectionSteps(members, reported, { winner, epoch }) : nothing}
    <h3>${t('story.stood')}</h3>
    ${renderCandidates(members, candidates, winner)}
    <p class="soft"><small>${t('story.note')}</small></p>`;
}

function renderMembers() {
  const events = groupActivity(liveData.activity.filter(({ kind }) => kind === 'ensemble')).slice(
    0,
    MAX_EVENTS,
  );
  return html`${renderHealth()}
    <section class="card">
      <h2>${t('ensemble.members')}</h2>
      ${renderTopology(ensemble)}${renderMemberTable(ensemble.members)}
    </section>
    <section class="card" aria-live="polite">
      <h2>${t('story.latest')}</h2>
      ${renderLatestElection()}
    </section>
    <section class="card">
      <h2>${t('story.happened')}</h2>
      ${renderActivityList(events)}
    </section>
    ${renderBackupCard()}`;
}

function renderLatestElection() {
  if (!elections) {
    const key = errors.has('ensemble/elections') ? 'story.unread' : 'ensemble.reading';
    return html`<p class="soft">${t(key)}</p>`;
  }
  const [latest] = elections.elections;
  return latest ? renderElection(latest) : html`<p class="soft">${t('story.none')}</p>`;
}

function renderAllElections([, requestedEpoch]) {
  const all = elections?.elections ?? [];
  const openEpoch = requestedEpoch ?? all[0]?.epoch;
  return html`<section class="card" aria-live="polite">
    <h2>${t('story.all')}</h2>
    ${renderElectionList(all, openEpoch)}
  </section>`;
}

function renderElectionList(all, openEpoch) {
  if (all.length === 0) {
    return html`<p class="soft">${t('story.none')}</p>`;
  }
  return html`<ol class="elections">
    ${all.map((election) => html`<li>${renderElectionItem(openEpoch, election)}</li>`)}
  </ol>`;
}

function renderElectionItem(openEpoch, election) {
  if (String(election.epoch) === String(openEpoch)) {
    return renderElection(election);
  }
  return html`<a href=${link('ensemble', ['elections', election.epoch])}
      >${t('story.title', election)}</a
    >
    <small>${t('story.at', { at: formatTime(election.at) })}</small>`;
}

/**
 * Renders a warning about members without settings. The problem is 'roleless' for members that
 * respond without a role, and 'unreachable' for members that do not respond.
 */
function renderMissingSettings(problem) {
  const problemOf = (member) => (member.answers ? 'roleless' : 'unreachable');
  const names = (ensemble?.members ?? [])
    .filter((member) => member.role === 'unreachable' && problemOf(member) === problem)
    .map(memberLabel);
  if (names.length === 0) {
    return nothing;
  }
  return html`<p class="note warn" role="status">
    ${t('settings.' + problem, { count: names.length, names: names.join(t('list.and')) })}
  </p>`;
}

function renderTab(route) {
  const [tab = 'members'] = route.parts;
  if (!TABS.includes(tab)) {
    return html`<p class="empty">${t('app.unknown')}</p>`;
  }
  if (tab === 'simulator') {
    return renderSimulator();
  }
  const data = { members: ensemble, configuration, elections }[tab];
  if (!data) {
    if (errors.size > 0) {
      return nothing;
    }
    return html`<p class="soft reading">${t('ensemble.reading')}</p>`;
  }
  if (tab === 'elections') {
    return renderAllElections(route.parts);
  }
  if (tab === 'configuration') {
    return renderSettings(configuration, ensemble?.members ?? []);
  }
  return renderMembers();
}

export function view(route) {
  const currentTab = route.parts[0] ?? 'members';
  const [error] = errors.values();
  return html`<h1>${t('view.ensemble')}</h1>
    <nav class="segments" aria-label=${t('ensemble.parts')}>
      ${TABS.map((tab) => renderTabLink(currentTab, tab))}
    </nav>
    ${error ? renderError(error) : nothing} ${renderSettingsWarnings(currentTab)}
    ${renderTab(route)}`;
}

function renderSettingsWarnings(currentTab) {
  if (currentTab !== 'configuration') {
    return nothing;
  }
  return ['unreachable', 'roleless'].map(renderMissingSettings);
}

function renderTabLink(currentTab, tab) {
  const parts = tab === 'members' ? [] : [tab];
  return html`<a
    href=${link('ensemble', parts)}
    aria-current=${tab === currentTab ? 'true' : nothing}
    >${t('ensemble.' + tab)}</a
  >`;
}
