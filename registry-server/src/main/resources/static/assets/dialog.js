// The confirmation dialog that precedes every change. It describes the change, and shows the error
// if the server rejects it. A request carries what its dialog has shown, and the server answers 412
// if that has changed. So a dialog shows a copy of the state, and never follows the stream.

import { html, nothing } from './lib.js';
import { ApiError } from './api.js';
import { rememberFocus } from './focus.js';
import { addMessages, t } from './i18n.js';
import { diffLines } from './shared/diff.js';
import { renderInstallation } from './shared/installation.js';
import { redraw } from './store.js';

addMessages({
  en: {
    'dialog.cancel': 'Cancel',
    'dialog.reason': 'Reason (optional)',
    'dialog.needed': 'Reason (required), for the audit trail',
    'dialog.refused': 'The server refused the request',
    'dialog.failed': 'The server did not answer. The change may have been made. Check that ' +
      'before you try again.',
    'dialog.changed': 'Nothing was done, because the state has changed. Check it, and decide again.',
  },
  zh: {
    'dialog.cancel': '取消',
    'dialog.reason': '原因（选填）',
    'dialog.needed': '原因（必填，写入审计日志）',
    'dialog.refused': '服务器拒绝了请求',
    'dialog.failed': '服务器无响应，更改可能已经生效：重试前请先确认。',
    'dialog.changed': '状态已变化，未执行任何操作。请核对后重新决定。',
  },
});

/** How long a dialog waits for the server. */
const DEFAULT_TIMEOUT_MS = 30_000;

const LINE_ENDING = /\r\n?|\n/g;

let currentQuestion = null;

/**
 * Asks the operator to confirm an action, and then runs it. If the action fails, the dialog stays
 * open and shows the error. A dialog whose action is still running is not replaced. The title, the
 * text, the content and the label may be functions.
 * @param question.title the action, phrased as a short question
 * @param question.text the exact effect of the action
 * @param question.content a template with form fields
 * @param question.confirm the label of the confirmation button
 * @param question.danger whether the action is destructive
 * @param question.action receives the values of the named fields, and returns a promise
 * @param question.reload reads the state again after a 412, so that the dialog asks about the new one
 * @param question.canConfirm a function that returns false while there is nothing to confirm
 * @param question.onlyReads whether the action changes nothing. Other dialogs name the installation
 * @param question.wait the timeout in milliseconds, if the default is too short
 */
export function openDialog(question) {
  if (!currentQuestion?.busy) {
    const refocus = rememberFocus();
    currentQuestion = { ...question, busy: false, error: null, refocus, page: location.hash };
  }
  show();
}

function show() {
  redraw();
  requestAnimationFrame(() =>
    requestAnimationFrame(() => {
      const dialog = document.querySelector('dialog.ask');
      if (dialog && !dialog.open) {
        dialog.showModal();
      }
    }),
  );
}

/**
 * Closes the dialog, unless its action is still running: the user must see whether the change was
 * made.
 */
export function closeDialog() {
  if (currentQuestion?.busy) {
    return;
  }
  document.querySelector('dialog.ask')?.close();
  const refocus = currentQuestion?.refocus;
  currentQuestion = null;
  redraw();
  refocus?.();
}

addEventListener('hashchange', () => {
  if (currentQuestion && currentQuestion.page !== location.hash) {
    closeDialog();
  }
});

function rejectAfter(wait = DEFAULT_TIMEOUT_MS) {
  return new Promise((_, reject) =>
    setTimeout(() => reject(new ApiError(0)), wait),
  );
}

async function submit(event) {
  event.preventDefault();
  const question = currentQuestion;
  if (!question || question.busy) {
    return;
  }
  question.busy = true;
  question.error = null;
  question.outcome = null;
  redraw();
  try {
    const fields = Object.fromEntries(new FormData(event.target));
    await Promise.race([question.action(fields), rejectAfter(question.wait)]);
  } catch (error) {
    await recordFailure(question, error);
  }
  question.busy = false;
  if (question.error) {
    // Reopen the dialog: browsers always close it if Escape is pressed twice.
    show();
  } else {
    closeDialog();
  }
}

/** Records why the action has failed, and reads the state again if it has changed. */
async function recordFailure(question, error) {
  question.error = error;
  if (error.status === 0 && !question.onlyReads) {
    question.outcome = 'unknown';
  } else if (error.status === 412 && question.reload) {
    try {
      await Promise.race([question.reload(error), rejectAfter(question.wait)]);
      question.outcome = 'changed';
    } catch (reloadError) {
      question.error = reloadError;
    }
  }
}

/**
 * Renders the input for the reason that is recorded with a change. Destructive changes require a
 * reason that is not blank.
 */
export function renderReasonField(required = false) {
  const label = t(required ? 'dialog.needed' : 'dialog.reason');
  return html`<label>
    ${label}
    <input
      name="reason"
      ?required=${required}
      pattern=${required ? '.*\\S.*' : nothing}
      title=${required ? label : nothing}
      maxlength="200"
      autocomplete="off"
    />
  </label>`;
}

/**
 * Renders an error from the server, or from a check that the console made before sending a request.
 */
export function renderError(error, text = error.message) {
  return html`<div class="note bad" role="alert">
    ${renderErrorTitle(error)}
    <p>${text}</p>
  </div>`;
}

function renderFailure({ error, outcome }) {
  if (outcome === 'changed') {
    return html`<div class="note warn" role="alert">
      <strong>${t('dialog.changed')}</strong>
      <p>${error.message}</p>
    </div>`;
  }
  return renderError(error, outcome === 'unknown' ? t('dialog.failed') : error.message);
}

function renderErrorTitle(error) {
  if (error.status === undefined) {
    return nothing;
  }
  return html`<strong>${error.title ?? t('dialog.refused')}</strong>`;
}

export function renderDialog() {
  if (!currentQuestion) {
    return nothing;
  }
  const { danger, busy, error, onlyReads } = currentQuestion;
  const [title, text, fields, confirm] = ['title', 'text', 'content', 'confirm']
    .map((name) => currentQuestion[name])
    .map((part) => (typeof part === 'function' ? part() : part));
  const disabled = busy || currentQuestion.canConfirm?.() === false;
  return html`<dialog class="ask" aria-labelledby="ask-title" @cancel=${onCancel}>
    <form @submit=${submit}>
      ${onlyReads ? nothing : renderInstallation()}
      <h2 id="ask-title">${title}</h2>
      ${text ? html`<p>${text}</p>` : nothing} ${fields}
      ${error ? renderFailure(currentQuestion) : nothing}
      <div class="buttons">
        <button type="button" class="quiet" ?disabled=${busy} @click=${closeDialog}>
          ${t('dialog.cancel')}
        </button>
        <button class=${danger ? 'danger' : ''} ?disabled=${disabled}>${confirm}</button>
      </div>
    </form>
  </dialog>`;
}

function onCancel(event) {
  event.preventDefault();
  closeDialog();
}

/**
 * Gives an edited text the line endings of its original, because a text area converts them to LF.
 * An unchanged line keeps its ending. Another line ends like the one that it replaces or follows.
 */
export function restoreLineEndings(text, original) {
  if (!original?.includes('\r')) {
    return text;
  }
  const endings = original.match(LINE_ENDING);
  const parts = [];
  let oldIndex = -1;
  for (const line of diffLines(original.replace(LINE_ENDING, '\n'), text)) {
    if (line.sign !== '+') {
      oldIndex++;
    }
    if (line.sign !== '-') {
      parts.push(line.text, endings[Math.max(oldIndex, 0)] ?? endings.at(-1));
    }
  }
  return parts.slice(0, -1).join('');
}
