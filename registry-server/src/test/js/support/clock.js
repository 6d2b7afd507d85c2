// Replaces the time and the timers of the test's process with a clock that only the test moves.

import { setImmediate } from 'node:timers/promises';

export const SECOND = 1_000;
export const MINUTE = 60 * SECOND;
export const HOUR = 60 * MINUTE;

let now = Date.UTC(2026, 0, 5, 12);
const timers = new Set();

globalThis.Date = class extends Date {
  constructor(time = now) {
    super(time);
  }

  static now() {
    return now;
  }
};
globalThis.setTimeout = (run, delay = 0) => {
  const timer = { run, due: now + delay };
  timers.add(timer);
  return timer;
};
globalThis.clearTimeout = (timer) => timers.delete(timer);
globalThis.requestAnimationFrame = (run) => setTimeout(run, 16);

/** Moves the clock, and runs the timers that become due, with the promises that follow from them. */
export async function advance(ms = 0) {
  const end = now + ms;
  for (;;) {
    await setImmediate();
    const [next] = [...timers].sort((a, b) => a.due - b.due);
    if (!next || next.due > end) {
      now = end;
      return;
    }
    timers.delete(next);
    now = next.due;
    next.run();
  }
}

/** Moves the clock to noon of the next day, when all that the model has seen is old. */
export function nextDay() {
  timers.clear();
  now = new Date(now + 24 * HOUR).setUTCHours(12, 0, 0, 0);
}

/** Returns an earlier time as the server writes an Instant. */
export const ago = (ms) => new Date(now - ms).toISOString();
