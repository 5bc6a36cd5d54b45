// What to do instead, for the flags, variables and directories of etcd that kvs does not take.
import { existsSync } from 'node:fs';
import path from 'node:path';
import { environmentName } from '@lolraft/cli/serve/internal';

/** The advice for each refused flag of etcd. The table in docs/reference/etcd.md has the same rows. */
const COUNTERPARTS: readonly (readonly [flags: readonly string[], advice: string])[] = [
  [['--advertise-client-urls'], 'use --etcd-members, which lists all members'],
  [['--listen-peer-urls'], 'use --listen, with one host and port'],
  [
    ['--peer-cert-file', '--peer-key-file'],
    "use --tls-cert and --tls-key, and --tls-node-name for the pattern of the nodes' names",
  ],
  [['--peer-trusted-ca-file', '--peer-client-cert-auth'], 'use --tls-ca: nodes with TLS always check each other'],
  [['--peer-cert-allowed-cn', '--peer-cert-allowed-hostname'], 'use --tls-node-name: each node needs its own name'],
  [['--auto-tls', '--peer-auto-tls'], 'make certificates with "raftctl cert"'],
  [['--listen-metrics-urls'], 'use --http-listen, with one host and port'],
  [['--listen-client-http-urls'], 'use --etcd-listen, which serves both gRPC and JSON'],
  [['--election-timeout'], 'use --election-timeout-min and --election-timeout-max'],
  [['--snapshot-count'], 'use --snapshot-entries'],
  [['--snapshot-catchup-entries'], 'use --snapshot-trailing'],
  [['--max-snapshots'], 'use --snapshot-keep'],
  [['--max-request-bytes'], 'use --max-value-bytes, which limits each value'],
  [
    ['--auto-compaction-retention', '--auto-compaction-mode'],
    'use --history-time with a unit, such as 1h, or "kvs history" for a number of revisions',
  ],
  [['--config-file'], 'use --config, with a JSON file'],
  [
    ['--discovery', '--discovery-srv', '--discovery-token', '--discovery-endpoints'],
    'use --members, or --join for a new node',
  ],
  [['--force-new-cluster'], 'run "raftctl recover"'],
  [['--wal-dir', '--max-wals'], 'remove it: the log is in --data-dir, and snapshots compact it'],
  [['--logger', '--log-outputs', '--log-format'], 'remove it: the log is JSON, on standard output'],
  [['--debug'], 'use --log-level debug'],
  [['--metrics'], 'remove it: --http-listen serves all metrics'],
  [['--pre-vote', '--strict-reconfig-check', '--enable-grpc-gateway'], 'remove it: this is always on'],
  [['--experimental-initial-corrupt-check', '--corrupt-check-time'], 'remove it: the nodes always compare their data'],
  [['--cipher-suites', '--tls-min-version'], "remove it: the minimum is TLS 1.2, with Node's ciphers"],
  [['--max-txn-ops', '--auth-token', '--auth-token-ttl', '--bcrypt-cost'], 'remove it: this cannot be set'],
  [['--watch-progress-notify-interval', '--experimental-watch-progress-notify-interval'], 'remove it: it is 5 seconds'],
  [['--enable-v2', '--enable-pprof', '--proxy', '--feature-gates'], 'remove it: kvs lacks this feature'],
];

export const REFUSED_ETCD_FLAGS: ReadonlyMap<string, string> = new Map(
  COUNTERPARTS.flatMap(([flags, advice]) => flags.map((flag) => [flag, `is a flag of etcd; ${advice}`] as const)),
);

/**
 * The variables of `environment` that etcd reads for `flags`, or for a refused flag. Others, such as the
 * `ETCD_SERVICE_HOST` of Kubernetes, are no settings.
 */
export function etcdVariables(environment: NodeJS.ProcessEnv, flags: readonly string[]): string[] {
  const names = [...flags, ...REFUSED_ETCD_FLAGS.keys()].map((flag) => environmentName('ETCD', { flag }));
  return names.filter((name) => environment[name] !== undefined).sort();
}

/** Explains how to import a data directory of etcd, or its folder `member`. Undefined for any other directory. */
export function explainEtcdDirectory(directory: string): string | undefined {
  if (!['member/snap/db', 'snap/db'].some((each) => existsSync(path.resolve(directory, each)))) return undefined;
  return (
    `${directory} is a data directory of etcd. To import its data, start each member with an empty --data-dir (on ` +
    `loopback, also with --bootstrap manual), and run "raftctl init --from FILE". FILE is from ` +
    '"etcdctl snapshot save"'
  );
}
