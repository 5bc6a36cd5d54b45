import { EXIT } from '@lolraft/cli';
import { table, wholeNumber } from '@lolraft/cli/internal';
import { InvalidArgumentError } from '@lolraft/raft-core';
import type { ShardAdmin } from '@lolraft/sharding';
import { DEFAULT_POLICY } from '@lolraft/sharding/internal';
import { parseDuration } from '@lolraft/raft-core/internal';
import type { OnlineCall } from '../../command.js';
import { timeoutOf } from './shard-plans.js';

type Settings = Parameters<ShardAdmin['configure']>[0];

const TIMES: ReadonlySet<string> = new Set(['replaceAfter', 'balanceAfter', 'mergeAfter']);

/** Parses a time with a unit: `replaceAfter=10` as milliseconds would rebuild the replicas of each restarting host. */
function duration(text: string, name: string): number {
  return parseDuration(text, name, { needsUnit: true });
}

function durationText(ms: number): string {
  const units = Object.entries({ h: 3_600_000, m: 60_000, s: 1_000 });
  const [unit, size] = units.find(([, each]) => ms > 0 && ms % each === 0) ?? ['ms', 1];
  return `${ms / size}${unit}`;
}

function parse(text: string): [string, number | boolean] {
  const [, name, value] = /^(\w+)=(.*)$/.exec(text) ?? [];
  if (name === undefined || value === undefined)
    throw new InvalidArgumentError(`write a setting as NAME=VALUE, not as ${JSON.stringify(text)}`);
  if (name !== 'automatic') return [name, TIMES.has(name) ? duration(value, name) : wholeNumber(value, name)];
  if (value !== 'true' && value !== 'false') throw new InvalidArgumentError('automatic must be true or false');
  return [name, value === 'true'];
}

/** Changes the settings that are given, and shows all. */
export async function policy(admin: ShardAdmin, call: OnlineCall, texts: readonly string[]): Promise<number> {
  const wanted = Object.fromEntries(texts.map(parse)) as Settings;
  const current = await admin.founded(timeoutOf(call));
  const map = texts.length === 0 ? current : await admin.configure(wanted, timeoutOf(call));
  const all = { replicas: map.replicas, ...DEFAULT_POLICY, ...map.policy };
  const rows = Object.entries(all).map(([name, value]) => [
    name,
    TIMES.has(name) ? durationText(Number(value)) : String(value),
  ]);
  call.show(
    () => table(rows),
    () => all,
  );
  return EXIT.ok;
}
