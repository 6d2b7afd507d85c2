// Downloads a backup of all znodes, and restores such a backup.

import { html, nothing } from '../lib.js';
import { addMessages, t, formatTime } from '../i18n.js';
import { callApi, sendRequest } from '../api.js';
import { openDialog, renderReasonField, renderError } from '../dialog.js';
import { hasRole } from '../session.js';
import { redraw } from '../store.js';

addMessages({
  en: {
    'backup.title': 'Backup',
    'backup.save': 'Save a backup',
    'backup.saving': 'Reading all znodes …',
    'backup.restore': 'Restore a backup',
    'backup.text': 'A backup contains the configuration, and all secrets that applications keep ' +
      'in ZooKeeper.',
    'backup.which': 'Which backup?',
    'backup.first': 'Nothing is restored yet. The next page shows what would change.',
    'backup.file': 'File',
    'backup.look': 'Compare',
    'backup.sure': 'Restore this backup?',
    'backup.stays': 'Znodes that were created after the backup are kept, except in a restored ' +
      'list. Instances and held locks are kept, too.',
    'backup.newest': 'The newest of its {znodes} {znodes|znode|znodes} was written at {at}.',
    'backup.gap': 'The transaction log of this archive has a gap that no readable snapshot covers. ' +
      'The writes in the gap are missing. If you can, use the archive of another member.',
    'backup.tokens': 'The fencing tokens of locks will be raised, so that they stay above all ' +
      'earlier tokens.',
    'backup.created': 'Missing now, will be created: {count}',
    'backup.changed': 'Changed since the backup, will be overwritten: {count}',
    'backup.deleted': 'Added to a list since the backup, will be deleted: {count}',
    'backup.refused': 'Cannot be restored: {count}',
    'backup.leftOut': 'Trees of other programs, which stay as they are: {count}',
    'backup.split': 'Too large for one transaction, so these applications can see old and new ' +
      'values mixed during the restore: {count}',
    'backup.partial': 'Save without these znodes',
    'backup.same': 'No znode needs to be written.',
    'backup.installations': 'Other installations, which need a restore of their own: {count}',
    'backup.done': 'The backup was restored.',
    'backup.partly': 'The backup was restored, except for the znodes below.',
    'backup.again': 'No backup was saved. ZooKeeper answers now, so you can try again.',
  },
  zh: {
    'backup.title': '备份',
    'backup.save': '下载备份',
    'backup.saving': '正在读取所有 znode…',
    'backup.restore': '恢复备份',
    'backup.text': '备份包含配置，以及应用保存在 ZooKeeper 中的所有机密信息。',
    'backup.which': '选择备份',
    'backup.first': '此时还不会恢复，下一步会先显示将要更改的内容。',
    'backup.file': '文件',
    'backup.look': '比较',
    'backup.sure': '恢复此备份？',
    'backup.stays': '备份之后新建的内容（被恢复的列表中的元素除外）、实例和已持有的锁保持不变。',
    'backup.newest': '备份中有 {znodes} 个 znode，最近一次写入是 {at}。',
    'backup.gap': '此归档的事务日志有缺口，且没有可读的快照覆盖它。缺口中的写入不会恢复。如有可能，请使用其他成员的归档。',
    'backup.tokens': '锁的 fencing token 将被调高，以保证大于此前发出的所有 token。',
    'backup.created': '当前缺失，将重新创建：{count}',
    'backup.changed': '备份后有更改，将被覆盖：{count}',
    'backup.deleted': '备份后加入列表，将被删除：{count}',
    'backup.refused': '无法恢复：{count}',
    'backup.leftOut': '其他程序的子树，保持不变：{count}',
    'backup.split': '以下应用的值无法放入一个事务，恢复期间应用可能同时看到新值和旧值：{count}',
    'backup.partial': '跳过这些 znode 并下载',
    'backup.same': '没有需要写入的 znode。',
    'backup.installations': '其他 Roster 安装，需要单独恢复：{count}',
    'backup.done': '备份已恢复。',
    'backup.partly': '备份已恢复，但以下 znode 除外。',
    'backup.again': '备份未保存。ZooKeeper 现在有响应，可以重试。',
  },
});

const PROBE_INTERVAL_MS = 2_000;

/** A timeout that is long enough for a large backup. */
const RESTORE_TIMEOUT_MS = 600_000;

/** The lists of a plan that name the znodes to be written. */
const WRITES = ['deleted', 'changed', 'created'];

let saving = false;
/** How the last backup or restore has ended: {error}, or {message, refusals}. */
let outcome = {};

export function forgetBackupOutcome() {
  outcome = {};
}

async function downloadBackup(partial) {
  saving = true;
  forgetBackupOutcome();
  redraw();
  try {
    const link = document.createElement('a');
    const response = await sendRequest('GET', 'ensemble/backup?partial=' + partial);
    link.href = URL.createObjectURL(await response.blob());
    link.download = `roster-${new Date().toISOString().slice(0, 16).replaceAll(':', '')}.snapshot`;
    link.click();
    setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
  } catch (error) {
    outcome = { error };
    if (error.isTemporary) {
      awaitRecovery(outcome);
    }
  }
  saving = false;
  redraw();
}

/** Takes the error of a failed backup away as soon as ZooKeeper can be read again. */
async function awaitRecovery(failed) {
  let isAway = true;
  while (isAway && outcome === failed) {
    await new Promise((resolve) => setTimeout(resolve, PROBE_INTERVAL_MS));
    try {
      await callApi('GET', 'znodes?path=/');
      if (outcome === failed) {
        outcome = { message: 'backup.again' };
        redraw();
      }
    } catch (error) {
      isAway = error.isTemporary;
    }
  }
}

function restore(file, parameters) {
  const query = new URLSearchParams({ all: true, ...parameters });
  return callApi('POST', 'ensemble/restore?' + query, { file });
}

/** Asks for a backup file, and previews its restoration in a dry run. */
function askFile() {
  openDialog({
    title: t('backup.which'),
    text: t('backup.first'),
    confirm: t('backup.look'),
    onlyReads: true,
    wait: RESTORE_TIMEOUT_MS,
    content: html`<label> ${t('backup.file')} <input name="file" type="file" required /> </label>`,
    action: async ({ file }) => {
      const plan = await restore(file, { dryRun: true });
      // Open the next dialog after this one has closed.
      setTimeout(() => askRestore(file, plan));
    },
  });
}

function askRestore(file, firstPlan) {
  let { fingerprint } = firstPlan;
  // A plan can have many paths, and the dialog is drawn every second.
  let content = renderRestorePlan(firstPlan);
  openDialog({
    title: t('backup.sure'),
    text: t('backup.stays'),
    confirm: t('backup.restore'),
    danger: true,
    wait: RESTORE_TIMEOUT_MS,
    content: () => content,
    action: async ({ reason }) => {
      forgetBackupOutcome();
      const result = await restore(file, { fingerprint, reason });
      const message = result.refused.count > 0 ? 'backup.partly' : 'backup.done';
      outcome = { message, refusals: describeRefusals(result) };
    },
    reload: async () => {
      const plan = await restore(file, { dryRun: true });
      fingerprint = plan.fingerprint;
      content = renderRestorePlan(plan);
    },
  });
}

function renderRestorePlan(plan) {
  const isSame = [...WRITES, 'refused'].every((list) => plan[list].count === 0);
  return html`<p>
      ${t('backup.newest', { znodes: plan.znodes, at: formatTime(plan.lastChange) })}
      ${plan.tokensRaised ? t('backup.tokens') : nothing} ${isSame ? t('backup.same') : nothing}
    </p>
    ${plan.logGap ? html`<p class="note warn" role="alert">${t('backup.gap')}</p>` : nothing}
    ${WRITES.map((list) => renderPaths(list, plan[list].paths))}
    ${renderPaths('refused', describeRefusals(plan))}
    ${['split', 'leftOut', 'installations'].map((list) => renderPaths(list, plan[list]))}
    ${renderReasonField()}`;
}

function describeRefusals({ refused, reasons }) {
  return refused.paths.map((path) => `${path}: ${reasons[path]}`);
}

function renderPaths(list, lines = []) {
  if (lines.length === 0) {
    return nothing;
  }
  const title = t('backup.' + list, { count: lines.length });
  return html`<p>${title}</p>
    <pre class="content paths" tabindex="0" role="region" aria-label=${title}>${[...lines].sort().join('\n')}</pre>`;
}

/**
 * Renders the backup card, for operators only: a backup contains data that other roles may not see.
 */
export function renderBackupCard() {
  if (!hasRole('operator')) {
    return nothing;
  }
  return html`<section class="card">
    <div class="title">
      <h2>${t('backup.title')}</h2>
      <button class="quiet small" ?disabled=${saving} @click=${() => downloadBackup(false)}>
        ${t('backup.save')}
      </button>
      <button class="quiet small" @click=${askFile}>${t('backup.restore')}</button>
    </div>
    <p class="soft" role="status">${t(statusMessageKey())}</p>
    ${outcome.error ? renderError(outcome.error) : nothing} ${renderPartialBackupButton()}
    ${renderPaths('refused', outcome.refusals)}
  </section>`;
}

function renderPartialBackupButton() {
  if (outcome.error?.problem?.type !== 'urn:roster:problem:backup-partial') {
    return nothing;
  }
  return html`<button class="quiet small" @click=${() => downloadBackup(true)}>
    ${t('backup.partial')}
  </button>`;
}

function statusMessageKey() {
  if (saving) {
    return 'backup.saving';
  }
  return outcome.message ?? 'backup.text';
}
