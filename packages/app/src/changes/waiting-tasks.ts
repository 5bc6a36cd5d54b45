import type { DeclaredApp } from '../declaration.js';
import type { Version } from '../define-app.js';
import type { TaskWaits } from '../group/mode.js';
import { taskError } from '../machine/task-draft.js';
import { merged, type Task, type Tasks, TIMERS } from '../machine/tasks.js';
import { missingFrom } from '../manifest.js';
import { droppedBySchema } from '../dropped-fields.js';

/** The `Task.build` of a task that this code makes or rewrites. No build is older than one without migrations. */
export function buildOfTask(
  { app, migrations = [] }: Version,
  task: Pick<Task, 'kind' | 'name' | 'input'>,
): Task['build'] {
  return migrations.length === 0 ? undefined : [migrations.length, ...droppedOfTask(app, task)];
}

function droppedOfTask(app: DeclaredApp, { kind, name, input }: Pick<Task, 'kind' | 'name' | 'input'>): string[] {
  const schemas = kind === 'timer' ? app.input : app.effects;
  return Object.hasOwn(schemas, name) ? droppedBySchema(schemas, name, input) : [];
}

/**
 * Finds the due timers and effects that the leader's code cannot run. Another build has made them, so they wait for
 * another leader instead of failing.
 */
export class WaitingTasks implements TaskWaits {
  /** The kinds and names that were found since the last `reset`. */
  readonly found = new Set<string>();
  readonly #app: DeclaredApp;
  readonly #migrations: number;
  readonly #log: (line: string) => void;
  readonly #refused = new WeakSet<Task>();
  readonly #logged = new Set<string>();

  constructor({ app, migrations = [] }: Version, log: (line: string) => void) {
    this.#app = app;
    this.#migrations = migrations.length;
    this.#log = log;
  }

  reset(): void {
    this.found.clear();
  }

  /** It leaves out the due timers of unknown commands, because there may be many. */
  inOrder(tasks: Tasks, queue: string, now: number): Iterable<Task> {
    if (queue !== TIMERS) return tasks.inOrder(queue);
    const lists = tasks.lists(queue).filter(({ name, tasks: list }) => {
      const [first] = list.values() as Iterable<Task> as [Task];
      return Object.hasOwn(this.#app.commands, name) || first.due > now || !this.waits(first);
    });
    return merged(lists);
  }

  /** A later build than the task's may have removed a field on purpose. */
  #lostField(task: Task): string | undefined {
    const [migrations, ...drops] = task.build ?? [0];
    if (migrations <= this.#migrations) return undefined;
    if (missingFrom(drops, droppedOfTask(this.#app, task)).length === 0) return undefined;
    return `the ${task.kind} ${task.name} waits for a newer build, because this one would drop a field of its input`;
  }

  waits(task: Task): boolean {
    if (task.kind === 'cron') return false;
    const what = `${task.kind} ${task.name}`;
    if (!this.#refused.has(task)) {
      const error = taskError(this.#app, task, 'drop them with "raftctl app drop"') ?? this.#lostField(task);
      if (error === undefined) return false;
      if (!this.#logged.has(what)) this.#log(error);
      this.#logged.add(what);
      this.#refused.add(task);
    }
    this.found.add(what);
    return true;
  }
}
