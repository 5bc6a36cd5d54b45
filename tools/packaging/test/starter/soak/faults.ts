import { setTimeout } from 'node:timers/promises';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { IDS } from '../support/nodes.js';
import type { Deployment } from './deployment.js';
import type { Load } from './load.js';

/** Kills and deploys under load. All users are served again when a method resolves. */
export class Faults {
  kills = 0;
  deploys = 0;
  readonly #deployment: Deployment;
  readonly #load: Load;
  readonly #print: (line: string) => void;

  constructor(deployment: Deployment, load: Load, print: (line: string) => void) {
    this.#deployment = deployment;
    this.#load = load;
    this.#print = print;
  }

  async makeLeader(id: string): Promise<void> {
    if ((await this.#deployment.nodes.leader()) === id) return;
    this.#print(`transfer to ${id}`);
    await this.#deployment.raftctl(`transfer ${id}`);
    await this.#load.continues();
  }

  async kill(id: string, downtime: number): Promise<void> {
    const { nodes } = this.#deployment;
    this.#print(`kill -9 of the ${(await nodes.leader()) === id ? 'leader' : 'follower'} ${id}, for ${downtime} ms`);
    this.#load.route(id, false);
    await nodes.kill(id);
    await Promise.all([this.#load.continues(), setTimeout(downtime)]);
    await nodes.launch(id);
    await this.#serveAgain(id);
    this.kills++;
  }

  async deploy(ids: readonly string[], migrates = true): Promise<void> {
    const deployment = this.#deployment;
    const { nodes } = deployment;
    const migration = await deployment.buildNext(migrates);
    this.#print(`deploy of ${migration ?? 'code'} to ${ids.join(', ')}`);
    for (const id of ids) {
      await deployment.raftctl(`can-stop ${id} --wait`);
      this.#load.route(id, false);
      expect((await nodes.terminate(id))?.signal, `the end of ${id} after SIGTERM`).not.to.equal('SIGKILL');
      await deployment.start(id);
      await this.#serveAgain(id);
    }
    if (migration !== undefined) {
      const isApplied = IDS.some((id) => nodes.log(id).includes(`the migration ${migration} is applied`));
      expect(isApplied, `${migration} is applied`).to.equal(true);
    }
    if (ids.length === IDS.length)
      await until(() => this.#load.payers.every(({ wallet }) => wallet?.price === deployment.price), 'the new price');
    this.deploys++;
  }

  async #serveAgain(id: string): Promise<void> {
    await this.#deployment.serves(id);
    this.#load.route(id, true);
    await this.#load.continues();
  }
}
