import { existsSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { projectOf, type Mutant } from './mutant.js';
import { runProcess } from './process.js';
import { MOCHA_TIMEOUT_MS, type RunOptions, runTests, type TestFailure } from './test-run.js';
import type { Workspace } from './workspace.js';

/** The test or seed that detected a mutant. */
export type Kill = TestKill | SeedKill;

/** The first test that failed with the mutant. */
export interface TestKill {
  readonly by: 'test';
  readonly project: string;
  /** Path within the project's `test`, without the extension, such as `log/append.test`. */
  readonly file: string;
  readonly title: string;
  readonly how: TestFailure['how'];
}

/** Simulator seeds that failed with the mutant. */
export interface SeedKill {
  readonly by: 'seeds';
  readonly first: number;
  readonly failed: number;
  /** Seeds that were run. */
  readonly of: number;
  /** Whether the last seed hung or crashed the simulator, which ended the run. */
  readonly broke: boolean;
}

/** The run of a killing test or seed without the mutant. */
export interface Baseline {
  /** The failure of the run. Undefined if it passes, as it must. */
  readonly failure?: string | undefined;
  /** How long the test took. Always measured if it has timed out with the mutant. */
  readonly milliseconds?: number | undefined;
}

/** Something that may kill mutants. */
export interface Suite {
  readonly name: string;
  /** Whether the suite covers the mutant's project. */
  covers(mutant: Mutant): boolean;
  /** Runs before the mutant is applied, with the mutant's previous kill. */
  prepare?(before: Kill): Promise<void>;
  /**
   * Runs with the mutant applied. Returns the kill, or undefined if the mutant survives.
   * @param before The previous kill, which is tried first.
   * @param timeoutMs The timeout of a test that sets none.
   */
  run(mutant: Mutant, before: Kill | undefined, timeoutMs: number): Promise<Kill | undefined>;
  /** Reruns the killing test without the mutant. */
  runBaseline(kill: Kill): Promise<Baseline>;
}

interface Stage {
  readonly project: string;
  /** Test files to skip, because they test a test suite or a document, are random, or compare with a stored trace. */
  readonly except?: RegExp;
  readonly only?: RegExp;
  /** The stage applies only to mutants of these source files. Default: all. */
  readonly sources?: RegExp;
}

const CORE: readonly Stage[] = [
  { project: 'packages/raft-core', only: /^node\/start-plan\b/, sources: /\/(start-plan|store-class)\./ },
  { project: 'packages/raft-testkit', only: /^sim\/revocations\b/, sources: /\/revocations/ },
  { project: 'packages/lolraft', only: /^groups\/security\b/, sources: /\/revocations/ },
  {
    project: 'packages/raft-testkit',
    only: /^sim\/empty-returns\b/,
    sources: /\/(renewal|promotion|removal|identity|membership)\.ts$/,
  },
  { project: 'packages/raft-core', only: /^consensus\/recovery\b/, sources: /\/recovery\// },
  { project: 'packages/raft-core', only: /^node\/group\/blank\b/, sources: /\/group\/group\.ts$/ },
  {
    project: 'packages/raft-core',
    only: /^consensus\/election\/apply-stall\b/,
    sources: /\/consensus\/(leadership|election\/(apply-stall|transfer))\.ts$/,
  },
  { project: 'packages/raft-core', except: /^docs\b/ },
  { project: 'packages/raft-testkit', except: /^sim\/(seeds|determinism)\b/ },
  { project: 'tools/integration', only: /^memory\b/ },
];
const LOCKS: Stage = { project: 'tools/node-sim', only: /^locks\b/ };
const OPERATOR_SQL: Stage = {
  project: 'tools/integration',
  only: /^raftctl-sql\b/,
  sources: /\/(operator-sql|host\/replica)/,
};
const OPERATING_CHANGES: Stage = {
  project: 'tools/integration',
  only: /^operating-changes\b/,
  sources: /\/(restore-plan|log-skip)/,
};
const RELOAD: Stage = { project: 'tools/integration', only: /^reload-in-handshake\b/ };
const KIT: Stage = { project: 'packages/transport-kit' };
const WS: Stage = { project: 'packages/transport-ws', except: /^broken-variants\b/ };
/** The conformance suite runs last: it is slowest, and mostly finds faults in code that the transports share. */
const GRPC: readonly Stage[] = [
  { project: 'packages/transport-grpc', except: /^(broken-variants|conformance)\b/ },
  { project: 'packages/transport-grpc', only: /^conformance\b/ },
];

/** The tests to run for the mutants of each project, cheapest effective ones first. */
const STAGES: Readonly<Record<string, readonly Stage[]>> = {
  'packages/raft-core': [
    { project: 'apps/lock', only: /^machine\/tokens\b/, sources: /\/after-restore/ },
    { project: 'packages/raft-client', only: /^feed\.test/, sources: /\/(feed\/|snapshot-creator)/ },
    { project: 'packages/raft-core', only: /^node\/init-archives\b/, sources: /\/bootstrap\/init/ },
    { project: 'tools/integration', only: /^erasure\.system/, sources: /\/erasure/ },
    { project: 'packages/app', only: /^changes\b/, sources: /\/evaluation/ },
    { project: 'packages/lolraft', only: /^groups\/clones\b/, sources: /\/copy-guard/ },
    { project: 'tools/node-sim', only: /^bootstrap\b/, sources: /\/bootstrap\/(init|sent-backup)/ },
    { project: 'apps/raftctl', only: /^init\b/, sources: /\/(restore-conflict|sent-backup|init\.)/ },
    ...CORE,
  ],
  'packages/raft-client': [
    { project: 'packages/raft-client', only: /^feed\.test/, sources: /\/feeds\./ },
    { project: 'packages/raft-client', only: /^archived-writes\b/, sources: /\/archived-writes/ },
    { project: 'packages/lolraft', only: /^sharded\/start\b/, sources: /\/identity/ },
    { project: 'packages/lock-client', except: /^chaos\b/, sources: /\/leases\// },
    { project: 'packages/raft-client' },
    { project: 'packages/sharding', only: /^client\b/, sources: /\/calls\.ts$/ },
  ],
  'packages/raft-testkit': [{ project: 'packages/raft-testkit', only: /^history\/(brute-force|known-histories)\b/ }],
  'packages/kvs-client': [{ project: 'packages/kvs-client', only: /^watch\b/ }],
  'packages/lock-client': [
    { project: 'packages/lock-client', except: /^chaos\b/ },
    { project: 'apps/lock', only: /^client\/(holders|work)\b/ },
  ],
  'packages/sharding': [
    { project: 'packages/sharding', only: /^host\b/, sources: /\/(conversion|check-members|initial-groups)/ },
    {
      project: 'packages/sharding',
      only: /^(reconcile\/(group-step|scheduler)|host\/local-replicas|directory)\b/,
      sources: /\/(reconcile|planner|directory)\/|\/(host-note|local-replicas)/,
    },
    { project: 'packages/sharding', only: /^switch\/service-switch\b/, sources: /\/(switch|directory)\// },
    { project: 'packages/sharding', only: /^switch\/switch\b/, sources: /\/(host-sharded-app|shard-group)\./ },
    {
      project: 'packages/sharding',
      only: /^declared\/deploys\b/,
      sources: /\/(move-coordinator|shard-shapes|local-reports)\./,
    },
    { project: 'packages/sharding', only: /^backup\/versions\b/, sources: /\/join-shards\./ },
    { project: 'packages/sharding' },
    { project: 'tools/node-sim', only: /^(moves|staged)\b/ },
  ],
  'packages/proto-kit': [{ project: 'packages/proto-kit' }],
  'packages/raft-wire': [{ project: 'packages/raft-wire', except: /^docs\b/ }, WS],
  'packages/storage-memory': [{ project: 'packages/storage-memory', except: /^broken-variants\b/ }],
  'packages/storage-kit': [{ project: 'packages/storage-kit' }, { project: 'packages/storage-rocksdb' }],
  'packages/storage-rocksdb': [{ project: 'packages/storage-rocksdb' }],
  'packages/storage-wal': [{ project: 'packages/storage-wal' }],
  'packages/snapshot-fs': [{ project: 'packages/snapshot-fs', only: /^archive\b/ }],
  'packages/snapshot-s3': [{ project: 'packages/snapshot-s3', only: /^archive\b/ }],
  'packages/data-directory': [{ project: 'packages/data-directory' }],
  'packages/transport-kit': [
    { project: 'packages/lolraft', only: /^declared\/async-context\b/, sources: /\/local-channel/ },
    { ...RELOAD, sources: /\/(peer-link|frame-transport|tls)\.ts$/ },
    KIT,
    { project: 'tools/integration', only: /^security\./, sources: /\/gate\.ts$/ },
    WS,
  ],
  'packages/transport-ws': [{ ...RELOAD, sources: /\/(own|mounted)-server\.ts$/ }, WS],
  'packages/transport-grpc': [{ ...RELOAD, sources: /\/listener\.ts$/ }, ...GRPC],
  'packages/raft-metrics': [{ project: 'packages/raft-metrics', only: /^(service|sample-codec|bucket-counts)\b/ }],
  'packages/app': [
    OPERATOR_SQL,
    { project: 'packages/lolraft', only: /^declared\/private-inputs\b/, sources: /\/working-state/ },
    { project: 'packages/sharding', only: /^declared\/group\b/, sources: /\/shard-replica/ },
    { project: 'packages/lolraft', only: /^sharded\/start\b/, sources: /\/assign-keys/ },
    {
      project: 'packages/app',
      only: /^(key-clock|changes\/memory)\b/,
      sources: /\/(idempotency|key-clock|json-copy|requests|evaluate|member-watch|growth|working-state)\./,
    },
    { project: 'packages/app-sqlite', only: /^closing\b/, sources: /\/machine\/machine\./ },
    { project: 'packages/app', only: /^bugs\b/, sources: /\/(guard\/|requests)/ },
    OPERATING_CHANGES,
    { project: 'apps/kvs', only: /^service\/checkpointer\b/, sources: /\/checkpointer/ },
    { project: 'apps/lock', only: /^service\/(session-keeper|leadership|deadlines)\b/, sources: /\/parts\// },
    { project: 'apps/kvs', only: /^service\b/, sources: /\/parts\// },
    {
      project: 'packages/app',
      only: /^(changes|newer-callers)\b/,
      sources: /\/(changes\/|requests|scheduler|command-promises)/,
    },
    { project: 'packages/app', only: /^effect-keys\b/ },
    { project: 'packages/sharding', only: /^backup\/effects\b/, sources: /\/(handler-runs|shard-replica)/ },
    { project: 'packages/sharding', only: /^backup\/versions\b/, sources: /\/shards\// },
    { project: 'packages/sharding', only: /^declared\b/, sources: /\/shards\// },
    { project: 'packages/app-sqlite', only: /^dropped-promises/, sources: /\/(runner|dropped-promises)/ },
    { project: 'packages/app' },
    { project: 'tools/integration', only: /^live-queries\b/, sources: /\/(live\/|client\/|read-set)/ },
    { project: 'packages/lolraft', only: /^declared\/deploy\b/ },
  ],
  'packages/app-sqlite': [
    OPERATOR_SQL,
    { project: 'packages/app-sqlite', only: /^exported-tasks\b/, sources: /\/import-tasks/ },
    { project: 'packages/app-sqlite', only: /^dump\b/, sources: /\/store\/(dump|folder)\./ },
    { project: 'packages/app-sqlite', only: /^(changes|named-migrations)\.test/ },
    { project: 'packages/app-sqlite', except: /^(chapter|cluster|node-sqlite)\b/ },
  ],
  'packages/lolraft': [
    { project: 'packages/lolraft', only: /^declared\/restored-database\b/, sources: /\/restored-database/ },
    { project: 'packages/lolraft', only: /^groups\/security\b/, sources: /\/open-groups/ },
    { project: 'packages/lolraft', only: /^groups\/deletion\b/, sources: /\/groups\/deletions/ },
    { project: 'packages/lolraft', only: /^groups\/restore\b/, sources: /\/groups\/(creator|restore)/ },
    { project: 'packages/lolraft', only: /^groups\/(lost-disks|used-names)\b/, sources: /\/groups\// },
    { project: 'packages/lolraft', only: /^groups\/cluster\b/, sources: /\/groups\// },
    { project: 'packages/lolraft', only: /^raft-app\b/, sources: /\/(raft-app\/|network)/ },
    { project: 'packages/lolraft', only: /^(grown-members|manual-bootstrap|dev\/edits)\b/ },
  ],
  'packages/app-bridge': [{ project: 'packages/app-bridge', except: /^python\b/ }],
  'packages/node': [
    { project: 'packages/node', only: /^renumber\b/, sources: /\/renumber/ },
    { project: 'packages/lolraft', only: /^raft-app\/restore\b/, sources: /\/renumber/ },
    { project: 'packages/node', only: /^group-lists\b/, sources: /\/archive\/group-/ },
    {
      project: 'packages/node',
      only: /^(archived-log|archive-rules|own-log|log-tree|choose-history|retention|replay-start|restart-check)\b/,
      sources: /\/archive\//,
    },
    { project: 'packages/lolraft', only: /^archive\/stopping\b/, sources: /\/archive\/archiver/ },
    { project: 'packages/lolraft', only: /^archive\/archiving\b/, sources: /\/archive\/(archiver|log-upload|own-log)/ },
    { project: 'packages/lolraft', only: /^archive\/histories\b/, sources: /\/archive\/(.*histor|bootstrap)/ },
    { project: 'packages/lolraft', only: /^archive\b/, sources: /\/archive\// },
    { project: 'packages/cli', only: /^backup\b/, sources: /\/run-node/ },
    { project: 'packages/node', only: /^node-security\b/, sources: /\/node-security/ },
    { project: 'packages/node', only: /^(http|health)\b/ },
  ],
  'packages/cli': [
    { project: 'packages/cli', only: /^backup\b/, sources: /\/backup\// },
    { project: 'apps/kvs', only: /^process\/disks\/old-copy\b/, sources: /\/(lost-seat|old-copy)/ },
  ],
  'apps/raftctl': [
    { project: 'apps/raftctl', only: /^offline\b/, sources: /\/log-skip/ },
    OPERATING_CHANGES,
    { project: 'tools/integration', only: /^archive\/restarts\b/, sources: /\/compact-command/ },
    { project: 'apps/raftctl', only: /^offline\b/ },
  ],
  'apps/kvs': [
    { project: 'apps/kvs', only: /^etcd\/auth\/etcd-hashes\b/, sources: /\/users\/users\./ },
    { project: 'apps/kvs', only: /^watch\/after-restore\b/, sources: /\/logged-advance\./ },
    {
      project: 'apps/kvs',
      only: /^shards\/restored-shards\b/,
      sources: /\/(restored-shards|shard-plan|sharded-app)\./,
    },
    { project: 'apps/kvs', only: /^etcd\/methods\/lease-relay\b/, sources: /\/lease-relay/ },
    {
      project: 'apps/kvs',
      only: /^etcd\/auth\/(security|port-certificate)\b/,
      sources: /\/etcd\/(server|.*members)\.ts$/,
    },
    {
      project: 'apps/kvs',
      only: /^snapshot\/restored-state\b/,
      sources: /\/(machine\/app|restored-state|logged-advance)\./,
    },
    { project: 'apps/kvs', only: /^(http2|grpc)\b/, sources: /\/api\/(http2|grpc|memory)\// },
    { project: 'apps/kvs', only: /^etcd\/gateway\/http2-routes/, sources: /\/http-call/ },
    { project: 'apps/kvs', only: /^api\/(chunks|large-writes|response-bounds)/, sources: /\/memory\// },
    { project: 'apps/kvs', only: /^values\b/, sources: /\/values\// },
    { project: 'apps/kvs', only: /^values\/salvage/, sources: /\/state\/(compare|response-keys)/ },
    { project: 'apps/kvs', only: /^shards\/joined-store/, sources: /\/(joined-store|record-spool)/ },
    { project: 'apps/kvs', only: /^(watch\b|etcd\/methods\/watch)/, sources: /\/watch|\/(app|state\/store)\.ts$/ },
    {
      project: 'apps/kvs',
      only: /^etcd\/backup\/(import|bolt-file)\./,
      sources: /\/etcd\/backup\/|\/bcrypt|\/users-items/,
    },
    { project: 'apps/kvs', only: /^shards\/(moving-leases|lease-sweeper)/, sources: /\/(store-leases|lease-sweeper)/ },
    { project: 'apps/kvs', only: /^etcd\/methods\/lease-renewals/, sources: /\/lease-renewals/ },
    { project: 'apps/kvs', only: /^state\/lease-aliases/, sources: /\/(lease-aliases|machine|shown-leases)\.ts$/ },
    { project: 'apps/kvs', only: /^etcd\/methods\/lease-ids/, sources: /\/lease-ids/ },
    {
      project: 'apps/kvs',
      only: /^etcd\/readiness/,
      sources: /\/(readiness|etcd\/service|waiting-streams|app|watch-stream)\.ts$/,
    },
    { project: 'apps/kvs', only: /^etcd\/methods\/lease-lists/, sources: /\/etcd\/.*\/leases/ },
    { project: 'apps/kvs', only: /^etcd\/gateway\/web\b/, sources: /\/gateway\/(websocket|cors)/ },
    { project: 'apps/kvs', only: /^etcd\/methods\/long-range/, sources: /\/etcd\/|\/views/ },
    { project: 'apps/kvs', only: /^api\/(chunks|large-writes|response-bounds)/, sources: /\/api\// },
    { project: 'apps/kvs', only: /^state\/large-deletes/, sources: /\/state\/(large-deletes|transaction)/ },
    { project: 'apps/kvs', only: /^etcd\/follower/, sources: /\/node-app/ },
    { project: 'apps/kvs', only: /^(app|quota|state|snapshot|http|json)\b/ },
    { project: 'apps/kvs', only: /^service\b/ },
  ],
  'apps/lock': [
    { project: 'apps/lock', only: /^cli\/run-holding\b/, sources: /\/cli\// },
    { project: 'apps/lock', only: /^(machine|service)\b/, except: /^service\/(real-transports|cost)\b/ },
    LOCKS,
  ],
};

/** Only the lock service's simulator tests, to measure what they detect compared with the directed tests. */
export const LOCK_STAGES: Readonly<Record<string, readonly Stage[]>> = {
  'apps/lock': [LOCKS],
  'packages/lock-client': [LOCKS],
};

function stagesOf(stages: Readonly<Record<string, readonly Stage[]>>, mutant: Mutant): readonly Stage[] {
  const file = mutant.edits[0]?.file ?? '';
  return (stages[projectOf(mutant)] ?? []).filter(({ sources }) => sources?.test(file) !== false);
}

const testKey = ({ project, file, title }: TestKill): string => `${project} ${file} ${title}`;

/** Projects whose tests use real disks, sockets and clocks. A failure there counts only if it repeats. */
const REAL_TIME =
  /raftctl|transport-ws|transport-grpc|app-bridge|storage-rocksdb|storage-wal|data-directory|integration/;
const ATTEMPTS = 3;

const TEST_SOURCE = /\.(test|system)\.ts$/;

/** Lists a stage's tests from the sources, so that the compiled leftover of a deleted test kills nothing. */
function testsIn(workspace: Workspace, { project, except, only }: Stage): string[] {
  const folder = path.join(workspace.root, project, 'test');
  if (!existsSync(folder)) throw new Error(`${project} has no compiled tests: build first`);
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => TEST_SOURCE.test(name) && except?.test(name) !== true && only?.test(name) !== false)
    .map((name) => name.slice(0, -'.ts'.length))
    .sort();
}

/** Randomized tests run last: they kill many mutants, but say little about the cause. */
const RANDOM = /^(consensus\/explore|kill|fuzz|machine\/(model|sim|cost))\b/;

/** Ranks a test for a mutant: tests named after the changed file come first, then those in the same folder. */
function distance(mutant: Mutant, test: string): number {
  if (RANDOM.test(test)) return 3;
  const source = (mutant.edits[0]?.file ?? '').replace(/^.*?\/src\//, '').replace(/\.ts$/, '');
  if (path.parse(test).name === path.basename(source)) return 0;
  return path.dirname(test) === path.dirname(source) ? 1 : 2;
}

interface Failed {
  readonly kill: TestKill;
  /** The test's failure message. */
  readonly message: string;
}

/** The tests of the mutant's project and of the projects that use it. */
export class Tests implements Suite {
  readonly name: string;
  readonly #workspace: Workspace;
  readonly #stages: Readonly<Record<string, readonly Stage[]>>;
  /** Test files that are known to pass without any mutant. */
  readonly #green = new Set<string>();
  /** Whether a test passes without any mutant and without the other tests of its file, by `testKey`. */
  readonly #passesAlone = new Map<string, boolean>();
  /** The kills by a test that ran without the other tests of its file. */
  readonly #killedAlone = new WeakSet<Kill>();

  /** With custom `stages`, the suite covers only their projects. */
  constructor(workspace: Workspace, name = 'tests', stages = STAGES) {
    this.name = name;
    this.#workspace = workspace;
    this.#stages = stages;
  }

  covers(mutant: Mutant): boolean {
    return this.#stages === STAGES || projectOf(mutant) in this.#stages;
  }

  /** Finds out whether the previous killing test can run alone, which takes a fraction of its file's time. */
  async prepare(before: Kill): Promise<void> {
    if (before.by !== 'test' || this.#passesAlone.has(testKey(before))) return;
    if (!testsIn(this.#workspace, before).includes(before.file)) return;
    const { failure, milliseconds } = await this.#measure(before, before.title);
    this.#passesAlone.set(testKey(before), failure === undefined && milliseconds !== undefined);
  }

  async run(mutant: Mutant, before: Kill | undefined, timeoutMs: number): Promise<Kill | undefined> {
    const hint = before?.by === 'test' ? before : undefined;
    if (hint !== undefined && this.#passesAlone.get(testKey(hint)) === true) {
      const failed = await this.#run(hint.project, [hint.file], { timeoutMs, only: hint.title });
      if (failed?.kill.title === hint.title) {
        this.#killedAlone.add(failed.kill);
        return failed.kill;
      }
    }
    if (hint !== undefined && testsIn(this.#workspace, hint).includes(hint.file)) {
      const failed = await this.#run(hint.project, [hint.file], { timeoutMs });
      if (failed !== undefined) return failed.kill;
    }
    for (const stage of stagesOf(this.#stages, mutant)) {
      const files = testsIn(this.#workspace, stage)
        .filter((file) => hint?.project !== stage.project || file !== hint.file)
        .sort((a, b) => distance(mutant, a) - distance(mutant, b));
      const failed = await this.#run(stage.project, files, { timeoutMs });
      if (failed !== undefined) return failed.kill;
    }
    return undefined;
  }

  async runBaseline(kill: Kill): Promise<Baseline> {
    if (kill.by !== 'test') return {};
    const key = `${kill.project} ${kill.file}`;
    const isAlone = this.#killedAlone.has(kill);
    // An earlier pass does not count for a hang: the machine may just be slow right now.
    if (kill.how !== 'hangs' && (isAlone || this.#green.has(key))) return {};
    const baseline = await this.#measure(kill, isAlone ? kill.title : undefined);
    if (!isAlone && baseline.failure === undefined) this.#green.add(key);
    return baseline;
  }

  /** Runs the file of a kill, or one test of it. If no test has the title `only`, the result has no duration. */
  async #measure(kill: TestKill, only: string | undefined): Promise<Baseline> {
    const durations = new Map<string, number>();
    const failed = await this.#run(kill.project, [kill.file], {
      timeoutMs: MOCHA_TIMEOUT_MS,
      only,
      onDuration: (title, milliseconds) => durations.set(title, Math.max(milliseconds, durations.get(title) ?? 0)),
    });
    // If the whole file has run, the failing test may be another than the killing one.
    const failure = failed && `${failed.kill.title}: ${failed.message}`;
    if (only !== undefined) return { failure, milliseconds: durations.get(only) };
    // A hook has no duration of its own, so the longest one stands in for it.
    return { failure, milliseconds: durations.get(kill.title) ?? Math.max(...durations.values()) };
  }

  #file(project: string, test: string): string {
    return path.join(this.#workspace.root, project, 'dist/test', `${test}.js`);
  }

  async #run(project: string, tests: readonly string[], options: RunOptions): Promise<Failed | undefined> {
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      const failed = await this.#runOnce(project, tests, options);
      if (failed === undefined || !REAL_TIME.test(project)) return failed;
      if ((await this.#runOnce(project, [failed.kill.file], options))?.kill.title === failed.kill.title) return failed;
    }
    throw new Error(`tests of ${project} fail intermittently: the machine is too busy, or they are flaky`);
  }

  async #runOnce(project: string, tests: readonly string[], options: RunOptions): Promise<Failed | undefined> {
    const cwd = path.join(this.#workspace.root, project);
    const failure = await runTests(
      cwd,
      tests.map((test) => this.#file(project, test)),
      options,
    );
    if (failure === undefined) return undefined;
    const file = path.relative(path.join(cwd, 'dist/test'), failure.file).replaceAll(path.sep, '/');
    const { title, how, message } = failure;
    return { kill: { by: 'test', project, file: file.slice(0, -'.js'.length), title, how }, message };
  }
}

/** The simulator counts as hung after this long without output. A seed takes well under a second. */
const SEED_SILENCE_MS = 60_000;

/**
 * Runs a fixed number of simulator seeds. Disks and networks are simulated, so it covers only the core and the driver.
 */
export class Simulator implements Suite {
  readonly name = 'simulator';
  readonly #workspace: Workspace;
  readonly #seeds: number;
  readonly #countAll: boolean;

  /** @param countAll Run every seed, to see how many kill; otherwise up to the first. */
  constructor(workspace: Workspace, seeds: number, countAll: boolean) {
    this.#workspace = workspace;
    this.#seeds = seeds;
    this.#countAll = countAll;
  }

  covers(mutant: Mutant): boolean {
    return projectOf(mutant) === 'packages/raft-core';
  }

  async run(): Promise<Kill | undefined> {
    return this.#run(`1..${String(this.#seeds)}`);
  }

  async runBaseline(kill: Kill): Promise<Baseline> {
    if (kill.by !== 'seeds') return {};
    const failed = await this.#run(`${String(kill.first)}..${String(kill.first)}`);
    return { failure: failed && `seed ${String(kill.first)} fails` };
  }

  async #run(seeds: string): Promise<SeedKill | undefined> {
    const cli = path.join(this.#workspace.root, 'packages/raft-testkit/dist/src/cli/lol-sim.js');
    const failed: number[] = [];
    let of = 0;
    const args = [cli, '--seeds', seeds, '--json', ...(this.#countAll ? ['--keep-going'] : [])];
    const { silent, status } = await runProcess(process.execPath, args, {
      cwd: this.#workspace.root,
      silenceMs: SEED_SILENCE_MS,
      linesFrom: 'stdout',
      onLine: (line) => {
        const { seed, violation } = JSON.parse(line) as { seed?: number; violation?: unknown };
        if (seed === undefined) return;
        of++;
        if (violation !== undefined) failed.push(seed);
      },
    });
    const broke = silent || (status !== 0 && failed.length === 0);
    if (broke) failed.push(Number(seeds.split('..')[0]) + of++);
    const [first] = failed;
    return first === undefined ? undefined : { by: 'seeds', first, failed: failed.length, of, broke };
  }
}
