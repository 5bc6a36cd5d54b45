import { mkdirSync } from 'node:fs';
import { KvsClient } from '@lolraft/kvs-client';
import { IDS, type Service } from './service.js';

export interface BadDay {
  readonly name: string;
  /** The kinds of service that can have it. Default: all. */
  readonly kinds?: RegExp;
  /** The views agree on all problems, which include these. If these are warnings, there is no error. */
  readonly problems: readonly string[];
  readonly alerts: readonly string[];
  readonly backup?: string;
  begin(service: Service): unknown;
  /** Without it, the next day begins from this one. */
  end?(service: Service): unknown;
}

const restart = (service: Service) => service.restart('n3');
const WARNING = ['LolRaftWarning'];
const OUTAGE = ['LolRaftUnhealthy', 'LolRaftNoRedundancy'];

export const BAD_DAYS: readonly BadDay[] = [
  { name: 'no fault', problems: [], alerts: [], backup: 'ok', begin: () => undefined },
  {
    name: 'a wrong clock, a certificate near its end, and a backup that has never worked',
    problems: ['warning/clock/n3', 'warning/expiry/n3', 'warning/archive/n3'],
    alerts: WARNING,
    backup: 'failing',
    begin(service) {
      service.issue('n3', 3);
      mkdirSync(service.path('broken'));
      service.cluster.file('broken/members', '');
      const slow = 'const { now } = Date; Date.now = () => now() - 20_000;';
      return service.restart('n3', { BACKUP_TO: service.path('broken') }, slow);
    },
  },
  {
    name: 'a key that a restart could not read',
    problems: ['warning/files/n3'],
    alerts: WARNING,
    begin: (service) => service.cluster.file('n3.key', 'half a file'),
    end(service) {
      service.issue('n3');
      return restart(service);
    },
  },
  {
    name: 'a container that is too small, and a program that often blocks its event loop',
    problems: ['warning/containerMemory/n3', 'warning/eventLoop/n3'],
    alerts: WARNING,
    begin(service) {
      const small = 'process.constrainedMemory = () => process.memoryUsage.rss() + 2 ** 20;';
      const block = 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 400)';
      return service.restart('n3', {}, `${small} setInterval(() => ${block}, 800).unref();`);
    },
    end: restart,
  },
  {
    name: 'a node whose own calls all fail',
    kinds: /^app|shards/,
    problems: ['error/credential/n3'],
    alerts: ['LolRaftUnhealthy'],
    begin: (service) =>
      service.restart('n3', { SHARD_TOKEN_FILE: service.cluster.file('old.token', `lol_ops_${'x'.repeat(43)}`) }),
    end: restart,
  },
  {
    name: 'a full store',
    kinds: /^kvs$/,
    problems: ['error/quota/n3'],
    alerts: ['LolRaftUnhealthy'],
    async begin(service) {
      await using client = new KvsClient(service.connection);
      for (const key of 'abcde') await client.put(key, 'x'.repeat(500_000));
      await service.restart('n3', { QUOTA_BYTES: String(2 * 1024 * 1024) });
    },
  },
  {
    name: 'a node that is down',
    problems: ['error/down/n3'],
    alerts: OUTAGE,
    begin: ({ cluster }) => cluster.kill('n3'),
  },
  {
    name: 'a lost majority',
    problems: ['error/noMajority', 'error/down/n2', 'error/down/n3'],
    alerts: OUTAGE,
    begin: ({ cluster }) => cluster.kill('n2'),
  },
  {
    name: 'the loss of all disks',
    problems: ['error/waiting/n1'],
    alerts: OUTAGE,
    backup: 'unknown',
    async begin(service) {
      await service.cluster.kill('n1');
      for (const id of IDS) service.cluster.wipe(id);
      await Promise.all(IDS.map((id) => service.restart(id)));
    },
  },
];
