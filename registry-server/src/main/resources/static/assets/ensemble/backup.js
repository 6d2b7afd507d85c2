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
    'backup.stays': 'Znodes that were created after the backup are kept, and so are instances ' +
      'and held locks.',
    'backup.newest': 'The newest of its {znodes} {znodes|znode|znodes} was written at {at}.',
    'backup.gap': 'The transaction log of this archive has a gap that no readable snapshot covers. ' +
      'The writes in the gap are missing. If you can, use the archive of another member.',
    'backup.tokens': 'The fencing tokens of locks will be raised, so that they stay above all ' +
      'earlier tokens.',
    'backup.created': 'Missing now, will be created: {count}',
    'backup.changed': 'Changed since the backup, will be overwritten: {count}',
    'backup.refused': 'Cannot be restored: {count}',
    'backup.leftOut': 'Trees of other programs, which stay as they are: {count}',
    'backup.split': 'Too large for one transaction, so these applications can see old and new ' +
      'values mixed during the restore: {count}',
    'backup.partial': 'Save without these znodes',
    'backup.same': 'No znode needs to be written.',
    'backup.done': 'The backup was restored.',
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
    'backup.stays': '备份之后新建的内容、实例和已持有的锁保持不变。',
    'backup.newest': '备份中有 {znodes} 个 znode，最近一次写入是 {at}。',
    'backup.gap': '此归档的事务日志有缺口，且没有可读的快照覆盖它。缺口中的写入不会恢复。如有可能，请使用其他成员的归档。',
    'backup.tokens': '锁的 fencing token 将被调高，以保证大于此前发出的所有 token。',
    'backup.created': '当前缺失，将重新创建：{count}',
    'backup.changed': '备份后有更改，将被覆盖：{count}',
    'backup.refused': '无法恢复：{count}',
    'backup.leftOut': '其他程序的子树，保持不变：{count}',
    'backup.split': '以下应用的值无法放入一个事务，恢复期间应用可能同时看到新值和旧值：{count}',
    'backup.partial': '跳过这些 znode 并下载',
    'backup.same': '没有需要写入的 znode。',
    'backup.done': '备份已恢复。',
  },
});

const MAX_LISTED_PATHS = 10;

/** A timeout that is long enough for a large backup. */
const RESTORE_TIMEOUT_MS = 600_000;

let saving = false;
let restored = false;
let error = null;

async function downloadBackup(partial) {
  saving = true;
  restored = false;
  error = null;
  redraw();
  try {
    const link = document.createElement('a');
    const response = await sendRequest('GET', 'ensemble/backup?partial=' + partial);
    link.href = URL.createObjectURL(await response.blob());
    link.download = `roster-${new Date().toISOString().slice(0, 16).replaceAll(':', '')}.snapshot`;
    link.click();
    setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
  } catch (failure) {
    error = failure;
  }
  saving = false;
  redraw();
}

function restore(file, dryRun, reason = '') {
  return callApi('POST', 'ensemble/restore?' + new URLSearchParams({ dryRun, reason }), { file });
}

/** Asks for a backup file, and previews its restoration in a dry run. */
function askFile() {
  openDialog({
    title: t('backup.which'),
    text: t('backup.first'),
    confirm: t('backup.look'),
    wait: RESTORE_TIMEOUT_MS,
    content: html`<label> ${t('backup.file')} <input name="file" type="file" required /> </label>`,
    action: async ({ file }) => {
      const plan = await restore(file, true);
      // Open the next dialog after this one has closed.
      setTimeout(() => askRestore(file, plan));
    },
  });
}

function askRestore(file, plan) {
  const isSame = plan.created.count + plan.changed.count + plan.refused.count === 0;
  openDialog({
    title: t('backup.sure'),
    text: t('backup.stays'),
    confirm: t('backup.restore'),
    danger: true,
    wait: RESTORE_TIMEOUT_MS,
    content: renderRestorePlan(plan, isSame),
    action: async ({ reason }) => {
      restored = false;
      const { refused, reasons } = await restore(file, false, reason);
      if (refused.count > 0) {
        const causes = refused.paths
          .slice(0, MAX_LISTED_PATHS)
          .map((path) => (reasons?.[path] ? `${path} (${reasons[path]})` : path));
        throw new Error(t('backup.refused', refused) + ' ' + causes.join(', '));
      }
      restored = true;
    },
  });
}

function renderRestorePlan(plan, isSame) {
  const pathLists = ['changed', 'created', 'refused'].map((outcome) =>
    renderPaths(outcome, plan[outcome], plan.reasons),
  );
  for (const list of ['split', 'leftOut']) {
    const paths = plan[list] ?? [];
    pathLists.push(renderPaths(list, { count: paths.length, paths }));
  }
  return html`<p>
      ${t('backup.newest', { znodes: plan.znodes, at: formatTime(plan.lastChange) })}
      ${plan.tokensRaised ? t('backup.tokens') : nothing} ${isSame ? t('backup.same') : nothing}
    </p>
    ${plan.logGap ? html`<p class="note warn" role="alert">${t('backup.gap')}</p>` : nothing}
    ${pathLists}${renderReasonField()}`;
}

function renderPaths(outcome, { count, paths }, reasons) {
  if (count > 0) {
    const items = paths
      .slice(0, MAX_LISTED_PATHS)
      .map((path) => renderPath(outcome, reasons, path));
    return html`<p>${t('backup.' + outcome, { count })}</p>
      <ul class="code">
        ${items}${count > MAX_LISTED_PATHS ? html`<li>…</li>` : nothing}
      </ul>`;
  }
  return nothing;
}

function renderPath(outcome, reasons, path) {
  const suffix = outcome === 'refused' && reasons?.[path] ? ': ' + reasons[path] : nothing;
  return html`<li>${path}${suffix}</li>`;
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
    ${error ? renderError(error) : nothing} ${renderPartialBackupButton()}
  </section>`;
}

function renderPartialBackupButton() {
  if (error?.problem?.type !== 'urn:roster:problem:backup-partial') {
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
  if (restored) {
    return 'backup.done';
  }
  return 'backup.text';
}
