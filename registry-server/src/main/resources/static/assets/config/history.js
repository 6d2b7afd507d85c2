// The steps of an application, the history of a property, and the comparison of two versions.

import { html, nothing, repeat } from '../lib.js';
import { t, formatTime } from '../i18n.js';
import { apiPath, secrets } from '../api.js';
import { redraw, state } from '../store.js';
import { mayConfigure } from '../session.js';
import { link, navigateTo } from '../router.js';
import { renderDiff } from '../shared/diff.js';
import { hasMasks, renderSecretsButton } from '../shared/secrets.js';
import { breakable } from './breakable.js';
import { askRollBack, byKey, renderStepKey, writerName } from './changes.js';
import { markFinalBreak, showLineBreaks } from './line-breaks.js';
import { readInTime } from './read.js';
import {
  askReversal,
  describeReversal,
  explainRefusal,
  givenReason,
  kindOf,
  loadPreview,
  renderOutcome,
  renderStepDiff,
} from './reversal.js';

const STEPS_PER_PAGE = 25;
/** The most steps that the server lists. */
const MAX_STEPS = 1_000;
/** A step with more properties shows them only on request. */
const MAX_UNFOLDED_KEYS = 4;

/**
 * The number of steps to load, the versions of the open steps, and the user's last action on a step:
 * {action, version, route, busy, problem, offer, diff, outcome}. They last until the user selects
 * another application.
 */
let stepsState = null;

/** Renders the author of a value and the reason for the change. */
export const renderWriter = (entry) => html`${writerName(entry)}${renderReason(entry)}`;

function renderReason(entry) {
  if (entry.by === null) {
    return nothing;
  }
  const reason = html` <small>· ${givenReason(entry) ?? t('author.noreason')}</small>`;
  if (!entry.reversal) {
    return reason;
  }
  return html`${reason} <span class="pill reversal">${describeReversal(entry.reversal)}</span>`;
}

function renderValue(entry) {
  if (entry.value === null) {
    return html`<span class="pill">${t('config.gone')}</span>`;
  }
  return html`<code>${showLineBreaks(entry.value)}</code>`;
}

function renderVersionSelect(name, chosen, versions, onSelect) {
  const renderOption = (entry) =>
    html`<option value=${entry.version} ?selected=${entry.version === chosen?.version}>
      ${formatTime(entry.at)} · ${writerName(entry)}
    </option>`;
  return html`<label>
    ${t('config.' + name)}
    <select @change=${(event) => onSelect(event.target.value)}>
      ${versions.map(renderOption)}
    </select>
  </label>`;
}

function renderComparison(application, key, versions, query) {
  const to = versions.find((entry) => entry.version === query.to) ?? versions[0];
  const from =
    versions.find((entry) => entry.version === query.from) ?? versions[versions.indexOf(to) + 1];
  const show = (selection) =>
    navigateTo('config', [application, key], {
      ...(from && { from: from.version }),
      to: to.version,
      ...selection,
    });
  return html`<section class="card">
    <h2>${t('config.compare')}</h2>
    ${renderDifference(versions, to, from, show)}
  </section>`;
}

function renderDifference(versions, to, from, show) {
  if (!from) {
    return html`<p class="soft">${t('config.nothing')}</p>`;
  }
  const fromSelect = renderVersionSelect('from', from, versions, (version) =>
    show({ from: version }),
  );
  const toSelect = renderVersionSelect('to', to, versions, (version) => show({ to: version }));
  const [before, after] = [from, to].map(({ value }) => markFinalBreak(value) ?? '');
  return html`<div class="compare">${fromSelect}${toSelect}</div>
    ${renderDiff(before, after, from !== to && hasMasks([from, to]))}`;
}

/** Renders the versions of one property of an application's configuration. */
export function renderHistory(config, { application, key, versions }, query, onChanged) {
  return html`<section class="card" id="versions">
      <div class="title">
        <h2><code>${key}</code></h2>
        ${renderSecretsButton(versions, onChanged, application)}
      </div>
      <div class="scroll" tabindex="0" role="region" aria-label=${t('config.history')}>
        <table class="properties stack">
          <thead>
            <tr>
              <th scope="col">${t('config.at')}</th>
              <th scope="col">${t('config.by')}</th>
              <th scope="col">${t('config.value')}</th>
              <th scope="col">${t('config.version')}</th>
              <th scope="col"><span class="unseen">${t('config.actions')}</span></th>
            </tr>
          </thead>
          <tbody>
            ${versions.map((entry) => renderVersionRow(config, key, onChanged, entry))}
          </tbody>
        </table>
      </div>
    </section>
    ${renderComparison(application, key, versions, query)}`;
}

function renderVersionRow(config, key, onChanged, entry) {
  return html`<tr>
    <td data-label=${t('config.at')}>${formatTime(entry.at)}</td>
    <td data-label=${t('config.by')}>${renderWriter(entry)}</td>
    <td data-label=${t('config.value')}>${renderValue(entry)}</td>
    <td data-label=${t('config.version')}>
      <code>${entry.version}</code
      >${entry.current ? html` <span class="pill good">${t('config.current')}</span>` : nothing}
    </td>
    <td class="acts">${renderRollBackButton(config, key, onChanged, entry)}</td>
  </tr>`;
}

function renderRollBackButton(config, key, onChanged, entry) {
  const canRollBack = mayConfigure(config.application) && !entry.current && entry.value !== null;
  if (!canRollBack) {
    return nothing;
  }
  return html`<button
    class="quiet small"
    @click=${() => askRollBack(config, key, entry, onChanged)}
  >
    ${t('config.back')}
  </button>`;
}

/**
 * Loads the latest steps of an application. The page of a profile lists the steps of all profiles,
 * because a rollback reverses them all.
 */
export function loadSteps(name) {
  const [application] = name.split(',');
  if (stepsState?.application !== application) {
    stepsState = { application, limit: STEPS_PER_PAGE, open: new Set(), attempt: null };
  }
  return readInTime(apiPath`config/${application}/history/steps?limit=${stepsState.limit}`);
}

function currentAttempt() {
  const { attempt } = stepsState;
  const isHidden = attempt?.hasSecrets && !secrets.areShown();
  return attempt?.route === state.route && !isHidden ? attempt : null;
}

/** Runs an action on a step. Its failure is shown below the step. */
async function attemptAction(action, version, run) {
  const attempt = { action, version, route: state.route, busy: true, problem: null, diff: null };
  stepsState.attempt = attempt;
  redraw();
  try {
    await run(attempt);
  } catch (error) {
    attempt.problem = () => describeFailure(error);
    const { cause, oldestBefore } = error.problem ?? {};
    attempt.offer = cause === 'WRITTEN_AGAIN' ? version : oldestBefore;
  }
  attempt.busy = false;
  showResult();
}

function showResult() {
  redraw();
  requestAnimationFrame(() =>
    document.getElementById('step-result')?.scrollIntoView({ block: 'nearest' }),
  );
}

/** Loads the preview of an undo or a rollback, and opens the dialog. */
function previewReversal(action, application, version, onChanged) {
  attemptAction(action, version, async (attempt) => {
    const preview = await loadPreview(action, application, version);
    if (preview.changes.length === 0) {
      attempt.problem = () => t(`config.${kindOf(action)}.empty`);
    } else if (attempt === currentAttempt()) {
      askReversal(action, version, preview, (outcome) => {
        attempt.outcome = outcome;
        onChanged();
        showResult();
      });
    }
  });
}

function toggleDiff(application, version) {
  if (currentAttempt()?.version === version && currentAttempt().diff) {
    stepsState.attempt = null;
    redraw();
    return;
  }
  loadDiff(application, version);
}

function loadDiff(application, version) {
  attemptAction('diff', version, async (attempt) => {
    attempt.hasSecrets = secrets.areShown();
    attempt.diff = await readInTime(apiPath`config/${application}/history/steps/${version}`);
  });
}

function describeFailure(error) {
  if (error.status === 0) {
    return t('config.undo.unanswered');
  }
  return explainRefusal(error) ?? html`<span lang="en">${breakable(error.message)}</span>`;
}

function renderChangedKey(application, change) {
  const name = change.profile ? application + ',' + change.profile : application;
  return html`<li>
    <a href=${link('config', [name, change.key])}>${renderStepKey(change)}</a>
    ${change.deleted ? html`<span class="pill warn">${t('config.gone')}</span>` : nothing}
  </li>`;
}

function renderChangedKeys(application, { version, changes }) {
  const renderKeys = () =>
    changes.toSorted(byKey).map((change) => renderChangedKey(application, change));
  if (changes.length <= MAX_UNFOLDED_KEYS) {
    return html`<ul>
      ${renderKeys()}
    </ul>`;
  }
  const { open } = stepsState;
  const onToggle = ({ target }) => {
    if (target.open) {
      open.add(version);
    } else {
      open.delete(version);
    }
    redraw();
  };
  const deleted = changes.filter((change) => change.deleted).length;
  const badge = html`<span class="pill warn">${t('config.step.deleted', { deleted })}</span>`;
  return html`<details ?open=${open.has(version)} @toggle=${onToggle}>
    <summary>
      ${t('config.count', { count: changes.length })} ${deleted > 0 ? badge : nothing}
    </summary>
    <ul class="many">
      ${open.has(version) ? renderKeys() : nothing}
    </ul>
  </details>`;
}

function renderStep(application, step, onChanged) {
  const { version } = step;
  const attempt = currentAttempt()?.version === version ? currentAttempt() : null;
  const renderButton = (action, onClick, expanded = nothing) =>
    html`<button
      class="quiet small"
      aria-label=${t(`config.${action}.label`, { version })}
      aria-expanded=${expanded}
      @click=${onClick}
    >
      ${t('config.' + action)}${attempt?.busy && attempt.action === action ? ' …' : nothing}
    </button>`;
  const reversalButtons = ['rollback', 'undo'].map((action) =>
    renderButton(action, () => previewReversal(action, application, version, onChanged)),
  );
  const hasResult = Boolean(attempt?.problem ?? attempt?.diff);
  return html`<tr class=${hasResult ? 'open' : nothing}>
      <td class="short" data-label=${t('config.version')}><code>${version}</code></td>
      <td class="short" data-label=${t('config.at')}>${formatTime(step.at)}</td>
      <td data-label=${t('config.by')}>${renderWriter(step)}</td>
      <td class="changed" data-label=${t('config.properties')}>
        ${renderChangedKeys(application, step)}
      </td>
      <td class="acts">
        <div>
          ${renderButton('diff', () => toggleDiff(application, version), Boolean(attempt?.diff))}
          ${mayConfigure(application) ? reversalButtons : nothing}
        </div>
      </td>
    </tr>
    ${hasResult ? renderResult(application, attempt, onChanged) : nothing}`;
}

function renderBeforeButton(application, version, onChanged) {
  if (!mayConfigure(application)) {
    return nothing;
  }
  return html`<button
    class="quiet small"
    @click=${() => previewReversal('before', application, version, onChanged)}
  >
    ${t('config.before', { version })}
  </button>`;
}

function renderResult(application, { action, version, problem, offer, diff }, onChanged) {
  const renderProblem = () =>
    html`<p class="note bad" role="alert">
      <strong>${t(`config.${kindOf(action)}.refused`)}</strong> ${problem()}
      ${offer ? renderBeforeButton(application, offer, onChanged) : nothing}
    </p>`;
  const reload = () => {
    loadDiff(application, version);
    onChanged();
  };
  const renderChanges = () =>
    html`${renderStepDiff(diff)}${renderSecretsButton(diff.changes, reload, application)}`;
  return html`<tr>
    <td colspan="5" id="step-result">${diff ? renderChanges() : renderProblem()}</td>
  </tr>`;
}

/** Renders the result of an undo or a rollback, or the failure of one whose step is not listed. */
function renderNotice(steps) {
  const { action, version, outcome, problem } = currentAttempt() ?? {};
  if (outcome) {
    return html`<p class="note good" id="step-result" role="status">
      ${renderOutcome(action, outcome)}
    </p>`;
  }
  const isListed = steps.some((step) => step.version === version);
  return problem && !isListed
    ? html`<p class="note bad" id="step-result" role="alert">${problem()}</p>`
    : nothing;
}

function renderOlderSteps(application, steps, total, onChanged) {
  const shown = steps.length;
  if (shown >= total) {
    return html`<div class="buttons older">
      ${renderBeforeButton(application, steps.at(-1).version, onChanged)}
    </div>`;
  }
  const showOlder = () => {
    stepsState.limit = Math.min(MAX_STEPS, 4 * stepsState.limit);
    onChanged();
  };
  const button = html`<button class="quiet" @click=${showOlder}>
    ${t('config.steps.older')}
  </button>`;
  return html`<div class="buttons older">
    <span class="soft">${t('config.steps.shown', { shown, total })}</span>
    ${shown < MAX_STEPS ? button : nothing}
  </div>`;
}

/** Renders the answer of loadSteps(). Calls onChanged when the steps must be loaded again. */
export function renderSteps(name, { application, total, steps }, onChanged) {
  if (steps.length === 0) {
    return html`<p class="empty">${t('config.steps.none', { application: name })}</p>`;
  }
  return html`<p class="soft">
      ${t('config.steps.about')} ${t('config.steps.scope', { application })}
    </p>
    ${renderNotice(steps)}
    <table class="steps stack" aria-label=${t('config.steps')}>
      <thead>
        <tr>
          <th scope="col">${t('config.version')}</th>
          <th scope="col">${t('config.at')}</th>
          <th scope="col">${t('config.by')}</th>
          <th scope="col">${t('config.properties')}</th>
          <th scope="col"><span class="unseen">${t('config.actions')}</span></th>
        </tr>
      </thead>
      <tbody>
        ${repeat(
          steps,
          ({ version }) => version,
          (step) => renderStep(application, step, onChanged),
        )}
      </tbody>
    </table>
    ${renderOlderSteps(application, steps, total, onChanged)}`;
}
