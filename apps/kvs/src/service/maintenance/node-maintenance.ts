import { ClosedError, type GroupId, type MountedService, type RaftHost } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import type { KvsApp } from '../../machine/app.js';
import { MemoryReclaimer } from '../memory/memory-reclaimer.js';
import { ValueScrubber } from '../value-scrubber.js';
import { Defragmenter } from './defragmenter.js';
import { type DefragmentReport, type DefragmentResult, MAINTENANCE_SERVICE } from './protocol.js';

const NO_SEGMENTS: DefragmentResult = { bytesBefore: 0, bytesAfter: 0, warnings: [] };

/** Checks the values of all groups of a node, and frees their unused memory and disk space, with or without shards. */
export class NodeMaintenance {
  readonly #groups = new Map<GroupId, { readonly app: KvsApp; readonly defragmenter: Defragmenter | undefined }>();
  readonly #warn: (text: string) => void;
  readonly #scrubber: ValueScrubber;
  readonly #reclaimer: MemoryReclaimer;
  #host: RaftHost | undefined;

  constructor(warn: (text: string) => void) {
    this.#warn = warn;
    this.#scrubber = new ValueScrubber(warn);
    const stateBytes = (): number =>
      [...this.#groups.values()].reduce((sum, { app }) => sum + app.store.memoryBytes, 0);
    this.#reclaimer = new MemoryReclaimer(stateBytes, warn);
  }

  get note(): ValueScrubber['note'] {
    return this.#scrubber.note;
  }

  /** Replaces an earlier app of the group. */
  add(group: GroupId, app: KvsApp): void {
    const files = app.durableState;
    const checkpoint = async (): Promise<void> => {
      if (this.#host === undefined) throw new ClosedError('the node');
      await this.#host.group(group).checkpoint();
    };
    const warn = (text: string): void => this.#warn(`defragmentation of group ${group}: ${text}`);
    files?.requestCheckpointsBy(checkpoint);
    this.#groups.set(group, { app, defragmenter: files && new Defragmenter(files, checkpoint, warn) });
    this.#scrubber.add(group, files);
  }

  remove(group: GroupId): void {
    this.#groups.delete(group);
    this.#scrubber.remove(group);
  }

  mount(host: RaftHost): MountedService {
    this.#host = host;
    return {
      name: MAINTENANCE_SERVICE,
      methods: { Defragment: { kind: 'stream', role: 'admin', handle: () => this.#defragmentAll() } },
    };
  }

  async defragment(group: GroupId): Promise<DefragmentResult> {
    return (await this.#groups.get(group)?.defragmenter?.run()) ?? NO_SEGMENTS;
  }

  /** One group at a time, so that each can use the space that the last has freed. */
  async *#defragmentAll(): AsyncGenerator<Uint8Array> {
    for (const group of this.#groups.keys()) {
      const result = await this.defragment(group).catch((error: unknown) => ({ error: errorMessage(error) }));
      yield Buffer.from(JSON.stringify({ group, ...result } satisfies DefragmentReport));
    }
  }

  start(): void {
    this.#scrubber.start();
    this.#reclaimer.start();
  }

  close(): void {
    this.#scrubber.close();
    this.#reclaimer.close();
  }
}
