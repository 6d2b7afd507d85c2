// Reads the tasks from the lock service, again and again while a view shows them. The list has no
// runs, so these are read for each task in sight, and only when that task has changed.

import { apiPath, callApi, readJson, sendRequest } from '../api.js';
import { redraw } from '../store.js';

const POLL_INTERVAL_MS = 3_000;

/** A reader for one view. Its list is null until it has been read. */
export class TaskReader {
  tasks = null;
  /** The error of the last request. The tasks are then those of an earlier one. */
  error = null;
  /** Whether the lock service has answered without a connection to ZooKeeper. */
  isStale = false;

  /** The last runs by the id of their task: {version, runs}. */
  #runs = new Map();
  /** The function that makes the requests of one reading, or null while stopped. */
  #read = null;
  #timer = null;
  /** Counts the readings, so that an answer that comes late is dropped. */
  #reading = 0;

  /** Reads now, and then until stop(). inSight(tasks) returns the tasks whose runs are shown. */
  start(inSight) {
    this.#read = () => this.#readAll(inSight);
    return this.refresh();
  }

  /** Reads only one task, now and then until stop(). The list is empty if the task is unknown. */
  startWithOne(id) {
    this.#read = () => this.#readOne(id);
    return this.refresh();
  }

  stop() {
    clearTimeout(this.#timer);
    this.#reading++;
    this.#read = null;
    this.#runs.clear();
    this.tasks = null;
    this.error = null;
  }

  /** Returns the last runs of a task, the newest first, or undefined until they have been read. */
  runsOf(task) {
    return this.#runs.get(task.id)?.runs;
  }

  async refresh() {
    if (this.#read === null) {
      return;
    }
    clearTimeout(this.#timer);
    const reading = ++this.#reading;
    const result = await this.#read().catch((error) => ({ error }));
    if (reading !== this.#reading) {
      return;
    }
    this.error = result.error ?? null;
    if (!this.error) {
      this.tasks = result.tasks;
      this.isStale = result.isStale;
      this.#runs = result.runs;
    }
    this.#timer = setTimeout(() => this.refresh(), POLL_INTERVAL_MS);
    redraw();
  }

  async #readOne(id) {
    try {
      const response = await sendRequest('GET', apiPath`lock-service/tasks/${id}`);
      const task = await readJson(response);
      const runs = new Map([[id, { runs: task.runs ?? [] }]]);
      return { tasks: [task], isStale: response.headers.has('Roster-Stale'), runs };
    } catch (error) {
      if (error.status === 404) {
        return { tasks: [], isStale: false, runs: new Map() };
      }
      throw error;
    }
  }

  async #readAll(inSight) {
    const response = await sendRequest('GET', 'lock-service/tasks?reported=true');
    const { tasks } = await readJson(response);
    const runs = await Promise.all(inSight(tasks).map((task) => this.#readRuns(task)));
    return { tasks, isStale: response.headers.has('Roster-Stale'), runs: new Map(runs) };
  }

  async #readRuns(task) {
    const version = JSON.stringify(task);
    const known = this.#runs.get(task.id);
    if (known?.version === version) {
      return [task.id, known];
    }
    try {
      const { runs } = await callApi('GET', apiPath`lock-service/tasks/${task.id}`);
      return [task.id, { version, runs }];
    } catch (error) {
      // The task was just forgotten, or another replica does not have it yet.
      if (error.status === 404) {
        return [task.id, undefined];
      }
      throw error;
    }
  }
}
