import { errorMessage } from '@lolraft/raft-core/internal';
import {
  decodeReplay,
  drawScenario,
  type Replay,
  type SeedResult,
  SimRandom,
  steadyScenario,
} from '@lolraft/raft-testkit';
import { MAX_REPLAY_BYTES, packReplay, unpackReplay } from '@lolraft/raft-testkit/internal';
import { badLink, PlaygroundError } from '../errors.js';
import type { ReplayLink, ReplaySource } from '../link.js';
import type { Session } from '../session.js';
import { checkScenario } from './check-scenario.js';
import { groupIn, recordReplay } from './record-replay.js';

/** @throws {PlaygroundError} `BAD_LINK` */
export async function openReplay(link: ReplayLink): Promise<Session> {
  const replay = await replayOf(link.source).catch((cause: unknown) => {
    throw badLink('its scenario is damaged or too large', { cause });
  });
  return sessionOf(replay, link).catch((cause: unknown) => {
    throw new PlaygroundError('BAD_LINK', `This run cannot be opened: ${errorMessage(cause)}.`, { cause });
  });
}

/** @throws {PlaygroundError} `BAD_FILE` */
export async function openReplayFile(text: string): Promise<Session> {
  try {
    if (text.length > MAX_REPLAY_BYTES) throw new RangeError(`it has more than ${MAX_REPLAY_BYTES} bytes`);
    // Trimming also removes a byte order mark.
    const replay = decodeReplay(text.trim());
    const source = { scenario: await packReplay(replay) };
    return await sessionOf(replay, { mode: 'replay', source, trace: undefined, group: undefined });
  } catch (cause) {
    const message = `This file cannot be opened: ${errorMessage(cause)}. Choose a file that lol-sim --shrink wrote.`;
    throw new PlaygroundError('BAD_FILE', message, { cause });
  }
}

async function replayOf(source: ReplaySource): Promise<Replay> {
  if ('scenario' in source) return unpackReplay(source.scenario);
  const { sim: seed, nodes, steady } = source;
  return { seed, scenario: steady ? steadyScenario(nodes ?? 3) : drawScenario(new SimRandom(seed), nodes) };
}

async function sessionOf(replay: Replay, link: ReplayLink): Promise<Session> {
  checkScenario(replay.scenario);
  const first = await recordReplay(replay, link.group ?? 'main');
  // Which group fails is known only after a run.
  const group = link.group ?? groupIn(first.result.violation?.what ?? '') ?? first.group;
  if (!first.groups.includes(group)) throw new RangeError(`it has no group ${group}`);
  const { result, timeline, groups } = group === first.group ? first : await recordReplay(replay, group);
  return {
    mode: 'replay',
    run: { seed: result.seed, timeline, now: result.simulatedMs },
    replay: { text: describeResult(result, link.trace), fails: result.violation !== undefined, groups, group },
    link: { ...link, group },
  };
}

function describeResult({ seed, violation, hash }: SeedResult, expected: string | undefined): string {
  const outcome =
    violation === undefined
      ? `Seed ${seed} of lol-sim does not fail with this build.`
      : `Seed ${seed} of lol-sim breaks the rule "${violation.rule}" at ${violation.at.toFixed(3)} ms.`;
  if (expected === undefined || expected === hash) return outcome;
  return `${outcome} The run differs from the one that lol-sim saw. To see it, serve the book from the same code.`;
}
