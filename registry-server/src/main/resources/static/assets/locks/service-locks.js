// The tab Locks of a service's page: the locks that an owner with the service's name holds or waits
// for.

import { html, nothing } from '../lib.js';
import { addMessages, t } from '../i18n.js';
import { renderError } from '../dialog.js';
import { link } from '../router.js';
import { liveData } from '../model.js';
import { renderDeadlock } from './deadlock.js';
import { renderLocks, renderUnavailable } from './locks.js';
import {
  foundCount,
  foundLocks,
  isAnswered,
  matchedOwner,
  searchError,
  searchOwners,
} from './owners.js';
import './messages.js';

addMessages({
  en: {
    'locks.service.about': 'The locks whose holder or waiter has a name that begins with {name}.',
    'locks.service.none': '{name} holds no lock, and waits for none.',
    'locks.service.part': 'The search was cut short, so some locks may be missing.',
    'locks.service.search': 'Search all locks',
  },
  zh: {
    'locks.service.about': '持有者或等待者的名称以 {name} 开头的锁。',
    'locks.service.none': '{name} 没有持有或等待任何锁。',
    'locks.service.part': '搜索结果已截断，可能缺少部分锁。',
    'locks.service.search': '搜索全部锁',
  },
});

/** Each search reads all locks, and runs on every tab of the page. */
const POLL_INTERVAL_MS = 5_000;

/** The service whose page is open. */
let openService = null;

function search() {
  searchOwners(liveData.locks?.available ? openService : '', POLL_INTERVAL_MS);
}

export function enter(service) {
  openService = service;
  search();
}

export function leave() {
  if (openService !== null) {
    openService = null;
    searchOwners('');
  }
}

export function onEvent(event) {
  if (event === 'locks' && openService !== null) {
    search();
  }
}

function beginsWithWord(owner, name) {
  const begins = owner.toLowerCase().startsWith(name.toLowerCase());
  return begins && !/^[\p{L}\p{N}]/u.test(owner.slice(name.length));
}

/** Returns a test for the owners of the service. orders-api@host is no owner of orders. */
function ownerTest() {
  const longerNames = [...liveData.services.keys()].filter(
    (other) =>
      other.length > openService.length && !other.includes('@') && beginsWithWord(other, openService),
  );
  return (owner) =>
    typeof owner === 'string' &&
    beginsWithWord(owner, openService) &&
    !longerNames.some((other) => beginsWithWord(owner, other));
}

function ownLocks() {
  const isOwn = ownerTest();
  return [...foundLocks().values()].filter(
    ({ name, holder, task }) => !task && (isOwn(holder) || isOwn(matchedOwner(name)?.owner)),
  );
}

function ownDeadlocks() {
  const isOwn = ownerTest();
  return liveData.deadlocks.filter(({ owners }) => owners.some(isOwn));
}

/** Returns the label of the tab: {count, tone}. */
export function summarize() {
  if (openService === null || !isAnswered()) {
    return {};
  }
  const own = new Set(ownLocks().map(({ name }) => name));
  if (ownDeadlocks().length > 0) {
    return { count: own.size, tone: 'bad' };
  }
  const hasLongWait = liveData.findings.some(
    (finding) => finding.kind === 'wait' && finding.arguments.locks.some((name) => own.has(name)),
  );
  return { count: own.size, tone: hasLongWait ? 'warn' : '' };
}

export function render() {
  if (liveData.locks?.available === false) {
    return renderUnavailable(liveData.locks);
  }
  if (searchError()) {
    return renderError(searchError());
  }
  if (openService === null || !isAnswered()) {
    return html`<p class="empty reading">${t('locks.loading')}</p>`;
  }
  const name = openService;
  const own = ownLocks();
  const listed = [...foundLocks().values()].filter(({ task }) => !task).length;
  const none = html`<p class="empty">${t('locks.service.none', { name })}</p>`;
  return html`${ownDeadlocks().map(renderDeadlock)}
    <section class="card" aria-label=${t('view.locks')}>
      <p class="soft">
        ${t('locks.service.about', { name })}
        ${foundCount() > listed ? t('locks.service.part') : nothing}
        <a href=${link('locks', [], { q: name })}>${t('locks.service.search')}</a>
      </p>
      ${own.length > 0 ? renderLocks(own) : none}
    </section>`;
}
