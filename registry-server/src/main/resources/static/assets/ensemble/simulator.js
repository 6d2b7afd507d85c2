// The election simulator, which shows who would win an election and why.

import { html, nothing } from '../lib.js';
import { addMessages, t } from '../i18n.js';
import { fieldValue } from '../focus.js';
import { callApi } from '../api.js';
import { redraw, state } from '../store.js';
import { replaceRoute } from '../router.js';
import { renderError } from '../dialog.js';
import { renderElectionSteps } from './election.js';

addMessages({
  en: {
    'sim.title': 'Who would win?',
    'sim.about': 'Choose the candidates and their data. The server applies the rule of real ' +
      'elections.',
    'sim.members': 'Voting members',
    'sim.part': 'Member {id} takes part',
    'sim.epoch': 'Epoch of member {id}',
    'sim.zxid': 'Zxid of member {id}',
    'sim.presets': 'Examples',
    'sim.takes': 'Takes part',
    'sim.fresh': 'Fresh start',
    'sim.fresh.why': 'Nothing was written yet, so all members are equal. The greatest id wins ' +
      'among the members that form the first majority.',
    'sim.lags': 'One lags',
    'sim.lags.why': 'Member 3 has the greatest id, but lacks the last writes. A newer log counts ' +
      'before a greater id, so that no confirmed write is lost.',
    'sim.equal': 'Equal zxids',
    'sim.equal.why': 'The leader of five members has stopped. The others have the same log, so ' +
      'the greatest id wins.',
    'sim.epochs': 'Old epoch',
    'sim.epochs.why': 'Member 3 returns with a longer log from an old epoch. The epoch counts ' +
      'before the zxid: the extra writes were never confirmed.',
    'sim.half': 'Half is no majority',
    'sim.half.why': 'Two of four members cannot reach the other two. Neither half is a majority, ' +
      'so nobody is elected. Four members tolerate no more failures than three.',
  },
  zh: {
    'sim.title': '谁会当选？',
    'sim.about': '设置各成员的状态以及哪些成员参加选举，由服务器按真实选举规则判定。',
    'sim.members': '有投票权的成员数',
    'sim.part': '成员 {id} 参加选举',
    'sim.epoch': '成员 {id} 的 epoch',
    'sim.zxid': '成员 {id} 的 zxid',
    'sim.presets': '示例',
    'sim.takes': '参加选举',
    'sim.fresh': '全新启动',
    'sim.fresh.why': '还没有写入任何数据，各成员完全相同：过半数成员到齐时，其中 ID 最大者当选。',
    'sim.lags': '一个成员落后',
    'sim.lags.why': '成员 3 的 ID 最大，但缺少部分已写入的数据。日志更新者优先于 ID 更大者，' +
      '这样已确认的写入不会丢失。',
    'sim.equal': 'zxid 相同',
    'sim.equal.why': '五个成员中的 Leader 已离线，其余成员的日志相同，ID 最大者当选。',
    'sim.epochs': '旧 epoch',
    'sim.epochs.why': '成员 3 带着已结束的 epoch 的更长日志回来。epoch 优先于 zxid：' +
      '它多出来的部分从未得到确认。',
    'sim.half': '一半不算过半',
    'sim.half.why': '四个成员中有两个与另外两个断开。任何一半都不是多数，否则两边都会选出 ' +
      'Leader：四个成员能容忍的故障并不比三个多。',
  },
});

const MAX_MEMBERS = 9;
const DEBOUNCE_MS = 150;
const RETRY_DELAY_MS = 2_000;

const createMember = (id, epoch, zxid, takesPart = true) => ({ id, epoch, zxid, part: takesPart });
const PRESETS = {
  fresh: [createMember(1, '0', '0'), createMember(2, '0', '0'), createMember(3, '0', '0', false)],
  lags: [
    createMember(1, '1', '0x100000008'),
    createMember(2, '1', '0x100000008'),
    createMember(3, '1', '0x100000005'),
  ],
  equal: [
    createMember(1, '2', '0x200000011'),
    createMember(2, '2', '0x200000011'),
    createMember(3, '2', '0x200000011'),
    createMember(4, '2', '0x200000011'),
    createMember(5, '2', '0x200000012', false),
  ],
  epochs: [
    createMember(1, '3', '0x300000001'),
    createMember(2, '3', '0x300000001', false),
    createMember(3, '2', '0x2000000ff'),
  ],
  half: [
    createMember(1, '1', '0x100000004'),
    createMember(2, '1', '0x100000004'),
    createMember(3, '1', '0x100000004', false),
    createMember(4, '1', '0x100000004', false),
  ],
};

let preset = 'fresh';
let members = copyMembers(PRESETS.fresh);
let outcome = null;
let error = null;
let timer = null;
let latestRequestId = 0;

function copyMembers(all) {
  return all.map((member) => ({ ...member }));
}

// Encodes members for the URL as id:epoch:zxid, such as 1:0:0x8. The suffix :out marks a member
// that does not take part.
const formatMembers = (all) => all.map(formatMember).join(',');

function formatMember({ id, epoch, zxid, part }) {
  const text = [id, epoch, zxid].join(':');
  return part ? text : text + ':out';
}

function parseMembers(text) {
  return text
    .split(',')
    .slice(0, MAX_MEMBERS)
    .map((encoded, i) => {
      const [, epoch = '', zxid = '', out] = encoded.split(':');
      return createMember(i + 1, epoch, zxid, out === undefined);
    });
}

/** Reads the members or the preset from the URL's query, and schedules a simulation. */
export function enterSimulator({ example, members: encodedMembers }) {
  if (encodedMembers !== undefined) {
    preset = null;
    if (encodedMembers !== formatMembers(members)) {
      members = parseMembers(encodedMembers);
    }
  } else {
    preset = Object.hasOwn(PRESETS, example) ? example : 'fresh';
    members = copyMembers(PRESETS[preset]);
  }
  clearTimeout(timer);
  timer = setTimeout(simulate, DEBOUNCE_MS);
}

/** Runs the simulation on the server. Ignores the response if a newer request has been sent. */
async function simulate() {
  const requestId = ++latestRequestId;
  const candidates = members
    .filter((member) => member.part)
    .map(({ id, epoch, zxid }) => ({
      id,
      epoch: /^\d{1,15}$/.test(epoch) ? Number(epoch) : epoch,
      zxid,
    }));
  try {
    const answer = await callApi('POST', 'ensemble/elections/simulate', {
      body: { members: members.length, candidates },
    });
    if (requestId === latestRequestId) {
      outcome = { ...answer, members: members.length, candidates };
      error = null;
    }
  } catch (failure) {
    if (requestId === latestRequestId) {
      error = failure;
      if (failure.isTemporary && state.route.parts[0] === 'simulator') {
        timer = setTimeout(simulate, RETRY_DELAY_MS);
      }
    }
  }
  redraw();
}

/**
 * Runs a function that changes the members, and stores them in the URL. enterSimulator() then reads
 * them back.
 */
function applyEdit(change) {
  preset = null;
  change();
  replaceRoute('ensemble', ['simulator'], { members: formatMembers(members) });
  redraw();
}

function selectPreset(example) {
  replaceRoute('ensemble', ['simulator'], { example });
}

function resize(event) {
  const count = Math.min(MAX_MEMBERS, Math.max(1, Number(event.target.value) || 1));
  applyEdit(() => {
    members = Array.from(
      { length: count },
      (_, i) => members[i] ?? createMember(i + 1, members[0].epoch, members[0].zxid),
    );
  });
}

function renderRow(member) {
  const edit = (field) => (event) =>
    applyEdit(() => {
      member[field] = event.target.value.trim();
    });
  const isWinner = outcome?.winner === member.id && !error;
  const toggleParticipation = (event) =>
    applyEdit(() => {
      member.part = event.target.checked;
    });
  return html`<tr class=${isWinner ? 'won' : nothing}>
    <th scope="row">${member.id}</th>
    <td>
      <input
        type="checkbox"
        aria-label=${t('sim.part', { id: member.id })}
        .checked=${member.part}
        @change=${toggleParticipation}
      />
    </td>
    <td>
      <input
        inputmode="numeric"
        aria-label=${t('sim.epoch', { id: member.id })}
        .value=${fieldValue(member.epoch)}
        @input=${edit('epoch')}
      />
    </td>
    <td>
      <input
        class="code"
        spellcheck="false"
        aria-label=${t('sim.zxid', { id: member.id })}
        .value=${fieldValue(member.zxid)}
        @input=${edit('zxid')}
      />
    </td>
  </tr>`;
}

export function renderSimulator() {
  return html`<section class="card">
    <h2>${t('sim.title')}</h2>
    <p class="soft">${t('sim.about')}</p>
    <div class="segments" role="group" aria-label=${t('sim.presets')}>
      ${Object.keys(PRESETS).map(renderPresetButton)}
    </div>
    ${preset ? html`<p class="note">${t('sim.' + preset + '.why')}</p>` : nothing}
    <div class="simulation">
      <div>
        <label>
          ${t('sim.members')}
          <input
            type="number"
            min="1"
            max=${MAX_MEMBERS}
            .value=${String(members.length)}
            @change=${resize}
          />
        </label>
        <table class="sim">
          <thead>
            <tr>
              <th scope="col">${t('election.id')}</th>
              <th scope="col">${t('sim.takes')}</th>
              <th scope="col">${t('election.epoch')}</th>
              <th scope="col">zxid</th>
            </tr>
          </thead>
          <tbody>
            ${members.map(renderRow)}
          </tbody>
        </table>
      </div>
      <div class="outcome" aria-live="polite">${renderOutcome()}</div>
    </div>
  </section>`;
}

function renderOutcome() {
  if (error) {
    return renderError(error);
  }
  if (!outcome) {
    return nothing;
  }
  return html`<p class="verdict ${outcome.quorum ? 'good' : 'bad'}">${describeOutcome()}</p>
    ${renderElectionSteps(outcome.members, outcome.candidates, { winner: outcome.winner })}`;
}

function describeOutcome() {
  if (outcome.quorum) {
    return t('election.wins', { id: outcome.winner });
  }
  return t('ensemble.noquorum');
}

function renderPresetButton(name) {
  return html`<button
    class="quiet small"
    aria-pressed=${preset === name}
    @click=${() => selectPreset(name)}
  >
    ${t('sim.' + name)}
  </button>`;
}
