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

interface Execution {
  readonly code: number;
  readonly printed: string;
  readonly notes: string;
}

/** @param ask responds to a question, given the notes so far. Without it, the terminal cannot ask. */
export async function execute(
  { endpoints }: Target,
  words: readonly string[],
  ask?: (notes: string) => Promise<string>,
): Promise<Execution> {
  const printed: string[] = [];
  const noted: string[] = [];
  const code = await run(['--endpoints', endpoints.join(), ...words], {
    terminal: {
      print: (text) => void printed.push(text),
      note: (text) => void noted.push(text),
      progress: () => undefined,
      drained: () => Promise.resolve(),
      isWatched: false,
      canAsk: ask !== undefined,
      ask: () => ask?.(noted.join(' ')) ?? Promise.resolve(''),
    },
    connect: (options) => ({
      transport: new WsClientTransport(),
      endpoints: options.endpoints.split(','),
      group: options.group,
      timeout: Number(options.timeout),
    }),
  });
  return { code, printed: printed.join('\n'), notes: noted.join(' ') };
}

export async function raftctl<T = unknown>(target: Target, ...words: string[]): Promise<Result<T>> {
  const { code, printed, notes } = await execute(target, ['--json', ...words]);
  const output = printed === '' ? undefined : (JSON.parse(printed) as T);
  target.world.log(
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
