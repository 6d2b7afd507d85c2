// Draws services as links, and calls as arrows: from left to right, or downwards on a narrow
// screen.

import { html, nothing, render, repeat, svg } from '../lib.js';
import { t } from '../i18n.js';
import { layout } from './layout.js';

const MARGIN = 4;
const ARROWHEAD_LENGTH = 8;
/** A box grows with its name, up to this number of characters. */
const MAX_NAME_LENGTH = 64;
/** The borders of a box, and the space above and below its text. */
const INSET = 12;
/**
 * SVG paths of the signs that mark an arrow with a problem, in addition to its dashes and colour.
 */
const SIGNS = {
  EJECTED: 'M0 -4.5V.5M0 4V4.2',
  FAILING: 'M-3 -3L3 3M3 -3L-3 3',
  NO_INSTANCE: 'M-4 0H4',
};

export const isNarrow = () => innerWidth <= 640;

/** Returns the inner width of a card, as defined by console.css. */
function availableWidth() {
  const padding = isNarrow() ? 58 : 74;
  return Math.min(1216, document.documentElement.clientWidth) - padding - 2 * MARGIN;
}

/**
 * Lays out nodes {id, name, note, tone, href, centre} and edges {from, to, state, title} for this
 * screen. In the result, fits says whether the drawing is readable there.
 */
export function planGraph({ nodes, edges }) {
  return isNarrow() ? planDownwards(nodes, edges) : planSideways(nodes, edges);
}

function planDownwards(nodes, edges) {
  const width =
    [180, 136].find((size) => layout(nodes, edges, size).breadth <= availableWidth()) ?? 88;
  const placed = layout(nodes, edges, width);
  return {
    ...placed,
    down: true,
    box: Math.max(72, neededHeight(nodes, width)),
    gap: 60,
    fits: placed.breadth <= availableWidth(),
  };
}

function planSideways(nodes, edges) {
  const { depth } = layout(nodes, edges, 60);
  const box = Math.min(230, availableWidth() / (1.55 * depth - 0.55));
  const gap = Math.min(200, (availableWidth() - depth * box) / Math.max(1, depth - 1));
  const placed = layout(nodes, edges, Math.max(60, neededHeight(nodes, box)));
  return { ...placed, down: false, box, gap, fits: box >= 125 && placed.breadth <= 600 };
}

/**
 * Measures the height at which boxes of this width show all their text. The line breaks depend on
 * the browser's font.
 */
function neededHeight(nodes, width) {
  const sample = document.createElement('div');
  sample.className = isNarrow() ? 'graph sample down' : 'graph sample';
  render(
    nodes.map(
      (node) => html`<div class="service" style="width: ${width}px">${renderLabel(node)}</div>`,
    ),
    sample,
  );
  document.body.append(sample);
  const height = Math.max(...[...sample.children].map((child) => child.clientHeight));
  sample.remove();
  return height + INSET;
}

/** Converts a position or size along and across the arrows to [x, y]. */
const toXY = ({ down }, along, across) => (down ? [across, along] : [along, across]);

function toPoint(plan, along, across) {
  return toXY(plan, MARGIN + along, MARGIN + plan.breadth / 2 + across);
}

function renderSign(state, at) {
  if (!SIGNS[state]) {
    return nothing;
  }
  return svg`<g class="sign" transform="translate(${String(at)})"
    ><circle r="9.5"></circle><path d=${SIGNS[state]}></path
  ></g>`;
}

function renderArrow(plan, { edge, back, steps }) {
  const at = (along, across) => toPoint(plan, along, across);
  const layerLength = plan.box + plan.gap;
  const forwardCurves = steps.map((step) => [
    [step.layer * layerLength + plan.box, step.start],
    [(step.layer + 1) * layerLength, step.end],
  ]);
  const curves = back ? forwardCurves.map((ends) => ends.toReversed()).reverse() : forwardCurves;
  const head = back ? -ARROWHEAD_LENGTH : ARROWHEAD_LENGTH;
  const toBezier = ([[fromAlong, fromAcross], [toAlong, toAcross]]) => {
    const middle = (fromAlong + toAlong) / 2;
    const controlPoints = `${at(middle, fromAcross)} ${at(middle - head, toAcross)}`;
    return `${at(fromAlong, fromAcross)}C${controlPoints} ${at(toAlong - head, toAcross)}`;
  };
  const line = curves.map(toBezier).join('L');
  const [[from, start], [tip, end]] = curves.at(-1);
  const arrowhead = `${at(tip, end)}L${at(tip - head, end - 4.5)} ${at(tip - head, end + 4.5)}`;
  const signPosition = at((from + tip - head) / 2, (start + end) / 2);
  return svg`<g class="call" data-state=${edge.state} role="img"
    ><title>${edge.title}</title><path class="line" d="M${line}"></path>
    <path d="M${arrowhead}Z"></path>${renderSign(edge.state, signPosition)}</g
  >`;
}

/** Shortens a name by removing its middle, because long names often differ only at their ends. */
function abbreviate(name, maxLength) {
  const letters = [...name];
  const half = Math.floor((maxLength - 1) / 2);
  if (letters.length <= maxLength) {
    return name;
  }
  return [...letters.slice(0, half), '…', ...letters.slice(-half)].join('');
}

function renderLabel(node) {
  return html`<strong>${abbreviate(node.name, MAX_NAME_LENGTH)}</strong>
    <small>${node.note}</small>`;
}

function renderBox(plan, { node, layer, across, size }) {
  const [left, top] = toPoint(plan, layer * (plan.box + plan.gap), across - size / 2);
  const [width, height] = toXY(plan, plan.box, size);
  return html`<a
    class="service ${node.tone ?? ''}"
    href=${node.href ?? nothing}
    title=${node.name}
    aria-current=${node.centre ? 'true' : nothing}
    style="left: ${left}px; top: ${top}px; width: ${width}px; height: ${height}px"
    >${renderLabel(node)}</a
  >`;
}

function renderLegend() {
  return html`<p class="legend soft">${['WELL', ...Object.keys(SIGNS)].map(renderLegendItem)}</p>`;
}

function renderLegendItem(state) {
  return html`<span>
    <svg class="call" data-state=${state} width="46" height="20" aria-hidden="true">
      <path class="line" d="M0 10H46"></path>
      ${renderSign(state, [23, 10])}
    </svg>
    ${t('calls.' + state)}</span
  >`;
}

/**
 * Renders the result of planGraph(). A click focuses the graph itself, because the clicked link may
 * disappear from it.
 */
export function renderGraph(plan) {
  const [width, height] = toXY(
    plan,
    plan.depth * (plan.box + plan.gap) - plan.gap + 2 * MARGIN,
    plan.breadth + 2 * MARGIN,
  );
  const zIndex = ({ edge }) => (edge.state in SIGNS ? 1 : 0);
  const troubledOnTop = plan.routes.toSorted((a, b) => zIndex(a) - zIndex(b));
  return html`<div class="scroll">
      <div
        class="graph ${plan.down ? 'down' : ''}"
        style="width: ${width}px"
        tabindex="-1"
        @click=${(event) => event.currentTarget.focus({ preventScroll: true })}
      >
        <svg width=${width} height=${height}>
          ${troubledOnTop.map((item) => renderArrow(plan, item))}
        </svg>
        ${repeat(
          plan.boxes,
          ({ node }) => node.id,
          (item) => renderBox(plan, item),
        )}
      </div>
    </div>
    ${renderLegend()}`;
}
