import { randomUUID } from 'node:crypto';
import {
  type Clock,
  InvalidArgumentError,
  type MountedMethod,
  type MountedService,
  RaftError,
  type RaftHost,
  type SnapshotSource,
  UnavailableError,
} from '@lolraft/raft-core';
import { onAbort, type ResourceHeader } from '@lolraft/raft-core/internal';
import { decodeFrame, encodeFrame } from '../frame.js';
import { encodeShardQuery } from '../group/orders.js';
import type { KeyRange } from '../keys/key-range.js';
import type { HeldGroup, HoldEffects } from './app-hooks.js';

/*
 * A backup calls each of these methods on all hosts, before it calls the next:
 *
 * 1. `Open` responds with an id. The end of this stream frees all that the host keeps for the backup.
 * 2. `Hold` holds the effects of the groups that the host leads.
 * 3. `Capture` takes a view of their states.
 * 4. `Release` ends the hold, and responds with the groups in which it had no gap.
 *
 * If these groups have all keys, no effect has begun or ended between the first view and the last. `Read` then streams
 * the views, which later moves and elections do not change.
 */
export const CAPTURE_SERVICE = 'lol.sharding.v1.Capture';

/** @limit Milliseconds for which a backup of shards holds effects, if it hangs. */
export const MAX_EFFECT_HOLD = 5_000;
/** The limit of concurrent calls. Each backup has up to two, and keeps the rows that change meanwhile in memory. */
const MAX_CALLS = 32;
const PART_BYTES = 256 * 1024;

export interface CaptureRequest {
  readonly id: string;
  /** The group whose view is streamed. Only `Read` uses it. */
  readonly group?: string;
}

/** A group whose hold had no gap. The response to `Release` is a list of such groups. */
export interface CapturedGroup {
  readonly header: ResourceHeader;
  readonly ranges: readonly KeyRange[];
  readonly divergence: string | undefined;
}

interface CaptureDeps {
  /** @throws {UnavailableError} while the host starts. */
  readonly host: () => RaftHost;
  readonly clock: Clock;
  readonly holdEffects: HoldEffects;
}

/** Lets a backup take the states of all shards without losing an effect between them. */
export function captureService(deps: CaptureDeps): MountedService {
  const captures = new Map<string, HostCapture>();
  const find = (request: Uint8Array): [HostCapture, string] => {
    const { id = '', group = '' } = (decodeFrame(request)?.value ?? {}) as Partial<CaptureRequest>;
    const capture = captures.get(id);
    if (capture === undefined) throw new UnavailableError('the host has lost its part of the backup', 'not_applied');
    return [capture, group];
  };
  const step = (run: (capture: HostCapture) => unknown): MountedMethod => ({
    kind: 'unary',
    role: 'admin',
    handle: async (request) => encodeFrame((await run(find(request)[0])) ?? null),
  });
  async function* open(_: Uint8Array, { signal }: { readonly signal: AbortSignal }): AsyncGenerator<Uint8Array> {
    const [id, capture] = [randomUUID(), new HostCapture(deps)];
    captures.set(id, capture);
    try {
      yield encodeFrame(id);
      await new Promise<void>((end) => onAbort(signal, end));
    } finally {
      captures.delete(id);
      capture.endHold();
    }
  }
  async function* read(request: Uint8Array): AsyncGenerator<Uint8Array> {
    const [capture, group] = find(request);
    for await (const bytes of capture.viewOf(group).read())
      for (let at = 0; at < bytes.length; at += PART_BYTES) yield bytes.subarray(at, at + PART_BYTES);
  }
  return {
    name: CAPTURE_SERVICE,
    maxCalls: MAX_CALLS,
    methods: {
      Open: { kind: 'stream', role: 'admin', handle: open },
      Hold: step((capture) => capture.hold()),
      Capture: step((capture) => capture.capture()),
      Release: step((capture) => capture.release()),
      Read: { kind: 'stream', role: 'admin', handle: read },
    },
  };
}

/** One host's part of one backup. */
class HostCapture {
  readonly #deps: CaptureDeps;
  readonly #views = new Map<string, SnapshotSource>();
  /** The groups whose effects are held. Empty once the hold has ended. */
  #held: readonly HeldGroup[] = [];
  #resume: (() => void) | undefined;

  constructor(deps: CaptureDeps) {
    this.#deps = deps;
  }

  hold(): void {
    if (this.#resume !== undefined) throw new InvalidArgumentError('a backup holds effects only once');
    const timer = this.#deps.clock.setTimer(MAX_EFFECT_HOLD, () => this.endHold());
    const released = new Promise<void>((resolve) => (this.#resume = resolve));
    this.#held = this.#deps.holdEffects(released.then(() => timer.cancel()));
  }

  endHold(): void {
    this.#held = [];
    this.#resume?.();
  }

  capture(): void {
    for (const { group, snapshot } of this.#held) this.#views.set(group, snapshot());
  }

  async release(): Promise<CapturedGroup[]> {
    const held = this.#held;
    this.endHold();
    return (await Promise.all(held.map((each) => this.#confirm(each)))).flatMap((group) => group ?? []);
  }

  /** Confirms a held group. Undefined if another node or group may have run effects of its keys during the hold. */
  async #confirm({ group: id, ranges, isUnchanged }: HeldGroup): Promise<CapturedGroup | undefined> {
    const host = this.#deps.host();
    try {
      // A leader that is cut off does not know of its successor.
      await host.group(id).read(encodeShardQuery({ type: 'standing' }), { timeout: MAX_EFFECT_HOLD });
    } catch (error) {
      if (error instanceof RaftError) return undefined;
      throw error;
    }
    if (!isUnchanged()) return undefined;
    const group = host.group(id);
    // The position is committed, and not below the state's. A declared app needs no log time here.
    const { commitIndex: index, term, membership, divergence } = group.status();
    const header: ResourceHeader = {
      cluster: host.clusterId,
      group: id,
      index,
      term,
      time: 0,
      configurationIndex: membership.index,
      configuration: group.configuration,
    };
    return { header, ranges, divergence: divergence?.message };
  }

  viewOf(group: string): SnapshotSource {
    const view = this.#views.get(group);
    if (view === undefined) throw new InvalidArgumentError('the backup has not captured this group here');
    return view;
  }
}
