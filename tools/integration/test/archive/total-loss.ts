import { setTimeout as sleep } from 'node:timers/promises';
import { listBackups, listHistories } from '@lolraft/node/internal';
import type { RaftClient } from '@lolraft/raft-client';
import { nodeId } from '@lolraft/raft-core';
import { ProcessCluster, Random, until, makeLeader } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { MIGRATED, type Stored } from './apps.js';
import type { TestArchive } from './locations.js';
import { type NodeSetup, raftClient, type Subject } from './subjects.js';

const IDS = ['n1', 'n2', 'n3'];
const WRITERS = ['a', 'b', 'c'];
/** Milliseconds of acknowledged writes that may be lost with all disks. */
const MAX_LOSS = 5_000;
const SEED = Number(process.env['LOL_SEED'] ?? 1) || Date.now();

export interface Scale {
  /** Milliseconds between two writes of a writer. */
  readonly writePause: number;
  /** How often a leader is killed and restarted before the outage, which has one more kill. */
  readonly kills: number;
  /** The size of the cluster that gets the latest state. */
  readonly members: number;
  /** How many random entries are restored, each on one node. */
  readonly restores: number;
}

interface Write extends Stored {
  readonly key: string;
  readonly index: number;
  /** When it was acknowledged. */
  readonly time: number;
}

/** The state after an entry, from nothing but the responses that the writers have received. */
function stateAt(writes: readonly Write[], index: number): { version: number; rows: Map<string, string> } {
  const applied = writes.filter((write) => write.index <= index);
  const version = Math.max(1, ...applied.map((write) => write.version));
  const rows = new Map(applied.map((write) => [write.key, write.value + (write.version < version ? MIGRATED : '')]));
  return { version, rows };
}

/** Three processes under load. */
class Run {
  readonly writes: Write[] = [];
  readonly #subject: Subject;
  readonly #target: TestArchive;
  readonly #cluster: ProcessCluster;
  readonly #admin: RaftClient;
  readonly #random: Random;
  #isOver = false;
  #failure: unknown;

  constructor(subject: Subject, target: TestArchive, cluster: ProcessCluster, admin: RaftClient, random: Random) {
    this.#subject = subject;
    this.#target = target;
    this.#cluster = cluster;
    this.#admin = admin;
    this.#random = random;
  }

  /** Returns the time at which all nodes were killed. */
  async run({ writePause, kills }: Scale): Promise<number> {
    await Promise.all(IDS.map((id) => this.#start(id, 1)));
    await until(() => this.#archivedIndex().then((index) => index > 0), 'the first backup');
    const writers = WRITERS.map(() => this.#subject.writer(this.#cluster.addresses));
    const load = writers.map(async (writer, i) => {
      try {
        for (let n = 0; !this.#isOver; n++) {
          const key = `${WRITERS[i]}${n}`;
          this.writes.push({ ...(await writer.write(key)), key, time: performance.now() });
          // This sets the rate of writes.
          await sleep(writePause);
        }
      } catch (error) {
        // The end of the run closes the writers.
        if (!this.#isOver) this.#failure = error;
      }
    });
    try {
      await this.#faults(kills);
      // Longer than the limit, so that an archive that has stopped is noticed.
      const end = performance.now() + MAX_LOSS + this.#random.between(100, 2_000);
      await this.#until(() => this.writes.at(-1)!.time > end, 'a time without faults');
      const killedAt = performance.now();
      await Promise.all(IDS.map((id) => this.#cluster.kill(id)));
      return killedAt;
    } finally {
      this.#isOver = true;
      await Promise.all([...writers.map((writer) => writer[Symbol.asyncDispose]()), ...load]);
    }
  }

  async #faults(kills: number): Promise<void> {
    await this.#more(5);
    await this.#transfer();
    for (let kill = 0; kill < kills; kill++) {
      await this.#start(await this.#killLeader(), 1);
      await this.#archived();
    }
    // Only a leader that has read the archive knows the age of its newest entry.
    if (kills === 0) await this.#archived();

    // All nodes compact entries that the archive lacks, and then the leader dies.
    const [lastArchived, logs] = [this.#lastIndex, IDS.map((id) => this.#cluster.log(id).length)];
    this.#target.setDown(true);
    await this.#until(
      () => IDS.some((id, i) => /the archive .* Its newest entry/.test(this.#cluster.log(id).slice(logs[i]))),
      'a warning',
    );
    await this.#until(() => this.#lastIndex > lastArchived + 30, 'more entries than a compaction keeps');
    await this.#transfer();
    for (const address of this.#cluster.addresses) {
      await this.#admin.compactLog(address);
      expect((await this.#admin.status(address)).firstIndex).to.be.above((await this.#archivedIndex()) + 1);
    }
    const killed = await this.#killLeader();
    expect(await this.#archivedIndex(), 'the outage').to.be.below(lastArchived + 20);
    this.#target.setDown(false);
    await this.#archived();

    const { lastVersion } = this.#subject;
    for (const id of [killed, ...this.#random.shuffled(IDS.filter((other) => other !== killed))]) {
      await this.#cluster.terminate(id);
      await this.#start(id, lastVersion);
      await this.#archived();
    }
    await this.#until(() => this.writes.at(-1)!.version === lastVersion, 'the migration');
    await this.#transfer();
  }

  get #lastIndex(): number {
    return this.writes.at(-1)?.index ?? 0;
  }

  #start(id: string, version: number): Promise<void> {
    return start(this.#subject, this.#target, this.#cluster, id, { version, backupTo: this.#target.location });
  }

  async #transfer(): Promise<void> {
    const { leader } = await this.#admin.status();
    await makeLeader(this.#admin, nodeId(this.#random.pick(IDS.filter((id) => id !== leader))));
    await this.#more(5);
  }

  async #killLeader(): Promise<string> {
    const leader = await until(async () => (await this.#admin.status()).leader, 'a leader');
    await this.#cluster.kill(leader);
    await this.#more(5);
    return leader;
  }

  async #archivedIndex(): Promise<number> {
    const { archive } = this.#target;
    return (await listBackups(archive)).length === 0 ? 0 : (await listHistories(archive))[0]!.end.index;
  }

  /** A node that has restarted has only its compacted log. If it led before this, the archive could get a gap. */
  async #archived(): Promise<void> {
    await this.#more(1);
    const index = this.#lastIndex;
    await this.#until(async () => {
      // Listings take the server's time.
      await sleep(200);
      return (await this.#archivedIndex()) >= index;
    }, `entry ${index} is archived`);
  }

  #more(count: number): Promise<void> {
    const goal = this.writes.length + count;
    return this.#until(() => this.writes.length >= goal, `${goal} writes`);
  }

  #until(condition: () => boolean | Promise<boolean>, what: string): Promise<void> {
    return until(
      () => {
        if (this.#failure !== undefined) throw new Error('a write has failed', { cause: this.#failure });
        this.#cluster.check();
        return condition();
      },
      () => [what, ...IDS.map((id) => this.#cluster.log(id).slice(-1_500))].join('\n'),
    );
  }
}

function start(
  subject: Subject,
  target: TestArchive,
  cluster: ProcessCluster,
  id: string,
  setup: NodeSetup,
): Promise<void> {
  return cluster.start(id, ['env', ...target.environment, ...subject.command(cluster, id, setup)]);
}

/**
 * Runs a cluster through faults, and deletes all its disks. Then it restores the latest state, and the states at
 * random entries. Returns a summary.
 */
export async function checkTotalLoss(subject: Subject, target: TestArchive, scale: Scale): Promise<string> {
  const random = new Random(SEED);
  const { writes, killedAt } = await (async () => {
    await using cluster = await new ProcessCluster().add(...IDS);
    await using admin = raftClient(cluster.addresses);
    const run = new Run(subject, target, cluster, admin, random);
    return { killedAt: await run.run(scale), writes: run.writes.sort((a, b) => a.index - b.index) };
  })();
  async function restored(ids: string[], version: number, before?: number): Promise<Map<string, string>> {
    await using cluster = await new ProcessCluster().add(...ids);
    const restore = { from: target.location, before };
    await Promise.all(ids.map((id) => start(subject, target, cluster, id, { version, restore })));
    return await subject.read(cluster.addresses);
  }

  const latest = await restored(IDS.slice(0, scale.members), subject.lastVersion);
  const lost = writes.filter(({ key }) => !latest.has(key));
  const loss = Math.round(killedAt - Math.min(killedAt, ...lost.map(({ time }) => time)));
  expect(loss, 'milliseconds of lost writes').to.be.at.most(MAX_LOSS);
  // Each writer may have had one write without a response. It comes after that writer's last acknowledged one.
  const lastOf = (writer: string): number => writes.findLast(({ key }) => key.startsWith(writer))!.index;
  const end = writes.findLast(({ key }) => latest.has(key))!.index;
  const known = new Set(writes.map(({ key }) => key));
  expect(new Map([...latest].filter(([key]) => known.has(key)))).to.deep.equal(stateAt(writes, end).rows);
  expect(latest.size).to.be.at.most(stateAt(writes, end).rows.size + WRITERS.length);

  // No response tells which entry between the writes of two versions is the migration.
  const next = writes.findIndex(({ version }) => version > 1);
  const isCertain = (index: number): boolean =>
    next < 0 || index <= writes[next - 1]!.index || index >= writes[next]!.index;
  const [first, last] = [writes[0]!.index, Math.min(end, ...WRITERS.map(lastOf))];
  const entries = Array.from({ length: last - first + 1 }, (_, i) => first + i).filter(isCertain);
  // A restore to the first write of a version replays the migration.
  const targets = [...random.shuffled(entries).slice(0, scale.restores), ...(next < 0 ? [] : [writes[next]!.index])];
  for (const index of targets) {
    const { version, rows } = stateAt(writes, index);
    expect(await restored(['r1'], version, index + 1), `entry ${index}, seed ${SEED}`).to.deep.equal(rows);
  }
  return `${writes.length} writes, ${lost.length} lost in the last ${loss} ms, ${targets.length} earlier states`;
}
