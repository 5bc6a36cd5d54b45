import type { Action, MessageView, NodeActionType, NodeName, RequestView, SceneView } from '../../model.js';
import { PlaygroundError } from '../errors.js';
import type { LiveRun } from '../live/live-run.js';
import { findNode, type NodeState, type State } from '../recording/state.js';

/** The simulated milliseconds within which a condition must become true. */
const TIMEOUT = 5_000;
/** Milliseconds after a step in which the script does nothing, so that the step keeps the state that was checked. */
const STEP_GAP = 0.25;

export const MEMBERS = ['n1', 'n2', 'n3', 'n4', 'n5'];
export const FOLLOWERS = MEMBERS.slice(1);

/** Selects messages to drop as soon as they are sent. */
export type Loss = (message: MessageView) => boolean;

/** Drops the pre-vote requests of all other nodes, so that only these can become candidates. */
export function onlyCandidates(...nodes: NodeName[]): Loss {
  return ({ kind, isResponse, from }) => kind === 'preVote' && !isResponse && !nodes.includes(from);
}

/**
 * What a scene is written with. A script has only the user's actions, so the user can take over anywhere. Its methods
 * throw a `PlaygroundError` with `SCENE_FAILED` if the cluster does not behave as the scene says.
 */
export class Script {
  readonly steps: SceneView['steps'][number][] = [];
  readonly #run: LiveRun;

  constructor(run: LiveRun) {
    this.#run = run;
  }

  get state(): State {
    return this.#run.timeline.last;
  }

  node(id: NodeName): NodeState {
    return findNode(this.state, id) ?? this.#fail(`there is no node ${id}`);
  }

  every(ids: readonly NodeName[], holds: (node: NodeState) => boolean): boolean {
    return ids.every((id) => holds(this.node(id)));
  }

  leads(id: NodeName): boolean {
    return this.node(id).role === 'leader';
  }

  /** Whether exactly these nodes have the write of `value` in their logs. */
  isWriteOn(value: number, ids: readonly NodeName[]): boolean {
    return this.state.nodes.every(
      ({ id, log }) => log.some(({ label }) => label === String(value)) === ids.includes(id),
    );
  }

  isSending(node: NodeName, kind: MessageView['kind']): boolean {
    return this.state.messages.some((message) => message.from === node && message.kind === kind);
  }

  /** Makes a request, and returns a function that gives its present state. */
  async request(action: Action): Promise<() => RequestView> {
    await this.act(action);
    const id = this.state.requests.at(-1)?.id;
    return () => this.state.requests.find((request) => request.id === id) ?? this.#fail('a request is missing');
  }

  /** Writes at a leader, and waits for the response. */
  async write(value: number, node: NodeName): Promise<void> {
    const write = await this.request({ type: 'write', value, node });
    await this.until(`x = ${value} is written`, () => write().status === 'ok');
  }

  async act(action: Action): Promise<void> {
    await this.#leaveStep();
    const refusal = await this.#run.act(action);
    if (refusal !== undefined) this.#fail(refusal);
  }

  async do(type: NodeActionType, ...nodes: NodeName[]): Promise<void> {
    for (const node of nodes) await this.act({ type, node });
  }

  async cut(side: readonly NodeName[], otherSide: readonly NodeName[]): Promise<void> {
    for (const a of side) for (const b of otherSide) await this.act({ type: 'cut', a, b });
  }

  async drop(loss: Loss): Promise<void> {
    await this.#leaveStep();
    for (const { id } of this.state.messages.filter(loss)) await this.act({ type: 'drop', message: id });
  }

  async until(what: string, holds: () => boolean, loss: Loss = () => false): Promise<void> {
    const deadline = this.#run.now + TIMEOUT;
    await this.drop(loss);
    while (!holds()) {
      if (this.#run.now >= deadline || this.#run.isOver) this.#fail(`it does not reach "${what}"`);
      await this.#run.runToChange(deadline);
      await this.drop(loss);
    }
  }

  /** Adds a step at the first moment at which `holds` confirms its sentence. It highlights the nodes that it names. */
  async step(text: string, holds: () => boolean, loss?: Loss): Promise<void> {
    await this.until(text, holds, loss);
    this.steps.push({ at: this.#run.now, text, nodes: [...new Set(text.match(/\bn\d\b/g))] });
  }

  async #leaveStep(): Promise<void> {
    if (this.steps.at(-1)?.at === this.#run.now) await this.#run.runTo(this.#run.now + STEP_GAP);
  }

  #fail(problem: string): never {
    throw new PlaygroundError('SCENE_FAILED', `This scene does not fit this build of the core: ${problem}`);
  }
}
