// npm run soak: runs the tests that are too slow for every change. Continues after a failure, and then exits with 1.
// `--only NAME,...` selects steps, `--scale 0.1` shortens each, and `--write` records them in .ci/soak.json.
// `--page` prints docs/reference/soak.md.
import { spawn } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { cpus, totalmem } from 'node:os';
import path from 'node:path';
import { isDeepStrictEqual, parseArgs } from 'node:util';
import { build } from './build.mjs';
import { installIfNeeded } from './install.mjs';
import { root } from './projects.mjs';
import { pageOf, RECORD, recordOf, resultOf, testedCommit } from './soak-report.mjs';

const USAGE = 'npm run soak -- [--only NAME,...] [--scale SHARE] [--write] [--page] [--help]';
const SEED = String(Date.now() % 1e9);

/** `resultLines` matches the output lines with a step's result. `prepare` resolves to more variables. */
function steps(scale) {
  const count = (full) => String(Math.max(1, Math.round(full * scale)));
  // One process at a time shows the tests' output, which has their figures.
  const npm = (...args) => ['npm', 'run', '--silent', 'test:all', '--', '--jobs=1', ...args];
  return [
    {
      name: 'walks',
      what: 'random walks over bare cores, with changes of membership',
      command: npm('packages/raft-core', '--grep', 'random walks'),
      env: { SEEDS: `1..${count(50_000)}` },
      resultLines: /passed,|FAILED|seed \d+/,
    },
    {
      name: 'properties',
      what: 'all properties of the packages, with cases that no run has tried before',
      command: npm('packages'),
      env: { LOL_SEED: 'fresh' },
      resultLines: /passed,|FAILED|seed/,
    },
    {
      name: 'simulator',
      what: 'whole hosts in the simulator, with new seeds',
      command: [
        'node',
        'packages/raft-testkit/bin/lol-sim.mjs',
        '--seeds',
        'fresh',
        '--for',
        count(1_800),
        '--keep-going',
      ],
      resultLines: /passed,|FAILED/,
    },
    {
      name: 'simulator-durable',
      what: 'apps with durable state in the simulator, with new seeds',
      command: [
        ...['node', 'packages/raft-testkit/bin/lol-sim.mjs', '--durable'],
        ...['--seeds', 'fresh', '--for', count(900), '--keep-going'],
      ],
      resultLines: /passed,|FAILED/,
    },
    {
      name: 'simulator-reserve',
      what: 'full disks and their reserve in the simulator, with new seeds',
      command: [
        ...['node', 'packages/raft-testkit/bin/lol-sim.mjs', '--reserve'],
        ...['--seeds', 'fresh', '--for', count(300), '--keep-going'],
      ],
      resultLines: /passed,|FAILED/,
    },
    {
      name: 'simulator-nodes',
      what: 'whole nodes through faults, deploys, recoveries and restores',
      command: ['node', 'tools/node-sim/dist/src/main.js', '--seeds', `1..${count(3_000)}`],
      resultLines: /passed,|FAILED/,
    },
    {
      name: 'simulator-locks',
      what: 'more seeds of the lock service in the simulation of whole nodes',
      command: ['node', 'tools/node-sim/dist/src/main.js', '--scenario', 'locks', '--seeds', `1..${count(5_000)}`],
      resultLines: /passed,|FAILED/,
    },
    {
      name: 'simulator-changes',
      what: 'declared apps with different code on each node, through faults, deploys and restores',
      // A third of the seeds of `simulator-nodes` choose this scenario, so this step's seeds begin after them.
      command: [
        'node',
        'tools/node-sim/dist/src/main.js',
        '--scenario',
        'changes',
        '--seeds',
        `3001..${3_000 + Number(count(1_000))}`,
      ],
      resultLines: /passed,|FAILED/,
    },
    {
      name: 'simulator-reshard',
      what: 'a sharded app through splits, merges, deploys and the end of its log of calls, on three and six hosts',
      command: ['node', 'tools/node-sim/dist/src/main.js', '--scenario', 'reshard', '--seeds', `1..${count(2_000)}`],
      resultLines: /passed,|FAILED/,
    },
    {
      name: 'simulator-apps',
      what: 'apps and migrations that the seed draws, compared with plain objects or plain SQLite',
      command: ['node', 'tools/node-sim/dist/src/main.js', '--scenario', 'apps', '--seeds', `1..${count(2_000)}`],
      resultLines: /passed,|FAILED/,
    },
    {
      name: 'simulator-groups',
      what: 'groups of the same names that are created, moved and removed, while nodes lose their disks',
      command: ['node', 'tools/node-sim/dist/src/main.js', '--scenario', 'groups', '--seeds', `1..${count(1_000)}`],
      resultLines: /passed,|FAILED/,
    },
    {
      name: 'simulator-upgrade',
      what: 'clusters that begin at cluster version 1, and are upgraded and rolled back',
      command: ['node', 'tools/node-sim/dist/src/main.js', '--scenario', 'upgrade', '--seeds', `1..${count(500)}`],
      resultLines: /passed,|FAILED/,
    },
    {
      name: 'simulator-staged',
      what: 'backups that are restored shard by shard, while nodes crash',
      command: ['node', 'tools/node-sim/dist/src/main.js', '--scenario', 'staged', '--seeds', `1..${count(500)}`],
      resultLines: /passed,|FAILED/,
    },
    {
      name: 'power-loss',
      what: 'a simulated power loss at every step of checkpoints, an export and an install',
      command: npm('packages/raft-testkit', '--grep', 'a short scenario with durable state'),
      env: { LOL_EVERY_STEP: '1' },
      resultLines: /passed,|FAILED/,
    },
    {
      name: 'histories',
      what: 'the checker of histories, on a hundred thousand operations of each kind',
      command: npm('packages/raft-testkit', '--grep', 'linearizability checker, under load'),
      env: { LOL_HISTORY_KEYS: count(100) },
      resultLines: /checks|passed,|FAILED/,
    },
    {
      name: 'snapshot-fs',
      what: 'a snapshot of 2 GiB into a folder and back',
      command: npm('packages/snapshot-fs', '--grep', 'a large resource'),
      env: { LOL_SNAPSHOT_MIB: count(2_048) },
      resultLines: /MiB|passed,|FAILED/,
    },
    {
      name: 'snapshot-s3',
      what: 'a snapshot of 2 GiB into a bucket and back; LOL_S3_ENDPOINT can name the bucket',
      command: npm('packages/snapshot-s3', '--grep', 'a large resource'),
      env: { LOL_SNAPSHOT_MIB: count(2_048) },
      resultLines: /MiB|passed,|FAILED/,
    },
    {
      name: 'bucket',
      what: 'a thousand snapshots into a bucket and into a folder, which hold one',
      command: npm('tools/integration', '--grep', 'in the (bucket|folder)', '--timeout', '3600000'),
      env: { LOL_SNAPSHOTS: count(1_000) },
      resultLines: /passed,|FAILED|bucket|folder/,
    },
    {
      name: 'chaos',
      what: 'kvs processes under kills, pauses and partitions; every response is checked',
      command: ['node', 'tools/chaos/chaos.mjs', '--seconds', count(3_600)],
      resultLines: /everything held|FAILED/,
    },
    {
      name: 'chaos-shards',
      what: 'the same for a store of 64 shards, which are moved, split and merged meanwhile',
      command: ['node', 'tools/chaos/chaos.mjs', '--shards', '64', '--seconds', count(3_600)],
      resultLines: /everything held|FAILED/,
    },
    ...['ws', 'grpc'].map((scheme) => ({
      name: `chaos-expensive-${scheme}`,
      what: `the most expensive legal requests of each API, under faults and a small heap; native ones over ${scheme}`,
      command: ['node', 'tools/chaos/chaos.mjs', '--expensive', scheme, '--seconds', count(900)],
      resultLines: /everything held|FAILED/,
    })),
    ...['ws', 'grpc'].map((scheme) => ({
      name: `chaos-lossy-${scheme}`,
      what:
        `chaos over ${scheme} with TLS, in network namespaces with delay and packet loss (needs Linux, root, and ` +
        'iproute2, nftables, vde-switch and vde-wirefilter of Debian)',
      command: ['node', 'tools/chaos/chaos.mjs', '--lossy', scheme, '--seconds', count(900)],
      resultLines: /everything held|FAILED/,
    })),
    {
      name: 'chaos-nodes',
      what: 'kvs processes on two versions of V8 in one cluster, under faults; no replica may differ',
      command: ['node', 'tools/chaos/chaos.mjs', '--node-versions', '24,26', '--seconds', count(900)],
      resultLines: /everything held|FAILED/,
    },
    {
      name: 'chaos-builds',
      what: 'kvs processes of this build and of the released 5959b355 in one cluster, under faults',
      command: ['node', 'tools/chaos/chaos.mjs', '--released', '5959b355', '--seconds', count(900)],
      resultLines: /everything held|FAILED/,
    },
    {
      name: 'shard-repairs',
      what: 'an automatic sharded service through random restarts, deaths, lost disks and drains, under writes',
      command: npm('packages/sharding', '--grep', 'under writes and random events'),
      env: { LOL_RECONCILE_SEEDS: count(100) },
      resultLines: /passed,|FAILED/,
    },
    ...[
      ['upgrade-1e64c76', '1e64c76e'],
      ['upgrade-5959b35', '5959b355'],
    ].map(([name, commit]) => ({
      name,
      what: `rolling upgrades and downgrades of each kind of service from the released ${commit}, under load`,
      command: npm(
        'tools/compatibility/test/rolling.system.ts',
        'tools/compatibility/test/rolling-class.system.ts',
        'tools/compatibility/test/rolling-groups.system.ts',
        'tools/integration/test/upgrade.release.ts',
      ),
      prepare: () => releasedPrograms(commit),
      resultLines: /writes|passed,|FAILED/,
    })),
    {
      name: 'runbooks',
      what: 'all runbooks in random order under load, on kvs, lock and declared apps, also with shards or SQLite',
      command: npm('tools/integration', '--grep', 'days of an operator'),
      env: { LOL_DAYS_SEEDS: count(5), LOL_DAYS_SEED: SEED },
      resultLines: /^\d+\) .*seed \d+|passed,|FAILED/,
    },
    {
      name: 'chaos-app',
      what: 'a declared app on two versions of V8 with restarts, and the tests of how chaos checks the comparison',
      command: npm('tools/chaos', '--grep', 'comparison of real processes'),
      env: { LOL_CHAOS_RESTARTS: count(200) },
      resultLines: /comparisons|passed,|FAILED/,
    },
    {
      name: 'chaos-sqlite',
      what: 'an app in SQLite under kills, pauses, cuts and the loss of its file',
      command: npm('tools/chaos', '--grep', 'SQLite under faults'),
      env: { LOL_CHAOS_SECONDS: count(900), LOL_CHAOS_SEED: SEED },
      resultLines: /comparisons|seed \d+|passed,|FAILED/,
    },
    {
      name: 'chaos-changes',
      what: 'nondeterministic apps in memory and in SQLite, under kills, pauses and cuts',
      command: npm('tools/chaos', '--grep', 'a nondeterministic app under faults'),
      env: { LOL_CHAOS_SECONDS: count(450), LOL_CHAOS_SEED: SEED },
      resultLines: /comparisons|seed \d+|passed,|FAILED/,
    },
    {
      name: 'starter',
      what:
        'the starter with TLS, a bucket and delayed links, through kills, deploys, the loss of all disks and a ' +
        'restore (needs Linux, and radosgw or LOL_S3_ENDPOINT)',
      command: npm('tools/packaging/test/starter/soak.release.ts'),
      env: { LOL_STARTER_SECONDS: count(3_600) },
      resultLines: /^seed \d+|^restore:|^levelling:|passed,|FAILED/,
    },
    {
      name: 'flow',
      what: 'a restart with a log of 2 GiB, and 1 GiB past a follower that reads nothing',
      command: npm('tools/flow-control', '--timeout', '3600000'),
      env: { LOL_LOG_MIB: count(2_048), LOL_STALLED_MIB: count(1_024) },
      resultLines: /MiB|passed,|FAILED/,
    },
    {
      name: 'clients',
      what: 'ten thousand clients of one node',
      command: npm('packages/transport-ws', '--grep', 'many clients'),
      env: { LOL_CLIENTS: count(10_000) },
      resultLines: /KiB|passed,|FAILED/,
    },
    {
      name: 'kvs',
      what:
        'all tests of kvs, with five times the writes while nodes are killed, ' +
        'and twenty times the random histories',
      command: npm('apps/kvs', '--timeout', '3600000'),
      env: { LOL_KVS_LOAD: count(5), LOL_KVS_RUNS: count(20), LOL_SEED: 'fresh' },
      resultLines: /passed,|FAILED/,
    },
    {
      name: 'kvs-fuzz',
      what: 'a million random inputs for each parser of network input, and damaged files of etcd',
      command: [
        ...npm('apps/kvs', 'packages/kvs-client', 'packages/raft-wire'),
        ...['--grep', 'parsers of network input|fuzzed decoders|any damaged database', '--timeout', '7200000'],
      ],
      env: { LOL_KVS_RUNS: count(1_000), LOL_SEED: 'fresh' },
      resultLines: /passed,|FAILED/,
    },
    {
      name: 'etcd-go',
      what: "Go's client of etcd, on kvs, while the leader is killed (needs Go, and golang-etcd-server-dev of Debian)",
      command: npm('apps/kvs', '--grep', "Go's clientv3", '--timeout', '3600000'),
      env: { LOL_GO_CLIENT: '1' },
      resultLines: /clientv3|passed,|FAILED/,
    },
    {
      name: 'etcd-differential',
      what:
        'random requests to etcd 3.7.1 and to a follower of kvs, ' +
        'whose responses and events are compared (needs etcdctl, Go, and its module proxy)',
      command: npm('apps/kvs', '--grep', 'random requests to etcd', '--timeout', '3600000'),
      env: {
        LOL_DIFFERENTIAL_ETCD: '3.7.1',
        LOL_DIFFERENTIAL_REQUESTS: count(20_000),
        LOL_DIFFERENTIAL_SEED: SEED,
      },
      resultLines: /skipped|methods|with seed|passed,|FAILED/,
    },
    {
      name: 'kubernetes',
      what:
        'the storage tests of Kubernetes, on kvs; what passes is compared with docs/reference/etcd.md (needs Go, ' +
        'and its module proxy)',
      command: npm('apps/kvs', '--grep', 'storage tests of Kubernetes', '--timeout', '7200000'),
      env: { LOL_KUBERNETES: '1' },
      resultLines: /skipped|\d+ of \d+ passed|passed,|FAILED/,
    },
    {
      name: 'helm',
      what:
        'the Helm chart under a real control plane, with its pods as processes (needs Linux, helm, kubectl, etcd, ' +
        'kube-apiserver, kube-controller-manager, kube-scheduler, and radosgw or LOL_S3_ENDPOINT)',
      command: npm('tools/integration/test/helm', '--timeout', '3600000'),
      env: { LOL_HELM: '1' },
      resultLines: /not on the PATH|\d+ writes|passed,|FAILED/,
    },
    {
      name: 'locks',
      what: '10,000 sessions with 50,000 waiters',
      command: npm('apps/lock', '--grep', 'cost of the lock service', '--timeout', '3600000'),
      env: { LOL_COST_SESSIONS: count(10_000), LOL_QUIET_MS: count(60_000) },
      resultLines: /sessions|waiters|keep-alives|passed,|FAILED/,
    },
    {
      name: 'platforms',
      what:
        "the README's program, the demo, dev: true, a restore and lock run, on emulated Windows and arm64 (needs " +
        'x64, and wine, wine64, qemu-user, libstdc++6-arm64-cross and libatomic1-arm64-cross of Debian)',
      command: npm('tools/packaging/test/platforms/emulated.release.ts'),
      env: { LOL_PLATFORMS: '1' },
      resultLines: /passed,|FAILED/,
    },
    {
      name: 'runtimes',
      what: "the README's programs on Bun and Deno, which it installs with npm",
      command: npm('tools/packaging/test/platforms/runtimes.release.ts'),
      env: { LOL_RUNTIMES: '1' },
      resultLines: /passed,|FAILED/,
    },
    {
      name: 'images',
      what:
        "builds and runs the images of kvs, lock and the starter, on a rebuilt base instead of Docker Hub's (needs " +
        'root, buildah and debootstrap)',
      command: npm('tools/packaging/test/platforms/images.release.ts'),
      env: { LOL_IMAGES: '1' },
      resultLines: /passed,|FAILED/,
    },
    {
      name: 'release',
      what: 'the release checks, and also every package manager with tarballs, and every npm with the git URL',
      // This step runs its tests in parallel, because one process at a time would take hours.
      command: ['npm', 'run', '--silent', 'test:all', '--', '--tiers=release'],
      env: { LOL_ALL_INSTALLS: '1' },
      resultLines: /installs|passed,|FAILED/,
    },
    {
      name: 'mutants',
      what: 'the mutants; below scale 1, a random share of them',
      command: ['node', 'tools/mutants/dist/src/main.js', ...(scale < 1 ? ['--random', count(countMutants())] : [])],
      resultLines: /mutants killed|^SURVIVED/,
    },
    {
      name: 'coverage',
      what: "the coverage of the packages and apps by their own tests in CI, against .c8rc.json's thresholds",
      command: ['node', 'tools/bootstrap/coverage.mjs', '--tiers=test,system'],
      resultLines: /^All files|passed,|FAILED/,
    },
    {
      name: 'load',
      what: 'three kvs processes at full load; no node may start an election',
      command: [
        'node',
        'tools/bench/bench.mjs',
        '--target',
        'kvs',
        '--concurrency',
        '256',
        '--idle-elections',
        count(10),
      ],
      resultLines: /puts|terms|min:/,
    },
  ];
}

function countMutants() {
  return Object.keys(JSON.parse(readFileSync(path.join(root, 'tools/mutants/record.json'), 'utf8'))).length;
}

/** The scale at which a step runs: 1 if `--scale` does not change the step. */
function scaleOf({ name, command, env }, scale) {
  const full = steps(1).find((step) => step.name === name);
  return isDeepStrictEqual([command, env], [full.command, full.env]) ? 1 : scale;
}

/** Builds a commit, and returns the variable that names its kvs, from which tests find its other programs. */
async function releasedPrograms(commit) {
  const { prepareRuntimes } = await import('../chaos/dist/src/cluster/runtimes.js');
  return { LOL_RELEASED_KVS: (await prepareRuntimes([], commit)).released.file };
}

function run({ command: [program, ...args], env, resultLines }) {
  return new Promise((resolve) => {
    const began = Date.now();
    const child = spawn(program, args, {
      cwd: root,
      env: { ...process.env, ...env },
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    let text = '';
    child.stdout.on('data', (chunk) => {
      process.stdout.write(chunk);
      text = (text + chunk).slice(-200_000);
    });
    const end = (code) => {
      const figures = text
        .split('\n')
        .map((line) => line.trim())
        // Drop the list of the slowest files, whose names may match `resultLines`.
        .filter((line) => !/^[\d.]+ s +[\d.]+ s /.test(line))
        .filter((line) => resultLines.test(line) || line.startsWith('To repeat it'));
      resolve({ code, seconds: Math.round((Date.now() - began) / 1000), figures: figures.slice(-6) });
    };
    child.on('error', (error) => {
      text += `\nFAILED: ${error.message}`;
      end(1);
    });
    child.on('close', (code) => end(code ?? 1));
  });
}

const { values } = parseArgs({
  options: {
    only: { type: 'string' },
    scale: { type: 'string' },
    write: { type: 'boolean' },
    page: { type: 'boolean' },
    help: { type: 'boolean' },
  },
});
if (values.page) {
  process.stdout.write(pageOf(steps(1)));
  process.exit(0);
}
if (values.help) {
  console.log(
    `${USAGE}\n\n${steps(1)
      .map(({ name, what }) => `  ${name.padEnd(20)} ${what}`)
      .join('\n')}`,
  );
  process.exit(0);
}
const scale = Number(values.scale ?? 1);
const names = values.only?.split(',');
const chosen = steps(scale).filter(({ name }) => names === undefined || names.includes(name));
const unknown = names?.filter((name) => !chosen.some((step) => step.name === name)) ?? [];
if (!(scale > 0) || unknown.length > 0) {
  console.error(unknown.length > 0 ? `no step ${unknown.join(', ')}\n${USAGE}` : USAGE);
  process.exit(2);
}

installIfNeeded();
const built = build();
if (built !== 0) process.exit(built);
const file = path.join(root, RECORD);
const commit = testedCommit(root);
const machine = `Node ${process.version}, ${cpus().length} cores, ${Math.round(totalmem() / 2 ** 30)} GiB`;
const all = steps(scale).map(({ name }) => name);
const summary = [];
let hasFailed = false;
for (const step of chosen) {
  console.log(`\n=== ${step.name}: ${step.what}`);
  const env = { ...step.env, ...(await step.prepare?.()) };
  const date = new Date().toISOString().slice(0, 10);
  const { code, seconds, figures } = await run({ ...step, env });
  const entry = { result: resultOf(code, figures), scale: scaleOf(step, scale), seconds, commit, date, machine };
  hasFailed ||= code !== 0;
  summary.push(`${step.name.padEnd(20)} ${String(seconds).padStart(5)} s  ${entry.result}`);
  // The record is written after each step, so that an interrupted run keeps its results.
  if (values.write)
    writeFileSync(file, recordOf(all, { ...JSON.parse(readFileSync(file, 'utf8')), [step.name]: entry }));
}
console.log(`\n${summary.join('\n')}`);
process.exit(hasFailed ? 1 : 0);
