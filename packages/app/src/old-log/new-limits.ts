// The limits that a log of changes has, and a log of calls lacks. The rules:
//
// 1. A log of calls enforces none of them, so that its nodes stay equal to those of 0.4.0. It only measures.
// 2. A finding keeps its value. It is an obstacle while that exceeds the present limit, and its function is unedited.
// 3. A call within its limits costs two readings of the clock, and a sum of lengths.
import { MAX_ENTRY_BYTES, sizeText } from '@lolraft/raft-core/internal';
import { encodeState } from '../changes/state-codec.js';
import type { LimitedCall, ThreadLimit } from '../guard/call-limits.js';
import { HeapBudget } from '../guard/heap-budget.js';
import type { Incidents } from '../guard/incidents.js';
import { collectionTime } from '../guard/watchdog.js';
import { changesBytes, MAX_CHARACTER_BYTES, maxChangesBytes, RESERVED_BYTES } from '../machine/changes-size.js';
import type { StateTransaction } from '../machine/engine.js';
import { heapBytesFor } from '../machine/memory.js';
import type { ReplicatedState } from '../machine/replicated-state.js';
import type { CallMeter, CommandCall, CommandResult } from '../machine/runner.js';
import { sourceHash } from '../manifest.js';
import { own } from '../schema.js';
import type { StateChanges } from '../state/changes.js';
import type { StoredState } from '../state/stored-state.js';
import { Transaction } from '../state/transaction.js';
import type { Usage } from '../status.js';
import { type Finding, Findings } from './findings.js';

export interface NewLimitsDeps {
  readonly machine: ReplicatedState;
  readonly log: (line: string) => void;
  /** The incidents of the node. Without them the clock is virtual, and no time is measured. */
  readonly incidents: Incidents | undefined;
  readonly maxPayloadBytes: () => number;
  /** The usage of this node's own heap, for all its groups. */
  readonly memory: () => Pick<Usage, 'used' | 'limit'>;
}

const LIMIT_OF_KIND = { loggedCommand: 'command', schema: 'command', query: 'query' } as const;
/** Milliseconds for which a reading of the processor time is used again. It is the precision of the watchdog. */
const READING_AGE = 20;
/** Characters of an entry beside the key and the text of a row. */
const ROW_OVERHEAD = 8;
/** A command with a limit above this many milliseconds may outlast the default election timeout. */
const MAX_SAFE_COMMAND = 500;
const MIB = 1024 * 1024;
/** A node logs each new text, so the advice for a growing state changes only in such steps. */
const HEAP_STEP = 256 * MIB;

/** The findings of each node. The groups of a host share them, as they run the same functions in one folder. */
const findingsOfNodes = new WeakMap<Incidents, Findings>();

function findingsOf({ incidents, log }: NewLimitsDeps): Findings {
  const findings = (incidents && findingsOfNodes.get(incidents)) ?? new Findings(incidents?.folder, log);
  if (incidents !== undefined) findingsOfNodes.set(incidents, findings);
  return findings;
}

/** This thread's processor time in milliseconds. */
function processorTime(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1_000;
}

/** Finds what would fail on this node after the switch. */
export class NewLimits implements CallMeter {
  readonly #deps: NewLimitsDeps;
  readonly #findings: Findings;
  #reading = { at: -Infinity, processorTime: 0 };

  constructor(deps: NewLimitsDeps) {
    this.#deps = deps;
    this.#findings = findingsOf(deps);
  }

  /** The exceeded limits that keep the switch waiting. Each text says what to set, and quotes no data. */
  obstacles(): string[] {
    const { app } = this.#deps.machine.code;
    const isEdited = ({ limit, name, source }: Finding): boolean =>
      source !== sourceHash(own(limit === 'command' || limit === 'size' ? app.commands : app.queries, name));
    const obstacles = this.#findings
      .list()
      .filter((finding) => finding.value > this.#limitOf(finding.limit) && !isEdited(finding))
      .map((finding) => describe(finding, this.#limitOf(finding.limit)));
    const { used, limit } = this.#deps.memory();
    if (used < limit) return obstacles;
    const heap = (Math.ceil(heapBytesFor(used) / HEAP_STEP) * HEAP_STEP) / MIB;
    const advice = `start all nodes with --max-old-space-size=${heap} or more, or delete data`;
    return [`the state exceeds the memory limit of ${sizeText(limit)}: ${advice}`, ...obstacles];
  }

  #limitOf(limit: Finding['limit']): number {
    const { machine, maxPayloadBytes } = this.#deps;
    return limit === 'size' ? maxChangesBytes(maxPayloadBytes()) : machine.code.timeLimits[limit];
  }

  /** Whether the switch would lower this limit. One that the program has set is in force already. */
  #isNew(limit: Exclude<Finding['limit'], 'size'>): boolean {
    const { machine, incidents } = this.#deps;
    return incidents !== undefined && machine.latest.timeLimits[limit] > machine.code.timeLimits[limit];
  }

  #note(limit: Finding['limit'], { name, code }: Pick<LimitedCall, 'name' | 'code'>, value: number): void {
    if (value > this.#limitOf(limit))
      this.#findings.add({ limit, name, source: sourceHash(code), value: Math.ceil(value) });
  }

  time<T>(call: LimitedCall, work: () => T): T {
    const limit = call.kind === 'command' || call.kind === 'other' ? undefined : LIMIT_OF_KIND[call.kind];
    if (limit === undefined || !this.#isNew(limit)) return work();
    const startedAt = performance.now();
    if (startedAt - this.#reading.at > READING_AGE) this.#reading = { at: startedAt, processorTime: processorTime() };
    const before = this.#reading.processorTime;
    try {
      return work();
    } finally {
      const elapsed = performance.now() - startedAt;
      // As for the watchdog, neither a wait for a processor counts, nor a collection of the whole heap.
      if (elapsed > this.#limitOf(limit)) {
        const spent = Math.min(elapsed, processorTime() - before);
        if (spent - collectionTime(new HeapBudget().usedBefore) > this.#limitOf(limit)) this.#note(limit, call, spent);
      }
    }
  }

  timeThread(query: LimitedCall): ThreadLimit | undefined {
    if (!this.#isNew('worker')) return undefined;
    const startedAt = performance.now();
    return { checkSize: () => undefined, end: () => this.#note('worker', query, performance.now() - startedAt) };
  }

  size(
    { app, name, info }: CommandCall,
    before: StoredState,
    transaction: StateTransaction,
    done: CommandResult,
  ): void {
    const limit = this.#limitOf('size');
    const changes = transaction instanceof Transaction ? transaction.committed : undefined;
    const results = info.storesResult === true ? [done.response, done.response] : [done.response];
    const exceeds = (stateBytes: number): number => {
      const rest = changesBytes('', results, done.scope, limit - stateBytes);
      return stateBytes + rest > limit ? stateBytes + rest : 0;
    };
    let bytes = exceeds(
      changes ? MAX_CHARACTER_BYTES * maxLength(before, changes) : (transaction.statementBytes?.() ?? 0),
    );
    if (bytes > 0 && changes !== undefined)
      bytes = exceeds(Buffer.byteLength(JSON.stringify(encodeState(before, changes))));
    if (bytes > 0) this.#note('size', { name, code: own(app.commands, name) }, bytes);
  }
}

/** An upper bound of the characters in the encoded changes. */
function maxLength(before: StoredState, { fields = before.fields, tables }: StateChanges): number {
  let length = fields === before.fields ? 0 : 2 * fields.length;
  for (const { name, rows } of tables) {
    length += name.length + ROW_OVERHEAD;
    for (const [key, row] of rows) length += key.length + (row?.text.length ?? 0) + ROW_OVERHEAD;
  }
  return length;
}

/** Describes a finding. Its advice leaves a margin, because the next call may need a little more. */
function describe({ limit, name, value }: Finding, present: number): string {
  if (limit === 'size') {
    const needed = Math.min(Math.ceil((1.25 * value + RESERVED_BYTES) / MIB) * MIB, MAX_ENTRY_BYTES);
    const setting = maxChangesBytes(needed) < value ? '' : `set limits: { maxEntryBytes: ${needed} } on all nodes, or `;
    const finding = `the command ${name} has changed ${sizeText(value)}`;
    return `${finding}, and the limit will be ${sizeText(present)}: ${setting}split it`;
  }
  const needed = Math.ceil((1.5 * value) / 100) * 100;
  const kind = limit === 'command' ? 'command' : 'query';
  const election =
    limit === 'command' && needed > MAX_SAFE_COMMAND ? ', with consensus.electionTimeoutMin well above that' : '';
  return (
    `the ${kind} ${name} has taken ${value} ms, and the limit will be ${present} ms: ` +
    `set timeLimits: { ${limit}: ${needed} } in defineApp${election}, or make it faster`
  );
}
