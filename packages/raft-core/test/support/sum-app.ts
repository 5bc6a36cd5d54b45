import type { AppComparison, AppliedCommand, RaftApp, SnapshotSource, StoredSnapshot } from '../../src/ports/app.js';
import { ListApp } from './snapshot-cluster.js';

export const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);

export interface SumAppOptions {
  /** Added by each command: another fee is another behaviour. */
  readonly fee?: number;
  readonly repair?: boolean;
  readonly byMajority?: boolean;
  readonly withState?: boolean;
  readonly format?: string;
  /** Whether a response is the sum. Otherwise only the state can show a difference. */
  readonly respondsWithSum?: boolean;
  /** Bytes that the compared state has beside the sum. */
  readonly padding?: number;
}

/** Adds up the numbers that are written. */
export class SumApp extends ListApp implements RaftApp {
  sum = 0;
  version = 1;
  digests = 0;
  /** Awaited before the compared state is read. */
  beforeDigest: () => Promise<void> | undefined = () => undefined;
  readonly comparison: AppComparison;
  readonly #options: SumAppOptions;

  constructor(options: SumAppOptions = {}) {
    super();
    this.#options = options;
    const { repair = true, byMajority = true, withState = true, format = '' } = options;
    this.comparison = {
      repair,
      byMajority,
      format,
      version: () => this.version,
      ...(withState && { state: () => this.#comparedState() }),
    };
  }

  #comparedState(): SnapshotSource {
    this.digests++;
    const pieces = [bytes(String(this.sum)), new Uint8Array(this.#options.padding ?? 0)];
    const before = (): Promise<void> | undefined => this.beforeDigest();
    return {
      read: async function* () {
        await before();
        yield* pieces;
      },
    };
  }

  override async apply(commands: readonly AppliedCommand[]): Promise<Uint8Array[]> {
    const { fee = 0, respondsWithSum = true } = this.#options;
    return commands.map(({ payload }) => {
      this.sum += Number(new TextDecoder().decode(payload)) + fee;
      return bytes(respondsWithSum ? String(this.sum) : '');
    });
  }

  override query(): Uint8Array {
    return bytes(String(this.sum));
  }

  override snapshot(): SnapshotSource {
    return this.source([String(this.sum)]);
  }

  override async install(snapshot: StoredSnapshot | undefined): Promise<void> {
    await super.install(snapshot);
    this.sum = Number(this.state[0] ?? 0);
  }
}
