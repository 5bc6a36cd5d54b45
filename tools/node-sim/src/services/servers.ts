// The two servers, through `serve` and their clients.
import { KVS } from '@lolraft/kvs';
import { asText, connect as connectKvs } from '@lolraft/kvs-client';
import { LOCK } from '@lolraft/lock';
import { connect as connectLock } from '@lolraft/lock-client';
import { serveApp } from '../world/launch.js';
import { Violation } from '../world/world.js';
import { keyOf, type Service } from './service.js';

/** The value of a write is the version of its key, which counts how often it was applied. */
export function kvsService(hasShards: boolean): Service {
  return {
    hasShards,
    mayDiffer: false,
    launch: (settings) => serveApp(KVS, settings, { quotaBytes: 2 ** 28, shards: hasShards ? 2 : undefined }),
    connect({ endpoints }) {
      const client = connectKvs(endpoints);
      return {
        write: (id) => client.put(`${keyOf(id)}/${id}`, `${id}`).then(() => '1'),
        async read() {
          const contents = new Map<number, string>();
          for await (const { value, version } of client.range({ prefix: '' }))
            contents.set(Number(asText(value)), `${version}`);
          return contents;
        },
      };
    },
  };
}

/** A restore keeps only quotas, so each write sets those of a namespace. It does that under a lock. */
export function lockService(): Service {
  return {
    hasShards: false,
    mayDiffer: false,
    launch: (settings) => serveApp(LOCK, settings),
    connect({ endpoints }) {
      const client = connectLock(endpoints, { owner: 'simulator', ttl: 3_000 });
      let lastToken = 0;
      return {
        async write(id) {
          const lock = await client.acquire('writer');
          if (lock.token <= lastToken) throw new Violation(`low token: ${lock.token} after ${lastToken}`);
          lastToken = lock.token;
          try {
            await client.setQuotas({ ...(await client.quotas()).quotas, sessions: id }, { namespace: `w${id}` });
          } finally {
            await lock.release();
          }
          return `${id}`;
        },
        async read(ids) {
          const contents = new Map<number, string>();
          const read = async (id: number): Promise<void> => {
            const { isOwn, quotas } = await client.quotas({ namespace: `w${id}` });
            if (isOwn) contents.set(id, `${quotas.sessions}`);
          };
          await Promise.all(ids.map(read));
          return contents;
        },
      };
    },
  };
}
