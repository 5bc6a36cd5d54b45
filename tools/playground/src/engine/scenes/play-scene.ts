import { LiveRun } from '../live/live-run.js';
import { type SceneId, SCENES } from '../scene-list.js';
import type { Session } from '../session.js';
import { election, splitVote } from './elections.js';
import { figure8 } from './figure-8.js';
import { membership } from './membership.js';
import { partition, staleRead } from './partitions.js';
import { MEMBERS, onlyCandidates, Script } from './script.js';
import { snapshot } from './snapshot.js';

const SCRIPTS: Record<SceneId, (script: Script) => Promise<void>> = {
  election,
  'split-vote': splitVote,
  partition,
  'figure-8': figure8,
  snapshot,
  membership,
  'stale-read': staleRead,
};

/** Records a scene to its end. Each begins with n1 as the leader, and x = 1 on all five nodes. */
export async function playScene(id: SceneId, seed = 1): Promise<Session> {
  const run = await LiveRun.start(seed);
  const s = new Script(run);
  await s.until('n1 leads', () => s.leads('n1') && s.every(MEMBERS, ({ commit }) => commit > 0), onlyCandidates('n1'));
  await s.write(1, 'n1');
  await s.until('all nodes have x = 1', () => s.every(MEMBERS, ({ value }) => value === 1));
  await SCRIPTS[id](s);
  const title = SCENES.find((scene) => scene.id === id)?.title ?? id;
  return { mode: 'scene', run, scene: { id, title, steps: s.steps } };
}
