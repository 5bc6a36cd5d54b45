import { type Command, ProcessCluster, type ProcessNode, freePort, until } from '@lolraft/tool-process-kit';

export const SECRET = 'a secret of the test, with over 32 characters';
export const IDS = ['n1', 'n2', 'n3'];

/** Processes of the built starter. The `httpPort` of each node serves the page. */
export class Nodes extends ProcessCluster {
  /** More options of `start`, by node. */
  readonly options = new Map<string, object>();
  readonly #metricsPorts = new Map<string, number>();

  constructor() {
    super({ isReady: (_, output) => output.includes('Open http:') });
  }

  override async add(...ids: readonly string[]): Promise<this> {
    for (const id of ids) this.#metricsPorts.set(id, await freePort());
    return await super.add(...ids);
  }

  /** Runs `program` in the folder `cwd`, with the variables of production and `more`. */
  command({ id, dataDir, httpPort }: ProcessNode, cwd: string, program: string, ...more: readonly string[]): Command {
    const members = Object.fromEntries(this.nodes.map((node) => [node.id, node.address]));
    const http = this.#metricsPorts.get(id);
    const options = JSON.stringify({ id, members, folder: dataDir, http, ...this.options.get(id) });
    const variables = [`LOL_OPTIONS=${options}`, `LOGIN_SECRET=${SECRET}`, `PORT=${httpPort}`];
    return ['env', ...variables, ...more, 'sh', '-c', `cd "$0" && exec ${program}`, cwd];
  }

  async #get(id: string, path: string): Promise<Response> {
    return await fetch(`http://127.0.0.1:${this.#metricsPorts.get(id)}${path}`);
  }

  async metrics(id: string): Promise<string> {
    return await (await this.#get(id, '/metrics')).text();
  }

  async isReady(id: string): Promise<boolean> {
    return (await this.#get(id, '/readyz')).ok;
  }

  async ready(id: string): Promise<void> {
    await until(
      () => this.isReady(id),
      () => `${id} is ready:\n${this.log(id).slice(-2_000)}`,
    );
  }

  /** All nodes must be running. */
  leader(): Promise<string> {
    return until<string>(async () => {
      for (const { id } of this.nodes)
        if (/^lol_raft_role\{.*role="leader".* 1$/m.test(await this.metrics(id))) return id;
      return undefined;
    }, 'a node leads');
  }
}
