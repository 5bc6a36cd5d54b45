import { shallowReactive } from 'vue';
import type { Action, Frame, NodeName } from '../model.js';
import { EngineCallError, EngineWorker } from './engine-worker.js';

/** The choices of speed, as real milliseconds for one simulated millisecond. */
export const SLOWDOWNS = [400, 200, 100, 50, 25, 10, 4, 1];
export const DEFAULT_SLOWDOWN = 50;

/** At the default speed, a scene reaches its next step within this real time. */
const MAX_TRANSITION_MS = 5000;
const READING_MS_PER_CHARACTER = 45;
/** On a slow device, time slows down instead of jumping. */
const MAX_FRAME_MS = 100;
/** A larger file is not read at all. The engine has the exact limit. */
const MAX_FILE_MIB = 1;

export interface PlayerState {
  frame: Frame | undefined;
  /** `toNextStep` pauses at the next step of the scene. */
  playback: 'paused' | 'playing' | 'toNextStep';
  slowdown: number;
  /** The name of a node, or the id of a message. */
  selected: NodeName | number | undefined;
  /** Whether the view shows rare actions and the details of replication. */
  showsMore: boolean;
  /** The URL hash of the state after the last command, or after its latest effect. */
  link: string | undefined;
  /** Identifies the run of `link`: the `openCount` at which it was requested. */
  run: number;
  /** The target of a seek in progress. */
  seekingTo: number | undefined;
  pendingCommands: number;
  /** `fatal`: the worker is gone. */
  notice: { readonly level: 'info' | 'error' | 'fatal'; readonly text: string } | undefined;
}

type Command = (engine: EngineWorker) => Promise<Frame | undefined>;

/** Drives an engine in real time, and holds the state that the view draws. Failures appear in `state.notice`. */
export class Player {
  readonly state = shallowReactive<PlayerState>({
    frame: undefined,
    playback: 'paused',
    slowdown: DEFAULT_SLOWDOWN,
    selected: undefined,
    showsMore: false,
    link: undefined,
    run: 0,
    seekingTo: undefined,
    pendingCommands: 0,
    notice: undefined,
  });
  #engine: EngineWorker | undefined;
  #queue: Promise<void> = Promise.resolve();
  #pendingOpens = 0;
  #openCount = 0;
  #openedRun = 0;
  /** A new cluster keeps its link until the first command, so that it plays again after a reload. */
  #isUntouched = false;
  /** The link or file that is being opened, or on which the worker failed. */
  #unfinishedOpen: Command | undefined;
  #requestedGroup: string | undefined;
  #isVisible = false;
  #isAnimating = false;
  #readingUntil = 0;
  /** The time of the step at which a demo last waited. */
  #heldAt: number | undefined;
  readonly #isDemo: boolean;

  /** A demo plays its scene at once, and repeats it. */
  constructor({ isDemo }: { isDemo: boolean }) {
    this.#isDemo = isDemo;
  }

  /** Opens a URL hash. Only a new cluster or a demo plays at once: other links are meant to show one moment. */
  open(link: string): void {
    this.#load(async (engine) => {
      const frame = await engine.call('open', link);
      this.#isUntouched = /^(seed=\d+)?$/.test(link);
      if ((this.#isUntouched || this.#isDemo) && !prefersReducedMotion()) this.#play('playing');
      return frame;
    });
  }

  openFile(file: File): void {
    this.#load(async (engine) => {
      if (file.size > MAX_FILE_MIB * 2 ** 20) {
        throw new EngineCallError('REFUSED', `${file.name} is too large. Choose a file that lol-sim --shrink wrote.`);
      }
      return engine.call('openFile', await file.text());
    });
  }

  /** How many links and files were requested, including those that did not open. */
  get openCount(): number {
    return this.#openCount;
  }

  /** Starts a new worker after a failure, with what failed to open or else at the last known state. */
  retry(): void {
    if (this.#unfinishedOpen === undefined) this.open(this.state.link ?? '');
    else this.#load(this.#unfinishedOpen);
  }

  togglePlay(): void {
    if (this.state.playback !== 'paused') void this.pause();
    else if (this.canPlay) this.#play('playing');
  }

  get canPlay(): boolean {
    return this.#isDemo || this.state.frame?.halted === undefined;
  }

  /** Resolves when `state.link` describes the paused state. */
  pause(): Promise<void> {
    this.state.playback = 'paused';
    return this.#command(async () => undefined);
  }

  step(direction: 1 | -1): void {
    this.state.playback = 'paused';
    // A held key repeats faster than a slow device can step.
    if (this.state.pendingCommands < 3) void this.#command((engine) => engine.call('step', direction));
  }

  /** Goes to a simulated time. A seek that has not started yet gives way to a later one. */
  seek(time: number): void {
    this.state.playback = 'paused';
    this.state.seekingTo = time;
    const isLatest = (): boolean => this.state.seekingTo === time;
    void this.#command(async (engine) => (isLatest() ? engine.call('seek', time) : undefined)).then(() => {
      if (isLatest()) this.state.seekingTo = undefined;
    });
  }

  /** Plays to the next step of the scene, or jumps there if time is running already. */
  nextSceneStep(): void {
    const next = this.state.frame?.scene?.steps.find(({ at }) => at > this.position);
    if (next === undefined) return;
    if (this.state.playback === 'paused' && !prefersReducedMotion()) this.#play('toNextStep');
    else this.seek(next.at);
  }

  previousSceneStep(): void {
    const previous = this.state.frame?.scene?.steps.findLast(({ at }) => at < this.position);
    if (previous !== undefined) this.seek(previous.at);
  }

  /** The simulated time that is shown, or about to be shown. */
  get position(): number {
    return this.state.seekingTo ?? this.state.frame?.now ?? 0;
  }

  act(action: Action): void {
    // The action is meant for the run on the screen, but would reach the one that replaces it.
    if (this.#pendingOpens > 0) return;
    void this.#command(async (engine) => {
      const { frame, refusal } = await engine.call('act', action);
      if (refusal !== undefined) this.state.notice = { level: 'error', text: refusal };
      return frame;
    });
  }

  /** Repeats the whole run, so a choice that has not started yet gives way to a later one. */
  showGroup(group: string): void {
    this.#requestedGroup = group;
    const isNeeded = (): boolean => group === this.#requestedGroup && group !== this.state.frame?.replay?.group;
    void this.#openCommand(async (engine) => (isNeeded() ? engine.call('showGroup', group) : undefined));
  }

  /** Selecting a message pauses, because it would arrive before one could read it. */
  select(selected: NodeName | number): void {
    this.state.selected = selected;
    if (typeof selected === 'number') void this.pause();
  }

  /** Time passes only while the view is visible. */
  setVisible(isVisible: boolean): void {
    this.#isVisible = isVisible;
    void this.#animate();
  }

  /** Ends the worker and cancels all commands. */
  close(): void {
    this.state.playback = 'paused';
    this.#engine?.close();
    this.#engine = undefined;
  }

  #load(open: Command): void {
    // A long run cannot be interrupted in any other way.
    if (this.#pendingOpens > 0) {
      this.close();
      this.state.frame = undefined;
    }
    this.state.playback = 'paused';
    this.#unfinishedOpen = open;
    const run = ++this.#openCount;
    try {
      this.#engine ??= new EngineWorker();
    } catch (error) {
      this.#report(error);
      return;
    }
    void this.#openCommand(async (engine) => {
      const frame = await open(engine);
      this.#openedRun = run;
      this.state.selected = undefined;
      return frame;
    }).then(() => {
      if (this.#engine !== undefined && this.#unfinishedOpen === open) this.#unfinishedOpen = undefined;
    });
  }

  /** Runs a command that simulates a whole run. Opening another run interrupts it. */
  async #openCommand(command: Command): Promise<void> {
    this.#pendingOpens++;
    await this.#command(command);
    this.#pendingOpens--;
  }

  /** Runs a command of the user, and updates the link. */
  async #command(command: Command): Promise<void> {
    this.state.pendingCommands++;
    await this.#enqueue(async (engine) => {
      this.state.notice = undefined;
      this.#isUntouched = false;
      this.state.frame = (await command(engine)) ?? this.state.frame;
      this.state.link = await engine.call('link');
      this.state.run = this.#openedRun;
    });
    this.state.pendingCommands--;
  }

  #enqueue(task: (engine: EngineWorker) => Promise<void>): Promise<void> {
    const engine = this.#engine;
    this.#queue = this.#queue
      .then(() => (engine !== undefined && engine === this.#engine ? task(engine) : undefined))
      .catch((error: unknown) => this.#report(error));
    return this.#queue;
  }

  #report(error: unknown): void {
    const { code, message } = error instanceof EngineCallError ? error : new EngineCallError('FAILED', String(error));
    if (code === 'CLOSED') return;
    this.state.playback = 'paused';
    if (code === 'REFUSED') {
      this.state.notice = { level: 'error', text: message };
      return;
    }
    this.close();
    this.state.frame = undefined;
    this.state.notice = { level: 'fatal', text: `The simulator stopped: ${message}` };
  }

  #play(playback: 'playing' | 'toNextStep'): void {
    this.state.playback = playback;
    this.state.notice = undefined;
    this.#readingUntil = 0;
    void this.#animate();
  }

  async #animate(): Promise<void> {
    if (this.#isAnimating) return;
    this.#isAnimating = true;
    let before = performance.now();
    while (this.#isVisible && this.state.playback !== 'paused') {
      // Browsers deliver no animation frames to a hidden tab.
      await new Promise(requestAnimationFrame);
      const now = performance.now();
      const elapsed = Math.min(now - before, MAX_FRAME_MS);
      before = now;
      if (now >= this.#readingUntil) await this.#enqueue((engine) => this.#advance(engine, elapsed));
    }
    this.#isAnimating = false;
  }

  async #advance(engine: EngineWorker, elapsed: number): Promise<void> {
    const { frame: before, playback, slowdown } = this.state;
    if (before === undefined || playback === 'paused') return;
    if (this.#isDemo) return this.#advanceDemo(engine, before, elapsed);
    const frame = await engine.call('advance', (elapsed / slowdown) * sceneSpeedup(before));
    // Browsers list each address as a visit, so the link does not follow every frame.
    if (!this.#isUntouched && progressOf(frame) !== progressOf(before)) {
      const link = await engine.call('link');
      if (this.#pendingOpens === 0) this.state.link = link;
    }
    this.state.frame = frame;
    const reached = frame.scene?.step === before.scene?.step ? undefined : frame.scene?.steps[frame.scene.step];
    if (frame.halted !== undefined || (reached !== undefined && playback === 'toNextStep')) void this.pause();
    else if (reached !== undefined) this.#readingUntil = performance.now() + readingTime(reached.text);
  }

  /** A sentence stays for its reading time. The drawing shows its moment for one half, and moves on in the other. */
  async #advanceDemo(engine: EngineWorker, { scene, start }: Frame, elapsed: number): Promise<void> {
    const [from, to] = scene?.steps.slice(scene.step) ?? [];
    if (from !== undefined && from.at !== this.#heldAt) {
      this.#heldAt = from.at;
      this.#readingUntil = performance.now() + readingTime(from.text) / (to === undefined ? 1 : 2);
    } else if (from === undefined || to === undefined) this.state.frame = await engine.call('seek', start);
    else this.state.frame = await engine.call('advance', (2 * elapsed * (to.at - from.at)) / readingTime(from.text));
  }
}

function readingTime(sentence: string): number {
  return sentence.length * READING_MS_PER_CHARACTER;
}

/** Changes with everything that a reload should keep, but not with heartbeats and timers. */
function progressOf({ nodes, requests, scene }: Frame): string {
  return JSON.stringify([
    nodes.map(({ status, role, term, lastIndex, commit, value }) => [status, role, term, lastIndex, commit, value]),
    requests.map(({ status }) => status),
    scene?.step,
  ]);
}

function sceneSpeedup({ scene }: Frame): number {
  const [from, to] = scene?.steps.slice(scene.step) ?? [];
  if (from === undefined || to === undefined) return 1;
  return Math.max(1, ((to.at - from.at) * DEFAULT_SLOWDOWN) / MAX_TRANSITION_MS);
}

function prefersReducedMotion(): boolean {
  return matchMedia('(prefers-reduced-motion: reduce)').matches;
}
