// The button beside a refused value, which undoes the step that wrote the value.

import { html, nothing } from '../lib.js';
import { t } from '../i18n.js';
import { openDialog, renderError } from '../dialog.js';
import { mayConfigure } from '../session.js';
import { askReversal, explainRefusal, loadPreview } from './reversal.js';
import { worstState } from './usage.js';

async function askUndo(application, version, onChanged) {
  try {
    askReversal('undo', version, await loadPreview('undo', application, version), onChanged);
  } catch (error) {
    const refusal = explainRefusal(error);
    openDialog({
      title: t('config.undo.title', { application, version }),
      content: renderError(refusal ? new Error(refusal) : error),
      confirm: t('config.undo.confirm'),
      canConfirm: () => false,
    });
  }
}

/**
 * Renders the button if an instance refuses the value. A value that another program has written has
 * no author, and no step.
 * @param name the application, with or without a profile
 */
export function renderUndoButton(name, { key, version, by, usage }, onChanged) {
  if (worstState(usage) !== 'REFUSED' || by === null || !mayConfigure(name)) {
    return nothing;
  }
  const [application] = name.split(',');
  const label = t('config.undo');
  const onClick = () => askUndo(application, version, onChanged);
  return html`<button class="quiet small" aria-label="${label}: ${key}" @click=${onClick}>${label}</button>`;
}
