// The settings of the members, with explanations and warnings.

import { html, nothing } from '../lib.js';
import { t } from '../i18n.js';
import { memberLabel } from '../shared/members.js';

/**
 * Returns the message for a key, or the server's English text if the console has no such message.
 */
function translateOr(key, fallback, values) {
  const text = t(key, values);
  return text === key ? fallback : text;
}

/** Renders the warnings, merging those with the same text. */
function renderWarnings(warnings) {
  const merged = new Map();
  for (const warning of warnings) {
    const message = translateOr('warning.' + warning.code, warning.detail);
    const group = merged.get(message) ?? { ...warning, message, members: [] };
    group.members = [...group.members, ...warning.members];
    merged.set(message, group);
  }
  return [...merged.values()].map(renderWarning);
}

function renderWarning(warning) {
  const action = translateOr('warning.' + warning.code + '.do', warning.action);
  return html`<div class="note ${warning.severity === 'warning' ? 'warn' : ''}">
    <strong>${warning.message}</strong>
    <p>${action}${renderAffectedMembers(warning)}</p>
  </div>`;
}

function renderAffectedMembers(warning) {
  if (warning.members.length === 0) {
    return nothing;
  }
  const names = warning.members.map((id) => t('election.m', { id })).join(t('list.and'));
  return html` · ${names}`;
}

function renderValue({ value, effective }) {
  if (value === null) {
    return html`<span class="soft">${t('settings.untold')}</span>`;
  }
  const suffix = effective && effective !== value ? html` <small>= ${effective}</small>` : nothing;
  return html`<code>${value}</code>${suffix}`;
}

/** Renders a single value if all members agree, and otherwise the value of each member. */
function renderValues(entries) {
  const reported = entries.filter((entry) => entry.value !== null);
  const alike = new Set(reported.map((entry) => entry.value)).size <= 1;
  const allAgree = alike && (reported.length === entries.length || reported.length === 0);
  if (allAgree) {
    return renderValue(entries[0] ?? { value: null });
  }
  return html`<ul class="each">
    ${entries.map(renderMemberValue)}
  </ul>`;
}

function renderMemberValue(entry) {
  return html`<li>
    <small>${memberLabel({ id: entry.member, address: entry.address })}</small>
    ${renderValue(entry)}
  </li>`;
}

function renderParameters(title, parameters) {
  return html`<section class="card">
    <h2>${title}</h2>
    <div class="scroll" tabindex="0" role="region" aria-label=${title}>
      <table class="settings">
        <thead>
          <tr>
            <th scope="col">${t('settings.name')}</th>
            <th scope="col">${t('settings.value')}</th>
            <th scope="col">${t('settings.meaning')}</th>
          </tr>
        </thead>
        <tbody>
          ${parameters.map(renderParameter)}
        </tbody>
      </table>
    </div>
  </section>`;
}

function renderParameter(parameter) {
  return html`<tr>
    <th scope="row"><code>${parameter.name}</code></th>
    <td>${renderValues(parameter.values)}</td>
    <td class="soft">${translateOr('setting.' + parameter.name, parameter.meaning)}</td>
  </tr>`;
}

function renderServer(server) {
  const facts = {
    host: server.host,
    quorumPort: server.quorumPort,
    electionPort: server.electionPort,
    role: server.role && t('settings.' + server.role),
    client: server.client,
  };
  const items = Object.keys(facts)
    .filter((name) => facts[name] !== null)
    .map(
      (name) =>
        html`<dt>${t('server.' + name)}</dt>
          <dd>${facts[name]}</dd>`,
    );
  return html`<li>
    <code>${server.line}</code>
    <dl class="facts">${items}</dl>
  </li>`;
}

export function renderSettings({ parameters, servers, warnings }, members) {
  const mainParameters = parameters.filter((parameter) => parameter.main);
  const otherParameters = parameters.filter((parameter) => !parameter.main);
  return html`${renderWarningsCard(warnings)}
    ${renderParameters(t('settings.main'), mainParameters)}
    <section class="card">
      <h2>${t('settings.servers')}</h2>
      ${renderServers(servers, members)}
    </section>
    ${renderParameters(t('settings.more'), otherParameters)}`;
}

function renderServers(servers, members) {
  if (servers.length) {
    return html`<ul class="servers">
      ${servers.map(renderServer)}
    </ul>`;
  }
  const isAlone = members.length === 1 && members[0].role === 'standalone';
  return html`<p class="soft">${t(isAlone ? 'settings.alone' : 'settings.unknown')}</p>`;
}

function renderWarningsCard(warnings) {
  if (warnings.length === 0) {
    return nothing;
  }
  return html`<section class="card">
    <h2>${t('settings.warnings')}</h2>
    ${renderWarnings(warnings)}
  </section>`;
}
