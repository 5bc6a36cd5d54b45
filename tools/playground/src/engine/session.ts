import { type Frame, NODE_ACTIONS, type NodeView, type ReplayView, type SceneView } from '../model.js';
import type { Link, ReplayLink } from './link.js';
import type { LiveRun } from './live/live-run.js';
import { refusalOf } from './live/refusals.js';
import { MAX_TIME } from './live/settings.js';
import type { Timeline } from './recording/timeline.js';
import type { SceneId } from './scene-list.js';

/** A run that is recorded up to the time `now`. */
interface RecordedRun {
  readonly seed: number;
  readonly timeline: Timeline;
  readonly now: number;
}

/** What the engine has open. Scenes and replays are recorded to their end at once. A free run is extended on demand. */
export type Session =
  | { readonly mode: 'free'; readonly run: LiveRun }
  | {
      readonly mode: 'scene';
      readonly run: LiveRun;
      readonly scene: Omit<SceneView, 'step'> & { readonly id: SceneId };
    }
  | { readonly mode: 'replay'; readonly run: RecordedRun; readonly replay: ReplayView; readonly link: ReplayLink };

export function startOf(session: Session): number {
  return (session.mode === 'scene' ? session.scene.steps[0]?.at : undefined) ?? session.run.timeline.start;
}

export function linkOf(session: Session): Link {
  if (session.mode === 'replay') return session.link;
  if (session.mode === 'scene') return { mode: 'scene', id: session.scene.id };
  return { mode: 'free', seed: session.run.seed, actions: session.run.actions };
}

export function frameOf(session: Session, now: number): Frame {
  const { mode, run } = session;
  const state = run.timeline.at(now);
  const { at: _at, nodes, ...visible } = state;
  const start = startOf(session);
  const offered = mode === 'replay' ? [] : NODE_ACTIONS;
  return {
    ...visible,
    mode,
    seed: run.seed,
    now,
    start,
    // Hides how a scene was prepared.
    events: state.events.filter(({ at }) => at >= start),
    end: run.now,
    halted: now < run.now ? undefined : endOf(session),
    nodes: nodes.map(
      ({ disk: _disk, wasRemoved: _wasRemoved, ...node }): NodeView => ({
        ...node,
        actions: offered.filter((type) => refusalOf(state, { type, node: node.id }) === undefined),
      }),
    ),
    scene:
      mode === 'scene'
        ? { ...session.scene, step: session.scene.steps.findLastIndex(({ at }) => at <= now) }
        : undefined,
    replay: mode === 'replay' ? session.replay : undefined,
  };
}

function endOf({ mode, run }: Session): string | undefined {
  if (run.timeline.last.violation !== undefined) return 'An invariant broke here. Go back to see why.';
  if (mode === 'scene') return 'The scene ends here. Any action continues from this state.';
  if (mode === 'replay') return 'The run ends here.';
  return run.isOver ? `A run ends after ${MAX_TIME / 1_000} simulated seconds. Go back, or start again.` : undefined;
}
