// Explains ZooKeeper's election rule step by step: given a strict majority, the greatest epoch
// wins, then the greatest zxid, then the greatest id. The server determines the winner of a
// simulation; this module only shows the steps.

import { html, nothing } from '../lib.js';
import { addMessages, currentLanguage, t } from '../i18n.js';
import { parseZxid } from '../shared/zxid.js';

addMessages({
  en: {
    'election.member': 'Member',
    'election.epoch': 'Epoch',
    'election.zxid': 'Last zxid',
    'election.id': 'Id',
    'election.quorum': '{stood} of {members} {members|member|members} {stood|takes|take} part. A ' +
      'strict majority is {majority}: there is a quorum.',
    'election.noquorum': '{stood} of {members} {members|member|members} {stood|takes|take} part. ' +
      'A strict majority is {majority}: nobody is elected, and nothing can be written.',
    'election.byepoch': 'Epochs are compared first. The greatest is {best}: {left}.',
    'election.byzxid': 'Then zxids are compared. The greatest is {best}: {left}.',
    'election.byid': 'Then ids are compared. The greatest is {best}: {left}.',
    'election.byepoch.all': 'Epochs are compared first. All candidates have {best}.',
    'election.byzxid.all': 'Then zxids are compared. All remaining candidates have {best}.',
    'election.m': 'member {id}',
    'election.alone': 'There is no other candidate.',
    'election.wins': 'Member {id} leads.',
    'election.winsin': 'Member {id} leads in epoch {epoch}.',
    'election.out': 'not elected',
    'election.unheard': 'state before the election unknown',
    'election.why.epoch': 'its epoch is the greatest',
    'election.why.zxid': 'it has the greatest epoch and the newest log',
    'election.why.id': 'epoch and log are equal, and its id is the greatest',
    'election.why.alone': 'there was no other candidate',
  },
  zh: {
    'election.member': '成员',
    'election.epoch': 'epoch',
    'election.zxid': '最后的 zxid',
    'election.id': 'ID',
    'election.quorum': '{members} 个成员中有 {stood} 个参加选举，过半数为 {majority} 个，' +
      '达到法定人数。',
    'election.noquorum': '{members} 个成员中只有 {stood} 个参加选举，过半数需要 {majority} 个，' +
      '因此选不出 Leader，无法写入。',
    'election.byepoch': '先比较 epoch，最大的是 {best}：{left}。',
    'election.byzxid': '再比较 zxid，最大的是 {best}：{left}。',
    'election.byid': '最后比较 ID，最大的是 {best}：{left}。',
    'election.byepoch.all': '先比较 epoch：均为 {best}，相同。',
    'election.byzxid.all': '再比较 zxid：留下的均为 {best}，相同。',
    'election.m': '成员 {id}',
    'election.alone': '没有其他成员参加选举。',
    'election.wins': '成员 {id} 当选 Leader。',
    'election.winsin': '成员 {id} 当选 epoch {epoch} 的 Leader。',
    'election.out': '未当选',
    'election.unheard': '选举前的状态未知',
    'election.why.epoch': '它的 epoch 最大',
    'election.why.zxid': '在 epoch 最大的成员中，它的日志最新',
    'election.why.id': 'epoch 和 zxid 都相同，它的 ID 最大',
    'election.why.alone': '没有其他成员参加',
  },
});

const CRITERIA = ['epoch', 'zxid', 'id'];

/**
 * Applies the election rule to candidates {id, epoch, zxid}. Returns
 * {majority, quorum, rounds, winner}. Each round has its criterion (by), the best value, the ids
 * that remain (stay), and whether all candidates remain.
 */
export function decideElection(voterCount, candidates) {
  const majority = Math.floor(voterCount / 2) + 1;
  const rounds = [];
  let remaining = candidates;
  if (candidates.length >= majority) {
    for (const by of CRITERIA) {
      if (remaining.length > 1) {
        const best = remaining
          .map((candidate) => BigInt(candidate[by]))
          .reduce((a, b) => (a > b ? a : b));
        const stay = remaining.filter((candidate) => BigInt(candidate[by]) === best);
        rounds.push({
          by,
          best,
          stay: stay.map((candidate) => candidate.id),
          all: stay.length === remaining.length,
        });
        remaining = stay;
      }
    }
  }
  const quorum = candidates.length >= majority;
  return { majority, quorum, rounds, winner: quorum ? remaining[0].id : null };
}

const joinMembers = (ids) => ids.map((id) => t('election.m', { id })).join(t('list.and'));
const formatCriterion = (by, value) => (by === 'zxid' ? parseZxid(value).hex : String(value));

/** Returns a short explanation of why the winner was elected. */
export function describeWinReason({ rounds }) {
  return t('election.why.' + (rounds.at(-1)?.by ?? 'alone'));
}

/** Renders an election as a list of steps. */
export function renderElectionSteps(voterCount, candidates, { winner, epoch }) {
  const { majority, quorum, rounds } = decideElection(voterCount, candidates);
  const quorumKey = quorum ? 'election.quorum' : 'election.noquorum';
  return html`<ol class="story">
    <li>${t(quorumKey, { stood: candidates.length, members: voterCount, majority })}</li>
    ${quorum && rounds.length === 0 ? html`<li>${t('election.alone')}</li>` : nothing}
    ${rounds.map(renderRound)} ${renderWinner(winner, epoch)}
  </ol>`;
}

function renderWinner(winner, epoch) {
  if (winner === null) {
    return nothing;
  }
  const key = epoch ? 'election.winsin' : 'election.wins';
  return html`<li class="wins">${t(key, { id: winner, epoch })}</li>`;
}

function renderRound({ by, best, stay, all }) {
  const suffix = all ? '.all' : '';
  const values = { best: formatCriterion(by, best), left: withFinalAnd(joinMembers(stay)) };
  return html`<li>${t('election.by' + by + suffix, values)}</li>`;
}

/** Replaces the last comma of an English list with 'and'. */
function withFinalAnd(text) {
  return currentLanguage() === 'en' ? text.replace(/, ([^,]*)$/, ' and $1') : text;
}

/** Renders the table of candidates, marking the value that eliminated each loser. */
export function renderCandidates(voterCount, candidates, winner) {
  const reported = candidates.filter(
    (candidate) => candidate.epoch !== null && candidate.zxid !== null,
  );
  const { rounds } = decideElection(voterCount, reported);
  const eliminatedBy = (id) => rounds.find((round) => !round.stay.includes(id))?.by;
  return html`<div class="scroll" tabindex="0" role="region" aria-label=${t('election.member')}>
    <table>
      <thead>
        <tr>
          <th scope="col">${t('election.member')}</th>
          <th scope="col">${t('election.epoch')}</th>
          <th scope="col">${t('election.zxid')}</th>
        </tr>
      </thead>
      <tbody>
        ${candidates.map((candidate) => renderCandidate(winner, eliminatedBy, candidate))}
      </tbody>
    </table>
  </div>`;
}

function renderCandidate(winner, eliminatedBy, candidate) {
  return html`<tr class=${candidate.id === winner ? 'won' : nothing}>
    <th scope="row">${candidate.id}${renderResultPill(winner, eliminatedBy, candidate)}</th>
    ${renderEpochAndZxid(eliminatedBy, candidate)}
  </tr>`;
}

function renderEpochAndZxid(eliminatedBy, candidate) {
  if (candidate.epoch === null) {
    return html`<td colspan="2" class="soft">${t('election.unheard')}</td>`;
  }
  const epochCell = renderCell(eliminatedBy(candidate.id) === 'epoch', candidate.epoch);
  const zxidCell = renderCell(
    eliminatedBy(candidate.id) === 'zxid',
    html`<code>${parseZxid(candidate.zxid).hex}</code>`,
  );
  return html`${epochCell}${zxidCell}`;
}

function renderResultPill(winner, eliminatedBy, candidate) {
  if (candidate.id === winner) {
    return html` <span class="pill good">${t('role.leader')}</span>`;
  }
  if (eliminatedBy(candidate.id) !== 'id') {
    return nothing;
  }
  return html` <span class="pill">${t('election.out')}</span>`;
}

function renderCell(isEliminated, content) {
  const pill = isEliminated ? html` <span class="pill">${t('election.out')}</span>` : nothing;
  return html`<td class=${isEliminated ? 'fell' : nothing}>${content}${pill}</td>`;
}
