import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { freePorts, makeDataFolder, ServerProcess } from '@lolraft/tool-process-kit';
import { BenchError } from '../errors.js';
import { type Phase, type PhaseResult, RESULT } from './phases.js';

/** A way to run the members of a cluster. */
export interface Library {
  readonly name: string;
  /** The program, and its arguments before those of a member. */
  readonly command: readonly [string, ...string[]];
  readonly needsWarmup: boolean;
  /** The number of processes: three, or four with a remote client. */
  readonly processes: number;
}

const POLL_MS = 250;
/** The time that a round may take beyond its phases, for the start and for the calls that are open at their ends. */
const MARGIN_MS = 60_000;

/** Runs the phases on a new cluster. @throws {BenchError} if the leader changes, or the round does not end. */
export async function runRound(library: Library, phases: readonly Phase[], data?: string): Promise<PhaseResult[]> {
  const folder = makeDataFolder(data, 'libraries');
  const addresses = (await freePorts(3)).map((port) => `127.0.0.1:${port}`);
  const [program, ...first] = library.command;
  const servers: ServerProcess[] = [];
  try {
    for (let member = 0; member < library.processes; member++) {
      const own = path.join(folder.path, `n${member}`);
      const args = [...first, String(member), own, JSON.stringify(addresses), JSON.stringify(phases)];
      servers.push(await ServerProcess.start(`${library.name} ${member}`, program, args, `${own}.log`));
    }
    const deadline = performance.now() + phases.reduce((sum, { milliseconds }) => sum + milliseconds, MARGIN_MS);
    while (performance.now() < deadline) {
      await pause(POLL_MS);
      for (const server of servers) server.check();
      const [results = [], ...others] = servers.map(resultsOf).filter(({ length }) => length > 0);
      if (others.length > 0) break;
      if (results.length === phases.length) return results;
    }
    throw new BenchError('LOAD_FAILED', `${library.name} has had no steady leader. Try an idle machine.`);
  } finally {
    await Promise.all(servers.map((server) => server.stop('SIGKILL')));
    folder.remove();
  }
}

function resultsOf(server: ServerProcess): PhaseResult[] {
  const lines = server.logTail(Infinity).filter((line) => line.startsWith(RESULT));
  return lines.map((line) => JSON.parse(line.slice(RESULT.length)) as PhaseResult);
}
