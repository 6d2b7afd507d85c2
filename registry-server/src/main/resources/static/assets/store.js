// The state of the page, from which the views are rendered. Code that changes it must call
// redraw().

export const state = {
  /** The current route: {view, parts, query}. See router.js. */
  route: null,
  /** Counts the changes of the URL by a link, by the browser's history or in its address bar. */
  visit: 0,
  /**
   * The current user: {principal, role, credentials}, or null until the server has identified the
   * user.
   */
  caller: null,
  /**
   * The status of the stream ('connecting', 'live' or 'lost'), and its start in epoch milliseconds.
   * A lost stream may have an error.
   */
  connection: { status: 'connecting', since: Date.now() },
};

let draw = () => {};
let redrawScheduled = false;

/** Sets the function that draws the page. Called once. */
export function setRenderer(callback) {
  draw = callback;
}

/** Schedules a redraw. All calls before the browser's next frame result in a single redraw. */
export function redraw() {
  if (!redrawScheduled) {
    redrawScheduled = true;
    // A hidden page gets no animation frames, but must be up to date when it becomes visible.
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
