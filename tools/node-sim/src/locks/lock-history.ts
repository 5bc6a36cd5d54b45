import {
  checkLinearizability,
  type Kernel,
  type LockInput,
  lockModel,
  type LockOutput,
  type Operation,
} from '@lolraft/raft-testkit';

type LockOperation = Operation<LockInput, LockOutput>;

/** The search limit per lock. A history that needs more steps is counted as undecided. */
const BOUND = 2_000_000;

/** The client-observed history of each lock, in true time, for checking against a lock model. Holders are sessions. */
export class LockHistory {
  readonly #kernel: Kernel;
  readonly #operations = new Map<string, LockOperation[]>();
  undecided = 0;
  size = 0;

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  #add(name: string, input: LockInput, called: number, output?: LockOutput): void {
    const operations = this.#operations.get(name) ?? [];
    const returned = output === undefined ? Infinity : this.#kernel.now;
    operations.push({
      input,
      output,
      called,
      returned,
      ...('holder' in input ? { process: input.holder } : undefined),
    });
    this.#operations.set(name, operations);
    this.size++;
  }

  /** Records the start of an acquire. */
  beginAcquire(name: string, holder: string) {
    const called = this.#kernel.now;
    const release = (at: number): void => this.#add(name, { type: 'release', holder }, at);
    return {
      /** The outcome is unknown: the lock may have been granted, and released or expired since. */
      fails: (): void => {
        this.#add(name, { type: 'acquire', holder }, called);
        release(called);
      },
      holds: (token: number) => {
        this.#add(name, { type: 'acquire', holder }, called, { done: true, token });
        let seen = this.#kernel.now;
        return {
          /** The lock was observed as held. */
          isSeen: (): void => {
            seen = this.#kernel.now;
          },
          /** The hold has expired, some time after it was last observed. */
          isLost: (): void => release(seen),
          /** Records the start of a release. Returns a function that records its completion. */
          gives: () => {
            const at = this.#kernel.now;
            const operations = this.#operations.get(name) ?? [];
            const position = operations.length;
            release(at);
            return (): void => {
              operations[position] = {
                input: { type: 'release', holder },
                output: { done: true },
                called: at,
                returned: this.#kernel.now,
                process: holder,
              };
            };
          },
        };
      },
    };
  }

  /** Records a read of the current holder. */
  sees(name: string, called: number, owner: string | null, token: number | undefined): void {
    this.#add(name, { type: 'owner' }, called, { owner, ...(token === undefined ? undefined : { token }) });
  }

  check(): void {
    for (const [name, operations] of this.#operations) {
      const result = checkLinearizability(lockModel(), operations, BOUND);
      if (result.type === 'undecided') this.undecided++;
      if (result.type === 'violation')
        this.#kernel.violate('lock history', `the history of ${name} is not linearizable (${result.stuck})`);
    }
  }
}
