import { checkDeadline, textOf, Watchdog } from '@lolraft/app/internal';
import { processAs } from '../runtime/current.js';
import { NodeProcess } from '../world/machine.js';
import { watchdogThreads } from '../world/watchdog-thread.js';
import type { World } from '../world/world.js';
import type { CallHook, Run } from './app.js';
import type { History } from './history.js';

/** How the runs of one call block their process. */
export interface Block {
  readonly kind: Run['kind'];
  /** How long a run blocks. With `Infinity`, it never returns. */
  readonly milliseconds: number;
  /**
   * Whether the run sleeps. Sleep counts a tenth for the limit, so a call can outlast the election timeout and pass.
   */
  readonly waits: boolean;
  /** Whether the call's first run waits that long for a processor instead. That must not count against the call. */
  readonly isStarved?: boolean;
  /** Whether the call uses its state all the time, so that its deadline ends it. */
  readonly usesState?: boolean;
}

interface Notice {
  readonly node: string;
  readonly id: number;
  readonly code: string;
  readonly input: number;
  readonly cause: keyof typeof DURATIONS;
  readonly sentAt: number;
}

/** By cause: the milliseconds for which a notice counts at least. */
const DURATIONS = { running: 0, slow: 10_000, overrun: 600_000, passed: 0 };
/** The milliseconds by which the watchdog may misjudge a call. */
const TOLERANCE = 80;

/** Makes calls block, and checks that no node runs a call about which it has a notice. */
export class Blocking {
  /** How each call blocks, by the id of its input. */
  readonly plans = new Map<string, Block>();
  readonly #world: World;
  /** By the function and the hash of the input in a notice: the call, as the app has seen it. */
  readonly #calls = new Map<string, string>();

  constructor(world: World) {
    this.#world = world;
  }

  /** Returns the hooks for a node's notices and for the runs of its app. Must be called in the node's process. */
  attach(history: History): { readonly onNotice: (payload: Uint8Array) => void; readonly onRun: CallHook } {
    const world = this.#world;
    /** By sender and id: the latest notice. */
    const notices = new Map<string, Notice & { readonly call: string | undefined; readonly date: number }>();
    const onNotice = (payload: Uint8Array): void => {
      const notice = JSON.parse(textOf(payload)) as Notice;
      const { node, id, code, input, cause, sentAt } = notice;
      const call = this.#calls.get(`${code} ${input}`);
      const isOvertaken = (notices.get(`${node} ${id}`)?.sentAt ?? 0) > sentAt;
      world.count(isOvertaken ? 'overtaken notice' : `${cause} notice`);
      world.log(`${processAs(NodeProcess).machine.id} has the notice ${cause} from ${node}: ${String(call)}`);
      if (!isOvertaken) notices.set(`${node} ${id}`, { ...notice, call, date: Date.now() });
    };
    const onRun: CallHook = (run) => {
      const { running } = Watchdog.shared;
      if (running === undefined || running.subject.limit === Infinity) return;
      const call = `the ${run.kind} ${run.name} ${JSON.stringify(run.input)}`;
      const { id } = processAs(NodeProcess).machine;
      for (const { node, cause, date, call: other } of notices.values())
        if (other === call && Math.abs(Date.now() - date) < DURATIONS[cause])
          world.fail(`ignored notice: ${id} runs ${call}, which has blocked ${node}`);
      const block = this.#blockOf(run, history);
      if (block === undefined && run.loop === undefined) return;
      this.#calls.set(`${running.subject.code} ${running.input}`, call);
      world.log(
        `${id} blocks for ${block === undefined ? 'a loop' : `${block.milliseconds.toFixed(0)} ms`} in ${call}`,
      );
      this.#block(run, block, running.subject.limit, history);
    };
    return { onNotice, onRun };
  }

  /** A timer has the plan of the command that has set it. */
  #blockOf({ kind, input: { id } }: Run, history: History): Block | undefined {
    if (this.plans.size === 0) return undefined;
    const planned = kind === 'timer' ? history.rows.findLast(({ token }) => id.endsWith(token))?.input.id : id;
    const block = this.plans.get(planned ?? '');
    if (block?.kind !== kind) return undefined;
    if (block.isStarved === true) this.plans.delete(planned ?? '');
    return block;
  }

  #block({ kind, input, token, loop }: Run, block: Block | undefined, limit: number, history: History): void {
    const world = this.#world;
    const thread = watchdogThreads.get(processAs(NodeProcess));
    if (block?.isStarved === true) {
      world.count(`starved ${kind}`);
      thread?.block(block.milliseconds, { waits: true, isStarved: true });
      return;
    }
    const { milliseconds = Infinity, waits = false } = block ?? {};
    const loops = block === undefined || block.usesState === true;
    const mustFail = (waits ? milliseconds / 10 : milliseconds) > limit + TOLERANCE;
    if (milliseconds > limit - TOLERANCE) history.slow.add(input.id);
    if (mustFail && token !== undefined) history.exceeded.add(token);
    world.count(loops ? 'endless loop' : `blocking ${kind}`);
    if (!loops) world.count(mustFail ? 'block over the limit' : 'block within the limit');
    if (!loops) thread?.block(milliseconds, { waits });
    // Only the error of the deadline ends this loop.
    else
      for (;;) {
        thread?.block(1);
        (loop ?? checkDeadline)();
      }
  }
}
