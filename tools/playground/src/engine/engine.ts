import type { Action, ActionResult, Engine, Frame } from '../model.js';
import { PlaygroundError } from './errors.js';
import { formatLink, type Link, parseLink } from './link.js';
import { LiveRun } from './live/live-run.js';
import { refusalOf } from './live/refusals.js';
import { MAX_ACTIONS } from './live/settings.js';
import { playScene } from './scenes/play-scene.js';
import { frameOf, linkOf, type Session, startOf } from './session.js';

/** The milliseconds that a step takes if nothing happens, as when all nodes are down. */
const MAX_STEP = 1_000;

export function createEngine(): Engine {
  return new PlaygroundEngine();
}

/** A position in the timeline of a session. */
class PlaygroundEngine implements Engine {
  #opened: Session | undefined;
  #now = 0;
  #lastCall: Promise<unknown> = Promise.resolve();

  open(text: string): Promise<Frame> {
    return this.#enqueue(async () => {
      const { link, at } = parseLink(text);
      return this.#show(await openSession(link), at);
    });
  }

  openFile(text: string): Promise<Frame> {
    return this.#enqueue(async () => {
      const { openReplayFile } = await import('./replay/open-replay.js');
      return this.#show(await openReplayFile(text));
    });
  }

  advance(milliseconds: number): Promise<Frame> {
    return this.#enqueue(() => {
      if (!(milliseconds >= 0)) throw new PlaygroundError('BAD_ARGUMENT', 'Advance by 0 or more milliseconds.');
      const session = this.#session;
      const step = session.mode === 'scene' ? session.scene.steps.find(({ at }) => at > this.#now) : undefined;
      return this.#moveTo(Math.min(this.#now + milliseconds, step?.at ?? Infinity));
    });
  }

  step(direction: 1 | -1): Promise<Frame> {
    return this.#enqueue(async () => {
      const { mode, run } = this.#session;
      if (direction < 0) return this.#moveTo(run.timeline.before(this.#now));
      if (mode === 'free' && run.timeline.after(this.#now) === undefined) await run.runToChange(run.now + MAX_STEP);
      return this.#moveTo(run.timeline.after(this.#now) ?? run.now);
    });
  }

  seek(time: number): Promise<Frame> {
    return this.#enqueue(() => {
      if (Number.isNaN(time)) throw new PlaygroundError('BAD_ARGUMENT', 'The time must be a number.');
      return this.#moveTo(time);
    });
  }

  act(action: Action): Promise<ActionResult> {
    return this.#enqueue(async () => {
      const refusal = await this.#act(action);
      return { frame: frameOf(this.#session, this.#now), refusal };
    });
  }

  showGroup(group: string): Promise<Frame> {
    return this.#enqueue(async () => {
      const session = this.#session;
      if (session.mode !== 'replay' || !session.replay.groups.includes(group))
        throw new PlaygroundError('BAD_ARGUMENT', 'Choose one of the groups of a replay.');
      return this.#show(await openSession({ ...session.link, group }), this.#now);
    });
  }

  link(): Promise<string> {
    return this.#enqueue(() => formatLink(linkOf(this.#session), this.#now));
  }

  get #session(): Session {
    if (this.#opened === undefined) throw new PlaygroundError('NOT_OPEN', 'Open a link or a file first.');
    return this.#opened;
  }

  #enqueue<T>(call: () => T | Promise<T>): Promise<T> {
    const result = this.#lastCall.then(call, call);
    this.#lastCall = result;
    return result;
  }

  #show(session: Session, at?: number): Promise<Frame> {
    this.#opened = session;
    return this.#moveTo(at ?? (session.mode === 'scene' ? startOf(session) : session.run.now));
  }

  async #moveTo(time: number): Promise<Frame> {
    const session = this.#session;
    if (session.mode === 'free' && time > session.run.now) await session.run.runTo(time);
    this.#now = Math.max(startOf(session), Math.min(time, session.run.now));
    return frameOf(session, this.#now);
  }

  async #act(action: Action): Promise<string | undefined> {
    const { mode, run } = this.#session;
    const now = this.#now;
    if (mode === 'replay') return 'A run of lol-sim cannot be changed. Start a new cluster to act.';
    const earlier = run.actions.filter(({ at }) => at <= now);
    if (earlier.length >= MAX_ACTIONS) return `A run has at most ${MAX_ACTIONS} actions. Go back, or start again.`;
    const refusal = refusalOf(run.timeline.at(now), action);
    if (refusal !== undefined) return refusal;
    // A cluster cannot run backwards, so an action in the past needs a new one that repeats the run up to there.
    const present = now === run.now ? run : await LiveRun.start(run.seed, earlier, now);
    this.#opened = { mode: 'free', run: present };
    return present.act({ ...action });
  }
}

async function openSession(link: Link): Promise<Session> {
  if (link.mode === 'free') return { mode: 'free', run: await LiveRun.start(link.seed, link.actions) };
  if (link.mode === 'scene') return playScene(link.id);
  const { openReplay } = await import('./replay/open-replay.js');
  return openReplay(link);
}
