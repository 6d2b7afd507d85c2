// The button that shows secrets. The server decides what is secret, and masks it.

import { html, nothing } from '../lib.js';
import { addMessages, t } from '../i18n.js';
import { secrets } from '../api.js';
import { hasRole, mayConfigure } from '../session.js';
import { redraw } from '../store.js';

addMessages({
  en: {
    'secrets.show': 'Show secrets',
    'secrets.hide': 'Hide secrets',
    'secrets.hiddenValues': '****** hides each value that could be a secret. To see it, you need ' +
      'the operator role or credentials for this application.',
    'secrets.hiddenData': '****** hides data that could be a secret. Only an operator can see it here.',
    'secrets.kept': '****** stands for a secret. If you leave the value as it is, the secret stays.',
    'secrets.first': 'To edit this data, show its secrets first.',
  },
  zh: {
    'secrets.show': '显示机密',
    'secrets.hide': '隐藏机密',
    'secrets.hiddenValues': '可能是机密的值均显示为 ******。查看这些值需要 operator 角色或该应用的凭据。',
    'secrets.hiddenData': '可能是机密的数据显示为 ******。只有 operator 可以在此查看。',
    'secrets.kept': '****** 代表机密。不改动该值，机密就保持不变。',
    'secrets.first': '要编辑此数据，请先显示其中的机密。',
  },
});

/** Returns whether the server has masked one of the objects. */
export const hasMasks = (objects) => objects.some((object) => object?.masked);

/**
 * Renders the button that shows or hides secrets, if there is something to show or to hide.
 * A user who may not see the secrets gets an explanation instead.
 * @param objects the server's objects that the page displays
 * @param reload loads them again
 * @param application the application that they belong to. Without one, only an operator gets the button
 */
export function renderSecretsButton(objects, reload, application) {
  const areShown = secrets.areShown();
  const maySee = application ? mayConfigure(application) : hasRole('operator');
  if (!maySee && hasMasks(objects)) {
    return html`<p class="soft">${t(application ? 'secrets.hiddenValues' : 'secrets.hiddenData')}</p>`;
  }
  if (!maySee || !(areShown || hasMasks(objects))) {
    return nothing;
  }
  const onClick = () => {
    secrets.setShown(!areShown);
    reload();
    redraw();
  };
  return html`<button class="quiet" @click=${onClick}>
    ${t(areShown ? 'secrets.hide' : 'secrets.show')}
  </button>`;
}
