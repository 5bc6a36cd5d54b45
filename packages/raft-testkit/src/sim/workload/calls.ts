import {
  type AddReplicaOptions,
  type CallerOptions,
  type ChangeOptions,
  type ConfigurationChange,
  type NodeId,
  RaftError,
  type SessionOperation,
  type RaftGroup,
  type ReadOptions,
  type ApplyOptions,
  type WriteOptions,
} from '@lolraft/raft-core';
import { replicaId, findMember } from '@lolraft/raft-core/internal';
import type { Ledger } from '../checks/ledger.js';
import {
  decodeResponse,
  decodeValue,
  describeCommand,
  encodeCommand,
  type SimCommand,
  type SimResponse,
} from './command.js';
import type { Kernel } from '../kernel/kernel.js';
import type { SimProcess } from '../kernel/process.js';
import { TraceEvent } from '../kernel/trace.js';

/** The replica that a client calls. */
export interface Callee {
  readonly index: number;
  readonly process: SimProcess;
  readonly group: RaftGroup;
  readonly ledger: Ledger;
}

export type CallEnd =
  /**
   * Succeeded at log index `index`, with the result of the write or read. A write acknowledged on commit has no
   * result.
   */
  | {
      readonly type: 'ok';
      readonly index: number;
      readonly response: SimResponse | undefined;
      readonly value: number | undefined;
    }
  /** The call had no effect and never will. */
  | { readonly type: 'notApplied'; readonly error: RaftError | undefined }
  | { readonly type: 'unknown'; readonly error: RaftError | undefined };

/** One client call in the history. `began` and `ended` are positions in the total order of all calls and returns. */
export interface SimCall {
  readonly group: string;
  readonly level: 'write' | 'linearizable' | 'lease' | 'local' | 'snapshot' | 'administration';
  readonly command: SimCommand | undefined;
  readonly key: number;
  readonly began: number;
  ended: number;
  end: CallEnd | undefined;
}

/** A command in a client session. Its single outcome is derived from the outcomes of its attempts. */
export class SessionWrite {
  readonly call: SimCall;
  readonly payload: Uint8Array;
  readonly #ledger: Ledger;
  readonly #settle: (end: CallEnd) => void;
  #open = 0;
  #isInDoubt = false;

  constructor(call: SimCall, payload: Uint8Array, ledger: Ledger, settle: (end: CallEnd) => void) {
    this.call = call;
    this.payload = payload;
    this.#ledger = ledger;
    this.#settle = settle;
  }

  get isSettled(): boolean {
    return this.call.end !== undefined;
  }

  begun(): void {
    this.#open++;
  }

  attempted(end: CallEnd): void {
    this.#open--;
    if (end.type === 'unknown') this.#isInDoubt = true;
    if (end.type === 'ok') this.#settle(end);
  }

  /** An attempt learned that the command was applied at `index`, but its response has been evicted. */
  evicted(index: number): void {
    const id = this.#ledger.effectAt(index)?.id;
    if (id !== this.call.command?.id)
      this.#ledger.violate(
        'sessions',
        `#${this.call.command?.id ?? 0} is reported as applied at ${index}, where #${id ?? 0} is`,
      );
  }

  /** The client stops retrying. */
  giveUp(error: RaftError | undefined): void {
    this.#settle({ type: this.#isInDoubt || this.#open > 0 ? 'unknown' : 'notApplied', error });
  }
}

/**
 * Records the calls of all clients and checks their guarantees: an acknowledged write is at the reported index, a
 * rejected write is never applied, a linearizable read sees everything acknowledged before it began, and every call
 * settles.
 */
export class SimCalls {
  readonly history: SimCall[] = [];
  readonly #kernel: Kernel;
  readonly #pending = new Map<SimCall, { readonly process: SimProcess; readonly settle: (end: CallEnd) => void }>();
  readonly #refused = new Map<number, SimCall>();
  /** Commands that were acknowledged on commit, by group and then by index. */
  readonly #commitAcks = new Map<Ledger, Map<number, number>>();
  #order = 0;
  #commands = 0;

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  get pending(): number {
    return this.#pending.size;
  }

  /** Returns a unique command id, never 0. */
  nextCommand(): number {
    return ++this.#commands;
  }

  write(
    callee: Callee,
    command: SimCommand,
    padding: number,
    options: WriteOptions,
    done: (end: CallEnd) => void,
  ): SimCall {
    const call = this.#begin(callee, 'write', command, command.key);
    const settle = this.#settler(callee, call, done, () => undefined);
    callee.process.input(() => {
      callee.group.write(encodeCommand(command, padding), options).then(({ index, value }) => {
        const response = value === undefined ? undefined : decodeResponse(value);
        settle({ type: 'ok', index, response, value: response?.before });
      }, failWith(settle));
    });
    return call;
  }

  /** Begins a command that is retried until it gets a response. All its attempts count as one call. */
  beginInSession(
    at: Pick<Callee, 'index' | 'ledger'>,
    command: SimCommand,
    padding: number,
    done: (end: CallEnd) => void,
  ): SessionWrite {
    const call = this.#begin(at, 'write', command, command.key);
    const settle = (end: CallEnd): void => {
      this.#end(at, call, end, done, () => undefined);
    };
    return new SessionWrite(call, encodeCommand(command, padding), at.ledger, settle);
  }

  /** Makes one attempt. `done` receives its outcome after `write` has been updated. */
  tryInSession(callee: Callee, write: SessionWrite, options: ApplyOptions, done: (end: CallEnd) => void): void {
    const { call } = write;
    const attempt: SimCall = { ...call };
    write.begun();
    const settle = (end: CallEnd): void => {
      if (attempt.end !== undefined) return;
      attempt.end = end;
      this.#pending.delete(attempt);
      write.attempted(end);
      done(end);
    };
    this.#pending.set(attempt, { process: callee.process, settle });
    callee.process.input(() => {
      callee.group.write(write.payload, options).then(({ index, value }) => {
        const response = decodeResponse(value);
        settle({ type: 'ok', index, response, value: response.before });
      }, failWith(settle));
    });
  }

  /** Opens, keeps alive or closes a session. The id of a new session is its log index. */
  session(
    callee: Callee,
    operation: SessionOperation,
    session: number,
    acknowledged: number,
    done: (end: CallEnd) => void,
  ): SimCall {
    const call = this.#begin(callee, 'administration', undefined, 0);
    const settle = this.#settler(callee, call, done, () => undefined);
    callee.process.input(() => {
      callee.group.session(operation, session, { acknowledged }).then(({ index }) => {
        settle({ type: 'ok', index, response: undefined, value: 0 });
      }, failWith(settle));
    });
    return call;
  }

  read(callee: Callee, key: number, options: ReadOptions, done: (end: CallEnd) => void): SimCall {
    const { level = 'linearizable' } = options;
    const kind = typeof level === 'string' ? level : level.type;
    const call = this.#begin(callee, kind, undefined, key);
    const floor = kind === 'local' ? 0 : callee.ledger.acknowledged;
    const settle = this.#settler(callee, call, done, (index) => {
      if (index < floor)
        callee.ledger.violate(`${kind} read`, `a read that began after ${floor} was acknowledged sees only ${index}`);
    });
    callee.process.input(() => {
      callee.group.read(Uint8Array.of(key), options).then(({ index, value }) => {
        settle({ type: 'ok', index, response: undefined, value: decodeValue(value) });
      }, failWith(settle));
    });
    return call;
  }

  /** Requests a snapshot, and checks that it covers everything applied before the request. */
  snapshot(callee: Callee, done: (end: CallEnd) => void): SimCall {
    const call = this.#begin(callee, 'snapshot', undefined, 0);
    let floor = 0;
    const settle = this.#settler(callee, call, done, (index) => {
      if (index < floor) callee.ledger.violate('snapshot', `a snapshot requested at ${floor} covers only ${index}`);
    });
    callee.process.input(() => {
      floor = callee.group.status().appliedIndex;
      callee.group.takeSnapshot().then(({ index }) => {
        settle({ type: 'ok', index, response: undefined, value: 0 });
      }, failWith(settle));
    });
    return call;
  }

  /** Changes the membership. On success, checks that the configuration is committed. */
  change(
    callee: Callee,
    changes: readonly ConfigurationChange[],
    options: ChangeOptions,
    done: (end: CallEnd) => void,
  ): SimCall {
    const call = this.#begin(callee, 'administration', undefined, 0);
    const settle = this.#settler(callee, call, done, (index) => {
      const { commitIndex, configurations } = callee.group.consensusState;
      if (index > commitIndex || configurations.at(index).index !== index)
        callee.ledger.violate('configuration', `entry ${index} is wrongly reported as committed`);
    });
    callee.process.input(() => {
      callee.group.changeConfiguration(changes, options).then(({ index }) => {
        settle({ type: 'ok', index, response: undefined, value: 0 });
      }, failWith(settle));
    });
    return call;
  }

  /**
   * @internal Adds a replica, whose number is the `value`. On success, checks that it is a member in a configuration
   * that is committed, and not older than the call.
   */
  addReplica(callee: Callee, host: NodeId, options: AddReplicaOptions, done: (end: CallEnd) => void): SimCall {
    const { group, ledger, process } = callee;
    const call = this.#begin(callee, 'administration', undefined, 0);
    const floor = ledger.membership.index;
    const settle = this.#settler(callee, call, done, () => undefined);
    process.input(() => {
      group.addReplica({ id: host, address: `sim:${host}` }, options).then(({ index, replica }) => {
        const { commitIndex, configurations } = group.consensusState;
        const id = replicaId(host, replica);
        if (index < floor || index > commitIndex || !findMember(configurations.at(index).configuration, id))
          ledger.violate('replica numbers', `${id} is wrongly reported as a member in configuration ${index}`);
        settle({ type: 'ok', index, response: undefined, value: replica });
      }, failWith(settle));
    });
    return call;
  }

  transfer(callee: Callee, target: NodeId | undefined, options: CallerOptions, done: (end: CallEnd) => void): SimCall {
    const call = this.#begin(callee, 'administration', undefined, 0);
    const settle = this.#settler(callee, call, done, () => undefined);
    callee.process.input(() => {
      callee.group.transferLeadership(target, options).then(() => {
        settle({ type: 'ok', index: 0, response: undefined, value: 0 });
      }, failWith(settle));
    });
    return call;
  }

  #begin(
    callee: Pick<Callee, 'index' | 'ledger'>,
    level: SimCall['level'],
    command: SimCommand | undefined,
    key: number,
  ): SimCall {
    const group = callee.ledger.group;
    const call: SimCall = { group, level, command, key, began: this.#order++, ended: Infinity, end: undefined };
    this.history.push(call);
    const { trace, now } = this.#kernel;
    trace.add(now, TraceEvent.Call, callee.index, command?.id ?? 0, key);
    if (trace.told) trace.tell(now, `n${callee.index + 1}`, `-- ${group} asked to ${describeCall(call)}`);
    return call;
  }

  #settler(
    callee: Callee,
    call: SimCall,
    done: (end: CallEnd) => void,
    check: (index: number) => void,
  ): (end: CallEnd) => void {
    const settle = (end: CallEnd): void => {
      this.#end(callee, call, end, done, check);
    };
    this.#pending.set(call, { process: callee.process, settle });
    return settle;
  }

  #end(
    callee: Pick<Callee, 'index' | 'ledger'>,
    call: SimCall,
    end: CallEnd,
    done: (end: CallEnd) => void,
    check: (index: number) => void,
  ): void {
    if (call.end !== undefined) return;
    call.end = end;
    call.ended = this.#order++;
    this.#pending.delete(call);
    const { trace, now } = this.#kernel;
    const index = end.type === 'ok' ? end.index : 0;
    trace.add(now, TraceEvent.Return, callee.index, call.command?.id ?? 0, index, end.type.length);
    if (trace.told)
      trace.tell(now, `n${callee.index + 1}`, `-- ${call.group} ${describeCall(call)}: ${describeEnd(end)}`);
    this.#check(callee.ledger, call, end);
    if (end.type === 'ok') check(end.index);
    done(end);
  }

  #check(ledger: Ledger, call: SimCall, end: CallEnd): void {
    const { command } = call;
    if (end.type === 'notApplied' && command !== undefined) {
      this.#refused.set(command.id, call);
      this.refusedIsApplied(ledger, command.id);
    }
    if (end.type !== 'ok' || call.level === 'snapshot' || call.level === 'administration') return;
    if (command !== undefined && end.response === undefined) this.#recordCommitAck(ledger, command.id, end.index);
    else if (command !== undefined) {
      const effect = ledger.effectAt(end.index);
      if (effect?.id !== command.id || end.response?.id !== command.id)
        ledger.violate(
          'acknowledged write',
          `${describeCommand(command)} was acknowledged as entry ${end.index}, where #${effect?.id ?? 'none'} is`,
        );
      else if (effect.response.done !== end.response.done || effect.response.before !== end.response.before)
        ledger.violate('acknowledged write', `${describeCommand(command)} did not return its applied result`);
    } else if (end.value !== ledger.valueAt(call.key, end.index)) {
      ledger.violate(
        'read',
        `k${call.key} was read as ${end.value} at ${end.index}, where it is ${ledger.valueAt(call.key, end.index)}`,
      );
    }
    if (call.level !== 'local' && end.index > ledger.acknowledged) ledger.acknowledged = end.index;
  }

  /** Records that a command was acknowledged as committed at `index`. It may not be applied anywhere yet. */
  #recordCommitAck(ledger: Ledger, id: number, index: number): void {
    let promised = this.#commitAcks.get(ledger);
    if (promised === undefined) this.#commitAcks.set(ledger, (promised = new Map<number, number>()));
    promised.set(index, id);
    this.promisedIsApplied(ledger, index);
  }

  /** Call when a command is applied at `index`. Checks that no other command was acknowledged as committed there. */
  promisedIsApplied(ledger: Ledger, index: number): void {
    const promised = this.#commitAcks.get(ledger)?.get(index);
    const effect = ledger.effectAt(index);
    if (promised !== undefined && effect !== undefined && effect.id !== promised)
      ledger.violate(
        'acknowledged commit',
        `command #${promised} was reported as committed at ${index}, where #${effect.id} is applied`,
      );
  }

  /** Call once everything is applied. Checks that every command acknowledged on commit was applied. */
  checkPromises(ledgers: readonly Ledger[]): void {
    for (const ledger of ledgers)
      for (const [index, id] of this.#commitAcks.get(ledger) ?? []) {
        if (ledger.effectAt(index)?.id !== id)
          ledger.violate(
            'acknowledged commit',
            `command #${id} was reported as committed at ${index}, but is not there`,
          );
      }
  }

  /** Call when a command is applied. Checks that it was not reported as having no effect. */
  refusedIsApplied(ledger: Ledger, id: number): void {
    const call = this.#refused.get(id);
    const at = ledger.indexOf(id);
    if (call !== undefined && at !== undefined)
      ledger.violate('not applied', `command #${id} was reported as not applied, but is applied at ${at}`);
  }

  /** Settles the pending calls to a dead process with an unknown outcome. */
  abandon(process: SimProcess): void {
    for (const [, { process: owner, settle }] of [...this.#pending])
      if (owner === process) settle({ type: 'unknown', error: undefined });
  }

  describePending(): string {
    return [...this.#pending.keys()].map(describeCall).join(', ');
  }
}

function failWith(settle: (end: CallEnd) => void): (error: unknown) => void {
  return (error) => {
    if (!(error instanceof RaftError)) settle({ type: 'unknown', error: undefined });
    else settle({ type: error.outcome === 'unknown' ? 'unknown' : 'notApplied', error });
  };
}

function describeCall({ command, level, key }: SimCall): string {
  if (level === 'snapshot') return 'take a snapshot';
  if (level === 'administration') return 'change the membership, or hand over';
  return command === undefined ? `get k${key} (${level})` : describeCommand(command);
}

function describeEnd(end: CallEnd): string {
  if (end.type !== 'ok') return `${end.type} (${end.error?.message ?? 'the process is gone'})`;
  const what =
    end.response === undefined
      ? `${end.value ?? 'committed'}`
      : end.response.done
        ? 'done'
        : `not done, found ${end.value}`;
  return `${what} at ${end.index}`;
}
