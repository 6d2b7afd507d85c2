// The members of the ensemble: a diagram of the leader and its followers, and a table of what each
// member reports.

import { html, nothing } from '../lib.js';
import { t } from '../i18n.js';
import { parseZxid } from './zxid.js';

const TONE = {
  leader: 'good',
  standalone: 'good',
  looking: 'warn',
  waiting: 'warn',
  unknown: 'warn',
  alone: 'bad',
  down: 'bad',
};

export function memberLabel(member) {
  if (member.id === null) {
    return member.address;
  }
  return t('election.m', { id: member.id });
}

/** Returns the role of a serving member, and the state of any other member. */
function stateOf(member) {
  return member.state === 'serving' ? member.role : member.state;
}

export function membersInState(members, ...states) {
  return members.filter((member) => states.includes(stateOf(member)));
}

/**
 * Counts the voting members: all of them, those that respond (there), serve or have an unknown
 * state, and the number needed for a quorum.
 */
export function countVoters(members) {
  const voters = members.filter((member) => member.voter);
  return {
    all: voters.length,
    there: voters.filter((member) => member.answers).length,
    serving: membersInState(voters, 'leader', 'follower', 'standalone').length,
    unknown: membersInState(voters, 'unknown').length,
    needed: Math.floor(voters.length / 2) + 1,
  };
}

/** Returns 'quorum', 'noquorum' or 'unsure', for use in message keys. */
export function quorumKey({ quorum }) {
  if (quorum === null) {
    return 'unsure';
  }
  if (quorum) {
    return 'quorum';
  }
  return 'noquorum';
}

function renderStatePill(name) {
  return html`<span class="pill ${TONE[name] ?? ''}">${t('role.' + name)}</span>`;
}

function renderBox(member) {
  return html`<div class="member ${stateOf(member)}">
    <strong>${memberLabel(member)}</strong> ${renderStatePill(stateOf(member))}<small
      >${member.address}</small
    >
  </div>`;
}

export function renderTopology(ensemble) {
  const { members } = ensemble;
  const [leader] = membersInState(members, 'leader', 'standalone');
  const isFollower = ({ role }) => ['follower', 'observer'].includes(role);
  const followers = leader ? members.filter(isFollower) : [];
  const others = members.filter((member) => member !== leader && !followers.includes(member));
  return html`<div class="drawing">
    ${renderLeader(ensemble, leader, followers)} ${renderOtherMembers(others)}
  </div>`;
}

function renderOtherMembers(others) {
  if (others.length === 0) {
    return nothing;
  }
  return html`<ul class="apart" aria-label=${t('ensemble.apart')}>
    ${others.map((member) => html`<li>${renderBox(member)}</li>`)}
  </ul>`;
}

function renderLeader(ensemble, leader, followers) {
  if (leader) {
    return html`<ul class="leads">
      <li>${renderBox(leader)}${renderFollowers(leader, followers)}</li>
    </ul>`;
  }
  if (ensemble.quorum !== false) {
    return nothing;
  }
  return html`<p class="note bad">${t('ensemble.leaderless')}</p>`;
}

function renderFollowers(leader, followers) {
  if (followers.length === 0) {
    return nothing;
  }
  return html`<p class="soft arrow">
      <span aria-hidden="true">▲</span>
      ${t('ensemble.follow', { count: followers.length, leader: memberLabel(leader) })}
    </p>
    <ul class="follows">
      ${followers.map((member) => html`<li>${renderBox(member)}</li>`)}
    </ul>`;
}

/**
 * Renders how many transactions a member is behind the leader, if both zxids are of the same epoch.
 * After an election, a follower is in the new epoch, but has its old zxid until the first write.
 */
function renderLag(member, leader) {
  if (!leader || member === leader || member.zxid === null || leader.zxid === null) {
    return nothing;
  }
  const lag = BigInt(leader.zxid) - BigInt(member.zxid);
  const isSameEpoch = parseZxid(member.zxid).epoch === parseZxid(leader.zxid).epoch;
  const isBehind = lag > 0n && member.role !== 'standalone' && isSameEpoch;
  if (!isBehind) {
    return nothing;
  }
  return html` <small>${t('ensemble.behind', { count: Number(lag) })}</small>`;
}

export function renderMemberTable(members) {
  const leader = members.find((member) => member.role === 'leader');
  return html`<div class="scroll" tabindex="0" role="region" aria-label=${t('ensemble.members')}>
    <table class="stack">
      <thead>
        <tr>
          <th scope="col">${t('election.member')}</th>
          <th scope="col">${t('ensemble.address')}</th>
          <th scope="col">${t('ensemble.role')}</th>
          <th scope="col" class="number">${t('election.epoch')}</th>
          <th scope="col">zxid</th>
          <th scope="col" class="number">${t('ensemble.latency')}</th>
          <th scope="col" class="number">${t('ensemble.connections')}</th>
          <th scope="col">${t('ensemble.version')}</th>
        </tr>
      </thead>
      <tbody>
        ${members.map((member) => renderMemberRow(leader, member))}
      </tbody>
    </table>
  </div>`;
}

function renderMemberRow(leader, member) {
  return html`<tr>
    <th scope="row"><span class="on-card">${t('election.member')}</span> ${member.id ?? '–'}</th>
    <td data-label=${t('ensemble.address')}><code>${member.address}</code></td>
    <td data-label=${t('ensemble.role')}>${renderStatePill(stateOf(member))}</td>
    ${renderStatistics(leader, member)}
  </tr>`;
}

function renderStatistics(leader, member) {
  if (member.role === 'unreachable') {
    return html`<td colspan="5" class="soft">${t('ensemble.state.' + stateOf(member))}</td>`;
  }
  return html` <td class="number" data-label=${t('election.epoch')}>${member.epoch ?? '–'}</td>
    <td data-label="zxid">${renderZxid(leader, member)}</td>
    <td class="number" data-label=${t('ensemble.latency')}>${formatLatency(member)}</td>
    <td class="number" data-label=${t('ensemble.connections')}>${member.connections ?? '–'}</td>
    <td data-label=${t('ensemble.version')}>${member.version?.split('-')[0] ?? '–'}</td>`;
}

function formatLatency(member) {
  if (member.latencyMs === null) {
    return '–';
  }
  return t('ensemble.ms', { ms: member.latencyMs.toFixed(1) });
}

function renderZxid(leader, member) {
  if (member.zxid === null) {
    return '–';
  }
  return html`<code>${parseZxid(member.zxid).hex}</code>${renderLag(member, leader)}`;
}
