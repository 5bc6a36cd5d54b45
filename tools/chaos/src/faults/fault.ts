import type { ChaosCluster } from '../cluster/chaos-cluster.js';
import type { ShardLocation } from '../cluster/shard-location.js';
import type { LinkState } from '../links/links.js';
import { ExpensiveCalls } from './expensive-calls.js';
import type { Random } from '@lolraft/tool-process-kit';

/** A temporary fault. */
export interface Fault {
  readonly what: string;
  begin(): Promise<void> | void;
  end(): Promise<void> | void;
}

type Kind = (cluster: ChaosCluster, random: Random, target: string) => Fault;

function setLinks(
  cluster: ChaosCluster,
  pairs: readonly (readonly [from: string, to: string])[],
  what: string,
  state: LinkState,
): Fault {
  const all = (to: LinkState): void => {
    for (const [from, towards] of pairs) cluster.links.set(from, towards, to);
  };
  return {
    what,
    begin: () => {
      all(state);
    },
    end: () => {
      all('open');
    },
  };
}

function both(a: readonly string[], b: readonly string[]): (readonly [string, string])[] {
  return a.flatMap((x) => b.flatMap((y) => [[x, y] as const, [y, x] as const]));
}

/** Picks between a silent cut and a connection reset. */
function cutState(random: Random): LinkState {
  return random.pick(['held', 'broken'] as const);
}

const kill: Kind = (cluster, _random, target) => ({
  what: `kill -9 of ${target}`,
  begin: () => cluster.kill(target),
  end: () => cluster.launch(target),
});

const terminate: Kind = (cluster, _random, target) => ({
  what: `SIGTERM to ${target}`,
  begin: () => cluster.terminate(target),
  end: () => cluster.launch(target),
});

const pause: Kind = (cluster, _random, target) => ({
  what: `${target} is paused`,
  begin: () => {
    cluster.pause(target);
  },
  end: () => {
    cluster.resume(target);
  },
});

const isolate: Kind = (cluster, random, target) => {
  const state = cutState(random);
  const others = cluster.ids.filter((id) => id !== target);
  return setLinks(cluster, both([target], others), `${target} is cut off (${state})`, state);
};

const oneWay: Kind = (cluster, random, target) => {
  const others = random.shuffled(cluster.ids.filter((id) => id !== target));
  const some = others.slice(0, random.between(1, others.length));
  const outwards = random.below(2) === 0;
  const pairs = some.map((id) => (outwards ? ([target, id] as const) : ([id, target] as const)));
  const what = outwards
    ? `${some.join(', ')} receive nothing from ${target}`
    : `${target} receives nothing from ${some.join(', ')}`;
  return setLinks(cluster, pairs, what, 'held');
};

const halves: Kind = (cluster, random) => {
  const state = cutState(random);
  const ids = random.shuffled(cluster.ids);
  const minority = ids.slice(0, Math.floor((ids.length - 1) / 2));
  const majority = ids.slice(minority.length);
  return setLinks(
    cluster,
    both(minority, majority),
    `${minority.join(', ')} | ${majority.join(', ')} (${state})`,
    state,
  );
};

const crashAll: Kind = (cluster) => ({
  what: 'kill -9 of all',
  begin: async () => {
    await Promise.all(cluster.ids.map((id) => cluster.kill(id)));
  },
  end: async () => {
    await Promise.all(cluster.ids.map((id) => cluster.launch(id)));
  },
});

const expensiveCalls: Kind = (cluster, random, target) => {
  const shards = random.shuffled(cluster.shards.filter(({ nodes }) => nodes.includes(target)));
  let calls: ExpensiveCalls | undefined;
  return {
    what: `the most expensive calls to ${target}`,
    begin: async () => {
      const shard = (await shardLedBy(cluster, target, shards.slice(0, MAX_PROBED_SHARDS))) ?? shards[0];
      if (shard === undefined) return;
      calls = new ExpensiveCalls(cluster, target, shard);
      calls.begin();
    },
    end: () => calls?.end(),
  };
};

/** The most shards to probe when looking for one that a node leads. */
const MAX_PROBED_SHARDS = 8;

/** Finds a shard that the node leads, because only a leader accepts writes. */
async function shardLedBy(
  cluster: ChaosCluster,
  node: string,
  shards: readonly ShardLocation[],
): Promise<ShardLocation | undefined> {
  for (const shard of shards) if ((await cluster.status(node, shard.group))?.role === 'leader') return shard;
  return undefined;
}

/** The relative frequency of each kind. */
export type FaultMix = readonly (readonly [weight: number, kind: Kind])[];

/** The faults that work with any app. */
export const APP_FAULTS: FaultMix = [
  [4, kill],
  [2, terminate],
  [5, pause],
  [4, isolate],
  [4, oneWay],
  [3, halves],
  [1, crashAll],
];

const KVS_FAULTS: FaultMix = [...APP_FAULTS, [4, expensiveCalls]];

/** Picks a random fault. Faults that affect a single node use `target`. */
export function randomFault(cluster: ChaosCluster, random: Random, target: string, mix = KVS_FAULTS): Fault {
  let at = random.below(mix.reduce((sum, [weight]) => sum + weight, 0));
  for (const [weight, kind] of mix) {
    if (at < weight) return kind(cluster, random, target);
    at -= weight;
  }
  throw new Error('no fault kind was selected');
}
