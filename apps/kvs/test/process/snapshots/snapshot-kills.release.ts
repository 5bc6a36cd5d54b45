import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { RaftError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { get } from '@lolraft/tool-demo';
import { type ProcessNode, until } from '@lolraft/tool-process-kit';
import { LARGE_VALUE, Processes } from '../support/processes.js';
import { isPartial, resources, withEnvironment } from '../support/resources.js';

/** Enough data that taking, fetching and installing a snapshot each last long enough to be interrupted. */
const LARGE_COUNT = 8;
const ROUNDS = 10;

/** Polls every millisecond. */
async function soon(condition: () => boolean, bound = 120_000): Promise<boolean> {
  const end = performance.now() + bound;
  while (!condition()) {
    if (performance.now() >= end) return false;
    await sleep(1);
  }
  return true;
}

/** A cluster with a large state, and one node that is about to be killed. */
class Scene implements AsyncDisposable {
  readonly processes: Processes;
  readonly victim: ProcessNode;
  #logFrom = 0;

  private constructor(processes: Processes, victim: ProcessNode) {
    this.processes = processes;
    this.victim = victim;
  }

  static async create(): Promise<Scene> {
    const processes = await Processes.start();
    try {
      await processes.fill(LARGE_COUNT);
      await processes.writes.many(20, 4);
      return new Scene(processes, await processes.follower());
    } catch (error) {
      await processes[Symbol.asyncDispose]();
      throw error;
    }
  }

  folderOf({ id }: ProcessNode): string {
    return path.join(this.processes.folder, id, 'snapshots');
  }

  get files(): string[] {
    return resources(this.folderOf(this.victim));
  }

  /** What the victim has logged since it was started. */
  get log(): string {
    return this.processes.cluster.log(this.victim.id).slice(this.#logFrom);
  }

  /** Starts the victim unless it runs. */
  async start(): Promise<void> {
    this.#logFrom += this.log.length;
    if (this.victim.process?.isRunning !== true) await this.processes.cluster.launch(this.victim.id);
  }

  /** Starts the victim, and waits until it has everything. */
  async comeBack(): Promise<void> {
    await this.start();
    await this.processes.caughtUp(this.victim);
  }

  kill(): Promise<void> {
    return this.processes.cluster.kill(this.victim.id);
  }

  /** Kills the victim as soon as a phase begins. Returns whether it died before the phase was over. */
  async killedWhile(isInPhase: () => boolean, isOver: () => boolean): Promise<boolean> {
    if (!(await soon(() => isInPhase() || isOver()))) throw new Error(`the phase never began:\n${this.log}`);
    await this.kill();
    return isInPhase();
  }

  /** Makes the others compact the entries that the stopped victim lacks. */
  async leaveBehind(): Promise<void> {
    const { cluster, writes } = this.processes;
    await writes.many(30, 4);
    const others = cluster.nodes.filter((node) => node !== this.victim);
    for (const node of others) await this.processes.takeSnapshot(node);
    await this.processes.compacted(others, writes.lastIndex - 20);
  }

  /** Checks that every node has all acknowledged writes, and that each folder has only the files in use. */
  async check(requested = 0): Promise<void> {
    const { processes } = this;
    await processes.writes.many(20, 4);
    await processes.cluster.whenLed();
    await processes.check(false);
    expect(await get(processes.client, `large${LARGE_COUNT - 1}`)).to.equal(LARGE_VALUE);
    for (const node of processes.cluster.nodes) {
      const left = (): string[] => resources(this.folderOf(node));
      // Beside the checkpoint, a snapshot that was requested or offered to a follower stays for a minute.
      const limit = node === this.victim ? 1 + requested : 3;
      await until(
        () => !left().some(isPartial) && left().length <= limit,
        () => `nothing is left over in the folder of ${node.id}: ${left().join(', ')}`,
      );
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.processes[Symbol.asyncDispose]();
  }
}

/** Kills the victim while it takes a snapshot. */
async function killWhileTaking(scene: Scene): Promise<void> {
  const { client, writes } = scene.processes;
  let killed = false;
  for (let round = 0; round < ROUNDS && !killed; round++) {
    await scene.start();
    await writes.many(5, 1);
    let over = false;
    const taken = client
      .takeSnapshot(scene.victim.address)
      .catch((error: unknown) => {
        if (!(error instanceof RaftError)) throw error;
      })
      .finally(() => (over = true));
    killed = await scene.killedWhile(
      () => scene.files.some(isPartial),
      () => over,
    );
    await taken;
  }
  expect(killed, 'it was caught at it').to.equal(true);
  expect(scene.files.filter(isPartial), 'what it had begun').to.have.lengthOf(1);
  await writes.many(20, 4);
  await scene.comeBack();
  await scene.processes.takeSnapshot(scene.victim);
  await scene.check(1);
}

/** Kills the victim while it catches up by a snapshot, once its new files show that the phase has begun. */
async function killWhileCatchingUp(scene: Scene, hasBegun: (files: readonly string[]) => boolean): Promise<void> {
  let killed = false;
  for (let round = 0; round < ROUNDS && !killed; round++) {
    await scene.kill();
    await scene.leaveBehind();
    const before = scene.files;
    await scene.start();
    // A start logs the victim's own checkpoint as installed too.
    const compacted = scene.processes.writes.lastIndex - 20;
    const isInstalled = (): boolean =>
      [...scene.log.matchAll(/"index":(\d+).*"msg":"snapshot installed"/g)].some(([, at]) => Number(at) >= compacted);
    killed = await scene.killedWhile(
      () => hasBegun(scene.files.filter((name) => !before.includes(name))) && !isInstalled(),
      isInstalled,
    );
    // The leader keeps its log until the victim confirms the snapshot, so the victim has to run until then.
    if (!killed) await scene.comeBack();
  }
  expect(killed, 'it was caught at it').to.equal(true);
  await scene.processes.writes.many(20, 4);
  await scene.start();
  await scene.check();
}

describe('a node that is killed', function () {
  this.timeout(300_000);
  let restore: () => void;

  beforeEach(() => {
    restore = withEnvironment({ KVS_SNAPSHOT_TRAILING: '10' });
  });
  afterEach(() => {
    restore();
  });

  it('while it takes a snapshot, and then while it fetches one, loses nothing and removes the partial files', async () => {
    await using scene = await Scene.create();
    await killWhileTaking(scene);
    await killWhileCatchingUp(scene, (files) => files.some(isPartial));
  });

  // A separate test: a leader keeps the log after an offered snapshot, so no node needs another one for a while.
  it('while it installs a snapshot, ends with that snapshot and no other file', async () => {
    await using scene = await Scene.create();
    // The file is complete, but the app has not installed it yet.
    await killWhileCatchingUp(scene, (files) => files.some((name) => !isPartial(name)));
  });
});
