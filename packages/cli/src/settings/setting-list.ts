import { DEFAULT_STORAGE } from '@lolraft/data-directory/names';
import { DEFAULT_COMPACTION, DEFAULT_CONSENSUS_OPTIONS } from '@lolraft/raft-core/internal';
import { DEFAULT_DRAIN_TIMEOUT, DEFAULT_JOIN_TIMEOUT, DEFAULT_SHUTDOWN_TIMEOUT } from './defaults.js';
import type { NodeApp } from '../serve/node-app.js';
import type { Setting, Settings } from './settings.js';

/** The settings that all apps share. */
const COMMON: readonly Setting<keyof Settings>[] = [
  { key: 'id', flag: '--id <id>', description: 'the name of this node, one of the members' },
  { key: 'dataDir', flag: '--data-dir <path>', description: 'folder for the data (default: data/<id>)' },
  {
    key: 'listen',
    flag: '--listen <host:port>',
    description: 'host and port to listen on (default: those of this member)',
  },
  {
    key: 'advertise',
    flag: '--advertise <url>',
    description: 'address for other nodes and clients, if it differs from --listen (default: that of this member)',
  },
  {
    key: 'members',
    flag: '--members <list>',
    description: 'the first members: n1=ws://127.0.0.1:7001,n2=... (or grpc:)',
  },
  {
    key: 'bootstrap',
    flag: '--bootstrap <auto|manual>',
    description:
      'how a new cluster begins: once all its members have met, or only by "raftctl init" ' +
      '(default: auto if all members, and all ports that serve data, are on loopback)',
  },
  {
    key: 'autoRenew',
    flag: '--auto-renew <true|false>',
    description: 'take a member back that returns with an empty data directory (default: true)',
  },
  {
    key: 'join',
    flag: '--join <list>',
    description:
      'add this node to a running cluster: addresses of some of its members; the node waits until it is added, ' +
      'and --members and --restore create nothing',
  },
  {
    key: 'joinTimeout',
    flag: '--join-timeout <time>',
    description: `how long to try to reach one of them (default: ${DEFAULT_JOIN_TIMEOUT})`,
  },
  {
    key: 'clusterName',
    flag: '--cluster-name <name>',
    description: 'name of the cluster, part of its identity (default: the name of the app)',
  },
  {
    key: 'clusterToken',
    flag: '--cluster-token <token>',
    description: 'distinguishes clusters with the same name and members; not a secret (default: none)',
  },
  {
    key: 'clusterId',
    flag: '--cluster-id <id>',
    description: 'join the cluster with this id (see raftctl info), instead of name, token and first members',
  },
  {
    key: 'initial',
    flag: '--initial <new|existing>',
    description:
      'with an empty data folder: start a new cluster, or join an existing one (default: new; ' +
      'existing with --cluster-id)',
  },
  {
    key: 'groups',
    flag: '--groups <list>',
    description: 'Raft groups to run, each with its own data (default: main)',
  },
  {
    key: 'storage',
    flag: '--storage <wal|rocksdb|memory>',
    description:
      'storage of a new data directory; with memory, all data is lost when the process ends (default: ' +
      `${DEFAULT_STORAGE}, or the storage of an existing directory)`,
  },
  {
    key: 'heartbeatInterval',
    flag: '--heartbeat-interval <time>',
    description:
      'time between heartbeats of the leader; same value on all nodes (default: ' +
      `${DEFAULT_CONSENSUS_OPTIONS.heartbeatInterval})`,
  },
  {
    key: 'electionTimeoutMin',
    flag: '--election-timeout-min <time>',
    description:
      'shortest silence of the leader before an election; same value on all nodes (default: ' +
      `${DEFAULT_CONSENSUS_OPTIONS.electionTimeoutMin})`,
  },
  {
    key: 'electionTimeoutMax',
    flag: '--election-timeout-max <time>',
    description: `upper bound of the election timeout (default: ${DEFAULT_CONSENSUS_OPTIONS.electionTimeoutMax})`,
  },
  { key: 'tlsCert', flag: '--tls-cert <file>', description: 'PEM certificate; with it the node speaks wss: or grpcs:' },
  { key: 'tlsKey', flag: '--tls-key <file>', description: 'PEM key of the certificate' },
  {
    key: 'tlsCa',
    flag: '--tls-ca <file>',
    description: 'PEM certificate of the authority that signs those of peers and clients',
  },
  {
    key: 'tlsNodeName',
    flag: '--tls-node-name <pattern>',
    description: 'the name that the certificate of node {node} must have (default: URI:lol://node/{node})',
  },
  {
    key: 'tlsRequire',
    flag: '--tls-require <peers|everybody>',
    description: 'who must present a certificate: only other nodes, or clients too (default: peers)',
  },
  {
    key: 'accessFile',
    flag: '--access-file <file>',
    description:
      'file with the tokens and certificates that may call the node, and their roles (default: ' +
      'every caller may do everything, and beyond loopback needs a certificate of --tls-ca)',
  },
  {
    key: 'insecure',
    flag: '--insecure <true|false>',
    description:
      'serve data beyond loopback without TLS or credentials, in a network that something else protects; ' +
      '--access-file still applies (default: false)',
  },
  {
    key: 'snapshots',
    flag: '--snapshots <place>',
    description:
      'where to store snapshots: dir:PATH, s3://BUCKET/PREFIX (credentials as for every AWS tool), ' +
      'or none (default: dir:<data-dir>/snapshots)',
  },
  {
    key: 'snapshotEntries',
    flag: '--snapshot-entries <n>',
    description: `take a snapshot after this many entries of the log (default: ${DEFAULT_COMPACTION.entries})`,
  },
  {
    key: 'snapshotBytes',
    flag: '--snapshot-bytes <bytes>',
    description:
      `or after this many bytes, but not before the log has grown by ${DEFAULT_COMPACTION.growth} times the last ` +
      `snapshot (default: ${DEFAULT_COMPACTION.bytes})`,
  },
  {
    key: 'snapshotTrailing',
    flag: '--snapshot-trailing <n>',
    description:
      'entries to keep after a snapshot, for nodes that are a little behind (default: ' +
      `${DEFAULT_COMPACTION.trailingEntries})`,
  },
  {
    key: 'snapshotKeep',
    flag: '--snapshot-keep <n>',
    description: `snapshots to keep (default: ${DEFAULT_COMPACTION.keep})`,
  },
  { key: 's3Endpoint', flag: '--s3-endpoint <url>', description: 'URL of an S3 server that is not AWS' },
  { key: 's3Region', flag: '--s3-region <name>', description: 'the region of the bucket' },
  {
    key: 's3PathStyle',
    flag: '--s3-path-style <true|false>',
    description: 'always put the bucket into the path of the URL, not into its host name (default: false)',
  },
  {
    key: 'leases',
    flag: '--leases <true|false>',
    description:
      'a new cluster may answer reads from a lease, which relies on clocks; same value on each member, ' +
      'ignored later (default: false)',
  },
  {
    key: 'forward',
    flag: '--forward <true|false>',
    description: 'forward writes to the leader, instead of only naming it (default: false)',
  },
  {
    key: 'backupTo',
    flag: '--backup-to <location>',
    description:
      'continuous backup to a folder that all members share, or to s3://BUCKET/PREFIX, ' +
      'which may end with ?endpoint=URL&region=NAME&pathStyle=true (default: none)',
  },
  { key: 'backupEvery', flag: '--backup-every <time>', description: 'between two complete backups (default: 24h)' },
  {
    key: 'backupKeep',
    flag: '--backup-keep <n>',
    description: 'keep at least this many backups (default: 7, or fewer if --backup-retention needs fewer)',
  },
  {
    key: 'backupRetention',
    flag: '--backup-retention <time>',
    description: 'for how long each entry can be restored, such as 30d (default: --backup-keep times --backup-every)',
  },
  {
    key: 'backupPrune',
    flag: '--backup-prune <true|false>',
    description: 'false deletes nothing from the archive, as a locked bucket needs (default: true)',
  },
  {
    key: 'backupRestoreIfEmpty',
    flag: '--backup-restore-if-empty <true|false>',
    description: 'if all members are empty, restore the latest state of this cluster name (default: false)',
  },
  {
    key: 'restore',
    flag: '--restore <file>',
    description:
      'start a new cluster from this saved snapshot or archive; the same on each member unless bootstrap is manual; ' +
      'ignored later',
  },
  {
    key: 'restoreAt',
    flag: '--restore-at <date>',
    description: 'the state at this date, such as 2030-01-31T12:00:00Z (default: the latest)',
  },
  { key: 'restoreBefore', flag: '--restore-before <index>', description: 'or the state just before this entry' },
  { key: 'restoreCluster', flag: '--restore-cluster <id>', description: 'its name or id, if the archive has several' },
  {
    key: 'restoreAcceptDifferences',
    flag: '--restore-accept-differences <true|false>',
    description: 'go on if the replay gives other results than the cluster had, and log those entries (default: false)',
  },
  {
    key: 'restoreIndex',
    flag: '--restore-index <index>',
    description:
      'first index of its log, above every index of the old cluster; same value on each member (default: ' +
      'at least 2^40 above the snapshot)',
  },
  {
    key: 'httpListen',
    flag: '--http-listen <host:port>',
    description:
      'serve /livez, /readyz and /metrics here; with a port alone, only for this machine (default: not served)',
  },
  {
    key: 'httpTls',
    flag: '--http-tls <off|server|mutual>',
    description: 'serve them over TLS: to everyone, or only to callers with a certificate of --tls-ca (default: off)',
  },
  {
    key: 'httpNames',
    flag: '--http-names <list>',
    description:
      'further host names at which a JSON API without TLS or --access-file responds (default: only IP addresses, ' +
      'localhost, and the names in other settings)',
  },
  {
    key: 'statusPage',
    flag: '--status-page <true|false>',
    description: 'serve a web page at /status of --http-listen, to all who may read /metrics (default: false)',
  },
  {
    key: 'drainDelay',
    flag: '--drain-delay <time>',
    description: 'after SIGTERM, keep serving for this long, but report "not ready" (default: 0)',
  },
  {
    key: 'drainTimeout',
    flag: '--drain-timeout <time>',
    description: `then hand over leadership, and give open calls this long to end (default: ${DEFAULT_DRAIN_TIMEOUT})`,
  },
  {
    key: 'shutdownTimeout',
    flag: '--shutdown-timeout <time>',
    description: `after this long in all, end at once with exit code 4 (default: ${DEFAULT_SHUTDOWN_TIMEOUT})`,
  },
  {
    key: 'logLevel',
    flag: '--log-level <level>',
    description: 'trace, debug, info, warn, error, fatal or silent (default: info)',
  },
];

/** The common settings, followed by the app's own. */
export function settingsOf<Own extends object>({ settings }: NodeApp<Own>): readonly Setting[] {
  return [...COMMON, ...settings];
}
