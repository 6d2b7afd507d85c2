// Draws services as links, and calls as arrows: from left to right, or downwards on a narrow screen.

import { html, nothing, render, repeat, svg } from '../lib.js';
import { t } from '../i18n.js';
import { layout } from './layout.js';

const MARGIN = 4;
const HEAD = 8;
/** A box grows with its name, up to this number of letters. */
const LONGEST_NAME = 64;
/** The borders of a box, and the space above and below its text. */
const INSET = 12;
/** A troubled arrow has dashes and a sign besides its colour. */
const SIGNS = { EJECTED: 'M0 -4.5V.5M0 4V4.2', FAILING: 'M-3 -3L3 3M3 -3L-3 3', NO_INSTANCE: 'M-4 0H4' };

export const isNarrow = () => innerWidth <= 640;

/** The width inside a card, as console.css leaves it. */
const room = () => Math.min(1216, document.documentElement.clientWidth) - (isNarrow() ? 58 : 74) - 2 * MARGIN;

/**
 * Lays out nodes {id, name, note, tone, href, centre} and edges {from, to, state, title} for this screen. In the result,
 * fits says whether the drawing is readable there.
 */
export function plan({ nodes, edges }) {
	return isNarrow() ? downwards(nodes, edges) : sideways(nodes, edges);
}

function downwards(nodes, edges) {
	const width = [180, 136].find((size) => layout(nodes, edges, size).breadth <= room()) ?? 88;
	const placed = layout(nodes, edges, width);
	return { ...placed, down: true, box: Math.max(72, neededHeight(nodes, width)), gap: 60, fits: placed.breadth <= room() };
}

function sideways(nodes, edges) {
	const { depth } = layout(nodes, edges, 60);
	const box = Math.min(230, room() / (1.55 * depth - .55));
	const gap = Math.min(200, (room() - depth * box) / Math.max(1, depth - 1));
	const placed = layout(nodes, edges, Math.max(60, neededHeight(nodes, box)));
	return { ...placed, down: false, box, gap, fits: box >= 125 && placed.breadth <= 600 };
}

/** Measures the height at which boxes of this width show all their text. The line breaks depend on the browser's font. */
function neededHeight(nodes, width) {
	const sample = document.createElement('div');
	sample.className = isNarrow() ? 'graph sample down' : 'graph sample';
	render(nodes.map((node) => html`<div class="service" style="width: ${width}px">${label(node)}</div>`), sample);
	document.body.append(sample);
	const height = Math.max(...[...sample.children].map((one) => one.clientHeight));
	sample.remove();
	return height + INSET;
}

/** A place or an extent as [x, y]. */
const turned = ({ down }, along, across) => down ? [across, along] : [along, across];
const point = (shape, along, across) => turned(shape, MARGIN + along, MARGIN + shape.breadth / 2 + across);

const sign = (state, at) => SIGNS[state] ? svg`<g class="sign" transform="translate(${String(at)})"><circle r="9.5"></circle><path d=${SIGNS[state]}></path></g>` : nothing;

function arrow(shape, { edge, back, steps }) {
	const at = (along, across) => point(shape, along, across);
	const forth = steps.map(({ layer, start, end }) => [[layer * (shape.box + shape.gap) + shape.box, start], [(layer + 1) * (shape.box + shape.gap), end]]);
	const curves = back ? forth.map((ends) => ends.toReversed()).reverse() : forth;
	const head = back ? -HEAD : HEAD;
	const line = curves.map(([[from, start], [to, end]]) => `${at(from, start)}C${at((from + to) / 2, start)} ${at((from + to) / 2 - head, end)} ${at(to - head, end)}`).join('L');
	const [[from, start], [tip, end]] = curves.at(-1);
	return svg`<g class="call" data-state=${edge.state} role="img"><title>${edge.title}</title><path class="line" d="M${line}"></path>
		<path d="M${`${at(tip, end)}L${at(tip - head, end - 4.5)} ${at(tip - head, end + 4.5)}`}Z"></path>${sign(edge.state, at((from + tip - head) / 2, (start + end) / 2))}</g>`;
}

/** Long names often differ only at their ends, so the middle goes. */
function shortened(name, most) {
	const letters = [...name];
	const half = Math.floor((most - 1) / 2);
	return (letters.length <= most) ? name : [...letters.slice(0, half), '…', ...letters.slice(-half)].join('');
}

const label = (node) => html`<strong>${shortened(node.name, LONGEST_NAME)}</strong> <small>${node.note}</small>`;

function box(shape, { node, layer, across, size }) {
	const [left, top] = point(shape, layer * (shape.box + shape.gap), across - size / 2);
	const [width, height] = turned(shape, shape.box, size);
	return html`<a class="service ${node.tone ?? ''}" href=${node.href ?? nothing} title=${node.name} aria-current=${node.centre ? 'true' : nothing}
		style="left: ${left}px; top: ${top}px; width: ${width}px; height: ${height}px">${label(node)}</a>`;
}

const legend = () => html`<p class="legend soft">${['WELL', ...Object.keys(SIGNS)].map((state) => html`<span>
	<svg class="call" data-state=${state} width="46" height="20" aria-hidden="true"><path class="line" d="M0 10H46"></path>${sign(state, [23, 10])}</svg> ${t('calls.' + state)}</span>`)}</p>`;

/** Draws a plan. A followed link may leave the drawing, so the drawing takes the keyboard's focus. */
export function drawing(shape) {
	const [width, height] = turned(shape, shape.depth * (shape.box + shape.gap) - shape.gap + 2 * MARGIN, shape.breadth + 2 * MARGIN);
	const troubledOnTop = shape.routes.toSorted((one, other) => (one.edge.state in SIGNS) - (other.edge.state in SIGNS));
	return html`<div class="scroll"><div class="graph ${shape.down ? 'down' : ''}" style="width: ${width}px" tabindex="-1" @click=${(e) => e.currentTarget.focus({ preventScroll: true })}>
		<svg width=${width} height=${height}>${troubledOnTop.map((one) => arrow(shape, one))}</svg>
		${repeat(shape.boxes, ({ node }) => node.id, (one) => box(shape, one))}</div></div>${legend()}`;
}
