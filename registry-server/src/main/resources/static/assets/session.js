// Who one is. Where the server asks for credentials, one signs in at the issuer, or a form takes a key or a token. The tab
// keeps them.

import { html, nothing } from './lib.js';
import { call, credentials, onRefusedCredentials, onRenewal } from './api.js';
import { add, t } from './i18n.js';
import { comeBack, isBack, leave, offer, signOut, wasSignOutUnconfirmed } from './sign-in.js';
import { redraw, state } from './store.js';

add({
	en: {
		'session.title': 'Sign in', 'session.token': 'API key or token', 'session.in': 'Sign in', 'session.out': 'Sign out',
		'session.why': 'This server needs credentials. The browser keeps them until you close this tab.',
		'session.wrong': 'The server does not accept these credentials.',
		'session.at': 'Sign in with {issuer}', 'session.or': 'Or with a key:', 'session.ended': 'You are signed out. Sign in again.',
		'session.failed': 'You could not sign in. {reason}', 'session.wait': 'Signing in …',
		'session.lost': 'You are signed out. {reason}',
		'session.unconfirmed': 'This tab has forgotten your session, but the server did not confirm the sign-out. A copy of the session may still work.',
		'session.character': 'Character {place} is {code}. No key and no token contains it: copy the key again.',
		'session.unreachable': 'The server does not answer. The page tries again every 2 s.',
		'role.viewer': 'viewer', 'role.client': 'client', 'role.operator': 'operator',
	},
	zh: {
		'session.title': '登录', 'session.token': 'API 密钥或令牌', 'session.in': '登录', 'session.out': '退出登录',
		'session.why': '此服务器需要凭据。凭据只保存在当前标签页，关闭后即清除。',
		'session.at': '使用 {issuer} 登录', 'session.or': '或使用密钥：', 'session.ended': '已退出登录，请重新登录。', 'session.failed': '登录失败。{reason}', 'session.wait': '正在登录…',
		'session.lost': '已退出登录。{reason}', 'session.unconfirmed': '此标签页已清除会话，但服务器未确认退出。会话的副本可能仍然有效。',
		'session.wrong': '服务器不接受这些凭据。', 'session.character': '第 {place} 个字符是 {code}，密钥或令牌中不会有这个字符。请重新复制。', 'session.unreachable': '服务器无响应，每 2 秒重试一次。',
		'role.viewer': '只读', 'role.client': '客户端', 'role.operator': '操作员',
	},
});

const ROLES = ['viewer', 'client', 'operator'];
const RETRY = 2_000;

let asked = false;
/** What is wrong with the last credentials: a message and its values. */
let wrong = null;
let unreachable = false;
/** Whether the code of the issuer is being exchanged, which may take some seconds. */
let returning = false;
/** How to sign in at the issuer, if there is one. */
let issuer = null;
let begin = () => {};
let end = () => {};

/** Finds out who one is; calls back each time that somebody is signed in, and when the server no longer accepts them. */
export function start(signedIn, signedOut) {
	begin = signedIn;
	end = signedOut;
	wrong = wasSignOutUnconfirmed() ? ['session.unconfirmed'] : null;
	onRenewal(() => state.caller && call('GET', 'caller').then((caller) => {
		state.caller &&= caller;
		redraw();
	}, () => {}));
	onRefusedCredentials((renewalError) => {
		const token = credentials.get();
		wrong ??= renewalError ? ['session.lost', { reason: renewalError.message }] : null;
		wrong ??= token === null ? null : [token.startsWith('rs_') ? 'session.ended' : 'session.wrong'];
		credentials.clear();
		ask();
	});
	returning = isBack();
	comeBack().catch(failed).then(() => {
		returning = false;
		identify();
	});
}

/** Shows the form. */
function ask() {
	if (!asked || state.caller !== null) {
		offer().then((offered) => {
			issuer = offered;
			redraw();
		}).catch(failed);
	}
	if (state.caller !== null) {
		end();
	}
	asked = true;
	state.caller = null;
	redraw();
}

function failed(error) {
	wrong = ['session.failed', { reason: error.message }];
	redraw();
}

async function identify() {
	try {
		state.caller = await call('GET', 'caller');
		asked = unreachable = false;
		wrong = null;
		redraw();
		begin();
	}
	catch (error) {
		if (error.status === 403) {
			wrong = ['session.wrong'];
			ask();
		}
		else if (error.status !== 401) {
			unreachable = true;
			setTimeout(identify, RETRY);
		}
		redraw();
	}
}

/** Whether the caller has at least a role: buttons that he may not use are not shown. */
export function may(role) {
	return state.caller !== null && ROLES.indexOf(state.caller.role) >= ROLES.indexOf(role);
}

/** A character that is not printable ASCII; a browser refuses to send it, and says so to nobody. */
function flaw(token) {
	const characters = [...token];
	const at = characters.findIndex((one) => !/[!-~]/.test(one));
	return (at < 0) ? null : ['session.character',
		{ place: at + 1, code: 'U+' + characters[at].codePointAt(0).toString(16).toUpperCase().padStart(4, '0') }];
}

function signIn(event) {
	event.preventDefault();
	const field = event.target.elements.token;
	const token = field.value.trim();
	field.value = '';
	wrong = flaw(token);
	if (wrong) {
		redraw();
		return;
	}
	credentials.set(token);
	identify();
}

/** The form, while nobody is signed in. */
export function form() {
	if (!asked) {
		return html`<main class="sign-in">${returning ? html`<p class="note">${t('session.wait')}</p>` : nothing}${unreachable ? html`<p class="note bad" role="alert">${t('session.unreachable')}</p>` : nothing}</main>`;
	}
	return html`<main class="sign-in"><form class="card" @submit=${signIn}>
		<h1>${t('session.title')}</h1>
		<p>${t('session.why')}</p>
		${issuer ? html`<div class="buttons"><button type="button" @click=${() => leave(issuer)}>${t('session.at', issuer)}</button></div>
			<p>${t('session.or')}</p>` : nothing}
		<label>${t('session.token')} <input name="token" type="password" required autocomplete="off" spellcheck="false"
			aria-invalid=${wrong ? 'true' : nothing} aria-describedby=${wrong ? 'wrong' : nothing}></label>
		${wrong ? html`<p class="note bad" role="alert" id="wrong">${t(...wrong)}</p>` : nothing}
		<div class="buttons"><button>${t('session.in')}</button></div>
	</form></main>`;
}

/** Who is signed in, and the way out. */
export function badge() {
	const { principal, role, credentials: needed } = state.caller;
	return needed ? html`<span class="who">${principal} <small>${t('role.' + role)}</small></span>
		<button class="quiet" @click=${signOut}>${t('session.out')}</button>` : nothing;
}
