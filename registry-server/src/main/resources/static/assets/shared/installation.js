// The name of the installation, wherever a user must not mistake one for another.

import { html, nothing } from '../lib.js';
import { installationName } from '../api.js';
import { addMessages, t } from '../i18n.js';

addMessages({
  en: { 'installation.name': 'The name of this installation' },
  zh: { 'installation.name': '此部署的名称' },
});

/** Renders the name of the installation, if it has one. */
export function renderInstallation() {
  const name = installationName();
  if (!name) {
    return nothing;
  }
  return html`<strong class="installation" title=${t('installation.name')}>${name}</strong>`;
}
