import type { Consensus } from '../../consensus/consensus.js';
import { EntryKind, type Proposal } from '../../model/entry.js';
import { AppFailedError, type RaftError } from '../../model/errors.js';
import type { Evaluator } from '../../ports/evaluator.js';
import type { HostServices } from '../host/host-services.js';
import { maxPayloadBytes } from '../message-size.js';
import type { Applier } from './applier.js';
import type { PendingProposal, Proposals } from './proposals.js';
import type { RaftApp } from '../../ports/app.js';
import { runCalls } from '../app/run-calls.js';

/** A time slice, longer than the applier's because each costs a round of replication, for which a database waits. */
const SLICE_MS = 25;

export interface EvaluationDeps {
  readonly host: HostServices;
  readonly app: Pick<RaftApp, 'runCalls'>;
  readonly consensus: Consensus;
  readonly applier: Applier;
  readonly failure?: RaftError | undefined;
  wake(): void;
  stop(error: RaftError): void;
}

/** Why the result of an evaluation cannot be appended. `before` has passed the same checks. */
type Refuse = (evaluated: Uint8Array, before: Uint8Array) => RaftError | undefined;

/** Passes the queued commands of a leader through the app's `Evaluator`, one time slice in each turn. */
export class Evaluation {
  /** The last `keep` that this node has appended. Later changes would spread the state that it may reject. */
  keep: { readonly term: number; readonly index: number } | undefined;
  readonly #deps: EvaluationDeps;
  readonly #evaluator: Evaluator;
  readonly #proposals: Proposals;
  readonly #refuse: Refuse;
  /** By session, and by sequence in log order: the indexes of this term's commands that the session table may lack. */
  readonly #inFlight = new Map<number, Map<number, number>>();
  #forgottenUpTo = 0;
  #term = 0;
  /** The write that has ended the batch. Its caller may use the app, so it is notified after the batch. */
  #refused: readonly [PendingProposal, RaftError] | undefined;

  constructor(deps: EvaluationDeps, evaluator: Evaluator, proposals: Proposals, refuse: Refuse) {
    this.#deps = deps;
    this.#evaluator = evaluator;
    this.#proposals = proposals;
    this.#refuse = refuse;
  }

  /** Fills the draft with as many queued writes as consensus accepts now, and returns them. The others stay queued. */
  takeBatch(): PendingProposal[] {
    const { app, host, consensus, applier } = this.#deps;
    const { leadership, log, term } = consensus.state;
    if (leadership === undefined || applier.applied < leadership.termStart) return [];
    if (this.keep?.term === term && applier.applied < this.keep.index) return [];
    const { draft } = this.#proposals;
    const queued = this.#proposals.takeQueued();
    try {
      this.#forgetApplied();
      const deadline = host.clock.now() + SLICE_MS;
      runCalls(app, 'command', () => this.#fillDraft(queued.slice(draft.count), deadline));
      this.#evaluator.endBatch(log.lastIndex + draft.count);
    } catch (error) {
      this.#proposals.requeue(queued);
      this.#deps.stop(new AppFailedError(applier.applied, error));
      return [];
    }
    this.#proposals.requeue(queued.splice(draft.count).slice(this.#refused === undefined ? 0 : 1));
    return queued;
  }

  /** Ends the batch, and rejects its refused write, if any. Call it after consensus has got the batch. */
  proposed(): void {
    // Consensus may have accepted only a prefix.
    if (this.#deps.failure === undefined) this.#evaluator.endBatch(this.#deps.consensus.state.log.lastIndex);
    const refused = this.#refused;
    if (refused === undefined) return;
    this.#refused = undefined;
    this.#proposals.refuse(...refused);
    this.#deps.wake();
  }

  #forgetApplied(): void {
    const { consensus, applier } = this.#deps;
    if (this.#term !== consensus.state.term) this.#inFlight.clear();
    this.#term = consensus.state.term;
    if (this.#forgottenUpTo === applier.applied) return;
    this.#forgottenUpTo = applier.applied;
    for (const [session, indexes] of this.#inFlight) {
      for (const [sequence, index] of indexes) {
        if (index > applier.applied) break;
        indexes.delete(sequence);
      }
      if (indexes.size === 0) this.#inFlight.delete(session);
    }
  }

  #fillDraft(queued: readonly PendingProposal[], deadline: number): void {
    const { host, consensus } = this.#deps;
    const { log, options, uncommitted } = consensus.state;
    const { draft } = this.#proposals;
    for (const write of queued) {
      if (draft.byteLength >= options.maxUncommittedBytes - uncommitted.bytes) return;
      const proposal = write.unevaluated as Proposal;
      const isCommand = proposal.kind === EntryKind.Command;
      const payload = isCommand ? this.#evaluate(write, proposal, log.lastIndex + draft.count + 1) : proposal.payload;
      if (payload === undefined) return;
      draft.add({ ...proposal, payload });
      write.unevaluated = undefined;
      if (host.clock.now() >= deadline) return;
    }
  }

  /** The payload that enters the log for a command. Undefined ends the batch. */
  #evaluate(write: PendingProposal, { session, sequence, payload }: Proposal, index: number): Uint8Array | undefined {
    const { host, applier, consensus } = this.#deps;
    const indexes = this.#inFlight.get(session);
    // The changes of a skipped entry would make all later ones in flight stale.
    if (session !== 0 && (indexes?.has(sequence) === true || applier.sessions.skips(session, sequence)))
      return this.#evaluator.placeholder(payload);
    const evaluated = this.#evaluator.evaluate(payload, {
      term: this.#term,
      index,
      appliedIndex: applier.applied,
      isIdle: !applier.busy,
      maxBytes: maxPayloadBytes(host),
      clusterVersion: consensus.state.configuration.clusterVersion,
    });
    if (evaluated === undefined) return undefined;
    const error = this.#refuse(evaluated, payload);
    if (error !== undefined) {
      this.#refused = [write, error];
      return undefined;
    }
    if (session !== 0) this.#inFlight.set(session, (indexes ?? new Map<number, number>()).set(sequence, index));
    return evaluated;
  }
}
