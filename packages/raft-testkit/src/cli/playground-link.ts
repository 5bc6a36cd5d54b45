import type { SeedResult } from '../sim/run-seed.js';
import { packReplay } from '../sim/scenarios/packed-replay.js';
import type { SimOptions } from './options.js';

/** Where `npm run book` serves the playground. */
const PLAYGROUND = 'http://127.0.0.1:5173/playground.html';

/** The URL that replays a run. By the hash of the trace, the playground notices if its build runs differently. */
export async function playgroundLink(result: SeedResult, options: SimOptions): Promise<string> {
  const link = new URLSearchParams();
  if (options.shrink || options.durable || options.reserve || options.scenario !== undefined) {
    link.set('scenario', await packReplay(result));
  } else {
    link.set('sim', String(result.seed));
    if (options.nodes !== undefined) link.set('nodes', String(options.nodes));
    if (options.steady) link.set('steady', '1');
  }
  link.set('trace', result.hash);
  return `${PLAYGROUND}#${link.toString()}`;
}
