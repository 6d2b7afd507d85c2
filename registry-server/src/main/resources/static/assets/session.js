// The user's session. If the server requires credentials, the user signs in at the issuer, or
// enters an API key or a token. The credentials are stored per tab.

import { html, nothing } from './lib.js';
import { callApi, credentials, onRefusedCredentials, onRenewal } from './api.js';
import { addMessages, t } from './i18n.js';
import { renderInstallation } from './shared/installation.js';
import {
  completeSignIn,
  isIssuerCallback,
  redirectToIssuer,
  loadIssuer,
  signOut,
  wasSignOutUnconfirmed,
} from './sign-in.js';
import { redraw, state } from './store.js';

addMessages({
  en: {
    'session.title': 'Sign in',
    'session.token': 'API key or token',
    'session.in': 'Sign in',
    'session.out': 'Sign out',
    'session.why': 'This server needs credentials. The browser keeps them until you close this ' +
      'tab.',
    'session.wrong': 'The server does not accept these credentials.',
    'session.at': 'Sign in with {issuer}',
    'session.or': 'Or sign in with an API key or a token:',
    'session.ended': 'You are signed out. Sign in again.',
    'session.failed': 'You could not sign in. {reason}',
    'session.wait': 'Signing in …',
    'session.lost': 'You are signed out. {reason}',
    'session.unconfirmed': 'You are signed out in this tab, but the server did not confirm it. ' +
      'If somebody has copied your session token, it may still work.',
    'session.character': 'Character {place} is {code}. Keys and tokens never contain this ' +
      'character. Copy the key again.',
    'session.unreachable': 'The server does not answer. The page tries again every 2 s.',
    'role.viewer': 'viewer',
    'role.client': 'client',
    'role.operator': 'operator',
  },
  zh: {
    'session.title': '登录',
    'session.token': 'API 密钥或令牌',
    'session.in': '登录',
    'session.out': '退出登录',
    'session.why': '此服务器需要凭据。凭据只保存在当前标签页，关闭后即清除。',
    'session.at': '使用 {issuer} 登录',
    'session.or': '或使用 API 密钥或令牌登录：',
    'session.ended': '已退出登录，请重新登录。',
    'session.failed': '登录失败。{reason}',
    'session.wait': '正在登录…',
    'session.lost': '已退出登录。{reason}',
    'session.unconfirmed': '此标签页已退出登录，但服务器未确认。如果有人复制了您的会话令牌，' +
      '它可能仍然有效。',
    'session.wrong': '服务器不接受这些凭据。',
    'session.character': '第 {place} 个字符是 {code}，密钥或令牌中不会有这个字符。请重新复制。',
    'session.unreachable': '服务器无响应，每 2 秒重试一次。',
    'role.viewer': '只读',
    'role.client': '客户端',
    'role.operator': '操作员',
  },
});

const ROLES = ['viewer', 'client', 'operator'];
const RETRY_MS = 2_000;

let formVisible = false;
/** The error to show in the form, as [message key, values], or null. */
let errorMessage = null;
let unreachable = false;
/** Whether the issuer's authorization code is being exchanged, which may take several seconds. */
let exchangingCode = false;
/** The parameters for signing in at the issuer, or null if there is no issuer. */
let issuer = null;
/** Whether this page has had a user. The views keep what they have loaded for that user. */
let hasHadUser = false;
let onSignedIn = () => {};
let onSignedOut = () => {};

/**
 * Identifies the user. Calls signedIn after the sign-in, and signedOut when the server no longer
 * accepts the credentials. Another sign-in, or fewer rights, load the page again, so that no view
 * shows what it has loaded before.
 */
export function startSession(signedIn, signedOut) {
  onSignedIn = signedIn;
  onSignedOut = signedOut;
  errorMessage = wasSignOutUnconfirmed() ? ['session.unconfirmed'] : null;
  onRenewal(reloadCaller);
  onRefusedCredentials((renewalError) => {
    const token = credentials.get();
    if (renewalError) {
      errorMessage ??= ['session.lost', { reason: renewalError.message }];
    } else if (token !== null) {
      const key = token.startsWith('rs_') ? 'session.ended' : 'session.wrong';
      errorMessage ??= [key];
    }
    credentials.clear();
    showForm();
  });
  exchangingCode = isIssuerCallback();
  completeSignIn()
    .catch(showFailure)
    .then(() => {
      exchangingCode = false;
      loadCaller();
    });
}

/** Reloads the signed-in user, whose rights may have changed with a renewal. */
async function reloadCaller() {
  if (!state.caller) {
    return;
  }
  try {
    const caller = await callApi('GET', 'caller');
    if (state.caller && hasLostRights(state.caller, caller)) {
      location.reload();
    } else if (state.caller) {
      state.caller = caller;
    }
    redraw();
  } catch {
    // Keep the previous role.
  }
}

const grantOf = (caller) => caller?.applications ?? [];

function hasLostRights(before, now) {
  return (
    ROLES.indexOf(now.role) < ROLES.indexOf(before.role) ||
    grantOf(before).some((name) => !grantOf(now).includes(name))
  );
}

/** Shows the sign-in form, and treats the current user as signed out. */
function showForm() {
  if (!formVisible || state.caller !== null) {
    loadIssuer()
      .then((offered) => {
        issuer = offered;
        redraw();
      })
      .catch(showFailure);
  }
  if (state.caller !== null) {
    onSignedOut();
  }
  formVisible = true;
  state.caller = null;
  redraw();
}

function showFailure(error) {
  errorMessage = ['session.failed', { reason: error.message }];
  redraw();
}

/** Loads the user's principal and role. Retries while the server is unavailable. */
async function loadCaller() {
  try {
    const caller = await callApi('GET', 'caller');
    if (hasHadUser) {
      location.reload();
      return;
    }
    hasHadUser = true;
    state.caller = caller;
    formVisible = false;
    unreachable = false;
    errorMessage = null;
    redraw();
    onSignedIn();
  } catch (error) {
    if (error.status === 403) {
      errorMessage = ['session.wrong'];
      showForm();
    } else if (error.status !== 401) {
      unreachable = true;
      setTimeout(loadCaller, RETRY_MS);
    }
    redraw();
  }
}

/**
 * Returns whether the user has at least the given role. Views hide the buttons that the user may
 * not use.
 */
export function hasRole(role) {
  return state.caller !== null && ROLES.indexOf(state.caller.role) >= ROLES.indexOf(role);
}

/**
 * Returns whether the user may change the values of an application, and see its secrets. The
 * server's ApplicationGrant has the same rule.
 * @param context the application's name, with or without a profile
 */
export function mayConfigure(context) {
  const [application] = context.split(',');
  const matches = (name) =>
    name.endsWith('*') && application !== 'application'
      ? application.startsWith(name.slice(0, -1))
      : name === application;
  return hasRole('operator') || grantOf(state.caller).some(matches);
}

export const mayConfigureAny = () => hasRole('operator') || grantOf(state.caller).length > 0;

/**
 * Returns an error message for the first character that is not printable ASCII, or null if there is
 * none. Browsers silently refuse to send such a character.
 */
function validateToken(token) {
  const characters = [...token];
  const index = characters.findIndex((character) => !/[!-~]/.test(character));
  if (index < 0) {
    return null;
  }
  const code = 'U+' + characters[index].codePointAt(0).toString(16).toUpperCase().padStart(4, '0');
  return ['session.character', { place: index + 1, code }];
}

function signIn(event) {
  event.preventDefault();
  const field = event.target.elements.token;
  const token = field.value.trim();
  field.value = '';
  errorMessage = validateToken(token);
  if (errorMessage) {
    redraw();
    return;
  }
  credentials.set(token);
  loadCaller();
}

/** Renders the page that is shown while nobody is signed in. */
export function renderSignInForm() {
  if (!formVisible) {
    const waitNote = html`<p class="note">${t('session.wait')}</p>`;
    const unreachableNote = html`<p class="note bad" role="alert">${t('session.unreachable')}</p>`;
    return html`<main class="sign-in">
      ${exchangingCode ? waitNote : nothing}${unreachable ? unreachableNote : nothing}
    </main>`;
  }
  return html`<main class="sign-in">
    <form class="card" @submit=${signIn}>
      ${renderInstallation()}
      <h1>${t('session.title')}</h1>
      <p>${t('session.why')}</p>
      ${renderIssuerButton()}
      <label>
        ${t('session.token')}
        <input
          name="token"
          type="password"
          required
          autocomplete="off"
          spellcheck="false"
          aria-invalid=${errorMessage ? 'true' : nothing}
          aria-describedby=${errorMessage ? 'wrong' : nothing}
        />
      </label>
      ${renderErrorMessage()}
      <div class="buttons"><button>${t('session.in')}</button></div>
    </form>
  </main>`;
}

function renderErrorMessage() {
  if (!errorMessage) {
    return nothing;
  }
  return html`<p class="note bad" role="alert" id="wrong">${t(...errorMessage)}</p>`;
}

function renderIssuerButton() {
  if (!issuer) {
    return nothing;
  }
  return html`<div class="buttons">
      <button type="button" @click=${() => redirectToIssuer(issuer)}>
        ${t('session.at', issuer)}
      </button>
    </div>
    <p>${t('session.or')}</p>`;
}

/** Renders the user's name and role with a sign-out button, if the server requires credentials. */
export function renderCurrentUser() {
  const { principal, role, credentials: needsCredentials } = state.caller;
  if (!needsCredentials) {
    return nothing;
  }
  return html`<span class="who">${principal} <small>${t('role.' + role)}</small></span>
    <button class="quiet" @click=${signOut}>${t('session.out')}</button>`;
}
