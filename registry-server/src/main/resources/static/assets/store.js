// What the page knows. Views are functions of it; whoever changes it calls redraw().

export const state = {
	/** Where one is: {view, parts, query}, see router.js. */
	route: null,
	/** Who one is: {principal, role, credentials}; null until the server has said it. */
	caller: null,
	/** The stream: 'connecting', 'live' or 'lost', and since when (milliseconds of Date.now()). */
	connection: { status: 'connecting', since: Date.now() },
};

let draw = () => {};
let redrawScheduled = false;

/** Says how the page is drawn; called once. */
export function setRenderer(callback) {
	draw = callback;
}

/** Draws the page anew, once for all that changed until the browser's next frame. */
export function redraw() {
	if (!redrawScheduled) {
		redrawScheduled = true;
		// A page in the background has no frames, and shall be right when it is looked at.
		const run = () => {
			redrawScheduled = false;
			draw();
		};
		if (document.hidden) {
			setTimeout(run, 100);
		} else {
			requestAnimationFrame(run);
		}
	}
}
