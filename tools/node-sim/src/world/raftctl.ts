// What an operator sees and does. All of it goes through the real command line.
import { run } from '@lolraft/raftctl';
import { WsClientTransport } from './adapters.js';
import type { World } from './world.js';

/** A cluster, or some of its nodes. */
export interface Target {
  readonly world: World;
  readonly endpoints: readonly string[];
}

export interface Result<T> {
  readonly ok: boolean;
  readonly output: T | undefined;
  /** Standard error. */
  readonly notes: string;
}

export interface Status {
  readonly healthy: boolean;
  readonly backup: { readonly state: string; readonly age?: number };
  readonly problems: readonly { readonly kind: string; readonly text: string; readonly command?: string | null }[];
}

export async function raftctl<T = unknown>({ world, endpoints }: Target, ...words: string[]): Promise<Result<T>> {
  const printed: string[] = [];
  const noted: string[] = [];
  const code = await run(['--json', '--endpoints', endpoints.join(), ...words], {
    terminal: {
      print: (text) => void printed.push(text),
      note: (text) => void noted.push(text),
      progress: () => undefined,
      drained: () => Promise.resolve(),
      isWatched: false,
      canAsk: false,
      ask: () => Promise.resolve(''),
    },
    connect: (options) => ({
      transport: new WsClientTransport(),
      endpoints: options.endpoints.split(','),
      group: options.group,
      timeout: Number(options.timeout),
    }),
  });
  const output = printed.length === 0 ? undefined : (JSON.parse(printed.join('\n')) as T);
  const notes = noted.join(' ');
  world.log(
    `raftctl ${words.join(' ')}: exit ${code} ${notes} ${JSON.stringify({ ...output, nodes: undefined, shards: undefined })}`,
  );
  return { ok: code === 0, output, notes };
}

/** Repeats a command until it succeeds. */
export function insist(target: Target, ...words: string[]): Promise<void> {
  return target.world.until(`raftctl ${words.join(' ')}`, async () => (await raftctl(target, ...words)).ok);
}

/** Undefined if no node responds. */
export async function statusOf(target: Target): Promise<Status | undefined> {
  return (await raftctl<Status>(target, 'status')).output;
}
