// Saves all znodes in a file, and brings them back.

import { html, nothing } from '../lib.js';
import { add, t, time } from '../i18n.js';
import { call, send } from '../api.js';
import { ask, reasonField, refusal } from '../dialog.js';
import { may } from '../session.js';
import { redraw } from '../store.js';

add({
	en: {
		'backup.title': 'Backup', 'backup.save': 'Save a backup', 'backup.saving': 'Reading all znodes …', 'backup.restore': 'Restore a backup',
		'backup.text': 'A backup has the configuration, and all secrets that applications keep in ZooKeeper.',
		'backup.which': 'Which backup?', 'backup.first': 'First you see what would change.', 'backup.file': 'File', 'backup.look': 'Compare',
		'backup.sure': 'Restore this backup?', 'backup.stays': 'What was created since stays, and so do instances and held locks.',
		'backup.newest': 'The newest of its {znodes} {znodes|znode|znodes} was written at {at}.', 'backup.tokens': 'The fencing tokens are raised.',
		'backup.created': 'Missing, and created: {count}', 'backup.changed': 'Changed. What was written since is lost: {count}', 'backup.refused': 'Cannot be restored: {count}',
		'backup.partial': 'Save without them', 'backup.same': 'No znode needs to be written.', 'backup.done': 'The backup was restored.',
	},
	zh: {
		'backup.title': '备份', 'backup.save': '下载备份', 'backup.saving': '正在读取所有 znode…', 'backup.restore': '恢复备份',
		'backup.text': '备份包含配置，以及应用保存在 ZooKeeper 中的所有机密信息。',
		'backup.which': '选择备份', 'backup.first': '会先显示将要更改的内容。', 'backup.file': '文件', 'backup.look': '比较',
		'backup.sure': '恢复此备份？', 'backup.stays': '备份之后新建的内容、实例和已持有的锁保持不变。',
		'backup.newest': '备份中有 {znodes} 个 znode，最近一次写入是 {at}。', 'backup.tokens': '会提高 fencing token。',
		'backup.created': '缺失，将创建：{count}', 'backup.changed': '有更改，之后写入的内容将丢失：{count}', 'backup.refused': '无法恢复：{count}',
		'backup.partial': '不含这些 znode 下载', 'backup.same': '没有需要写入的 znode。', 'backup.done': '备份已恢复。',
	},
});

const SHOWN = 10;

/** Milliseconds for a large backup. */
const LONGEST_WAIT = 600_000;

let saving = false;
let restored = false;
let error = null;

async function save(partial) {
	saving = true;
	restored = false;
	error = null;
	redraw();
	try {
		const link = document.createElement('a');
		link.href = URL.createObjectURL(await (await send('GET', 'ensemble/backup?partial=' + partial)).blob());
		link.download = `roster-${new Date().toISOString().slice(0, 16).replaceAll(':', '')}.snapshot`;
		link.click();
		setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
	}
	catch (failure) {
		error = failure;
	}
	saving = false;
	redraw();
}

const restore = (file, dryRun, reason = '') => call('POST', 'ensemble/restore?' + new URLSearchParams({ dryRun, reason }), { file });

function askFile() {
	ask({
		title: t('backup.which'), text: t('backup.first'), confirm: t('backup.look'), wait: LONGEST_WAIT,
		content: html`<label>${t('backup.file')} <input name="file" type="file" required></label>`,
		action: async ({ file }) => {
			const plan = await restore(file, true);
			// The next question comes when this one has gone.
			setTimeout(() => askRestore(file, plan));
		},
	});
}

function askRestore(file, plan) {
	const isSame = plan.created.count + plan.changed.count + plan.refused.count === 0;
	ask({
		title: t('backup.sure'), text: t('backup.stays'), confirm: t('backup.restore'), danger: true, wait: LONGEST_WAIT,
		content: html`<p>${t('backup.newest', { znodes: plan.znodes, at: time(plan.lastChange) })} ${plan.tokensRaised ? t('backup.tokens') : nothing} ${isSame ? t('backup.same') : nothing}</p>
			${['changed', 'created', 'refused'].map((what) => some(what, plan[what], plan.reasons))}${reasonField()}`,
		action: async ({ reason }) => {
			const { refused } = await restore(file, false, reason);
			if (refused.count > 0) {
				throw new Error(t('backup.refused', refused) + ' ' + refused.paths.slice(0, SHOWN).join(', '));
			}
			restored = true;
		},
	});
}

const some = (what, { count, paths }, reasons) => count > 0 ? html`<p>${t('backup.' + what, { count })}</p>
	<ul class="code">${paths.slice(0, SHOWN).map((path) => html`<li>${path}${what === 'refused' && reasons?.[path] ? ': ' + reasons[path] : nothing}</li>`)}${count > SHOWN ? html`<li>…</li>` : nothing}</ul>` : nothing;

/** For operators alone: a backup has what others may not see. */
export const backups = () => may('operator') ? html`<section class="card"><div class="title"><h2>${t('backup.title')}</h2>
	<button class="quiet small" ?disabled=${saving} @click=${() => save(false)}>${t('backup.save')}</button>
	<button class="quiet small" @click=${askFile}>${t('backup.restore')}</button></div>
	<p class="soft" role="status">${t(saving ? 'backup.saving' : restored ? 'backup.done' : 'backup.text')}</p>${error ? refusal(error) : nothing}
	${error?.problem?.type === 'urn:roster:problem:backup-partial' ? html`<button class="quiet small" @click=${() => save(true)}>${t('backup.partial')}</button>` : nothing}</section>` : nothing;
