import assert from 'node:assert/strict';
import type { Action, Engine, Frame, NodeView } from '../../../src/model.js';

export function nodeOf({ nodes }: Frame, id: string): NodeView {
  return nodes.find((node) => node.id === id) ?? assert.fail(`no node ${id}`);
}

/** Performs an action that must be possible, and lets simulated time pass without a violation. */
export async function perform(engine: Engine, action: Action, milliseconds = 0): Promise<Frame> {
  assert.equal((await engine.act(action)).refusal, undefined);
  const frame = await engine.advance(milliseconds);
  assert.equal(frame.violation, undefined);
  return frame;
}
