import { expect } from 'chai';
import fc from 'fast-check';
import { afterEach, describe, it } from 'mocha';
import { EntryKind } from '../../../src/model/entry.js';
import { NotLeaderError, OverloadedError } from '../../../src/model/errors.js';
import { DEFAULT_GROUP_SETTINGS } from '../../../src/model/group-settings.js';
import { SessionCapacity, type SessionUsage } from '../../../src/node/group/session-capacity.js';
import { ManualClock } from '../../support/manual-clock.js';
import { sessionPayload } from '../../../src/sessions/session-payload.js';
import { SessionTable } from '../../../src/sessions/session-table.js';
import { watch } from '../../support/snapshot-cluster.js';
import { alone, endAll } from '../../support/snapshot-trial.js';

const settings = { ...DEFAULT_GROUP_SETTINGS, maxSessionSequences: 10 };

function capacityWith(first: Partial<SessionUsage>) {
  const use = { settings, sessions: 1, sequences: 0, coming: 0, ...first };
  const clock = new ManualClock();
  return { use, clock, room: new SessionCapacity(clock, () => use) };
}

/** A client that numbers commands like a real one, and retries if a response is lost. */
class Client {
  readonly session: number;
  readonly #open = new Set<number>();
  #next = 1;

  constructor(session: number) {
    this.session = session;
  }

  get #floor(): number {
    return Math.min(this.#next, ...this.#open) - 1;
  }

  /** The next command, or a retry of one without a response. */
  command(again: boolean): { readonly sequence: number; readonly window: number } | undefined {
    const [oldest] = this.#open;
    if (again && oldest !== undefined) return { sequence: oldest, window: oldest - this.#floor };
    if (this.#next - this.#floor > 20) return undefined;
    const sequence = this.#next++;
    this.#open.add(sequence);
    return { sequence, window: sequence - this.#floor };
  }

  onResponse(sequence: number): void {
    this.#open.delete(sequence);
  }
}

const step = fc.oneof(
  { weight: 1, arbitrary: fc.record({ type: fc.constant('open' as const) }) },
  { weight: 10, arbitrary: fc.record({ type: fc.constant('write' as const), client: fc.nat(), again: fc.boolean() }) },
  { weight: 3, arbitrary: fc.record({ type: fc.constant('apply' as const), loses: fc.boolean() }) },
  { weight: 1, arbitrary: fc.record({ type: fc.constant('lower' as const), limit: fc.integer({ min: 2, max: 40 }) }) },
);

describe('the capacity for session commands', () => {
  afterEach(endAll);

  it('always admits the oldest command of a session, and others while one slot per session remains', () => {
    const { use, room: made } = capacityWith({ sessions: 3, sequences: 5, coming: 1 });
    expect(made.refuseCommand(2)).to.equal(undefined);
    expect(made.refuseSession()).to.equal(undefined);
    use.coming = 2;
    expect(made.refuseCommand(2)).to.be.instanceOf(OverloadedError);
    expect(made.refuseSession()).to.be.instanceOf(OverloadedError);
    use.sequences = 1000;
    expect(made.refuseCommand(1)).to.equal(undefined);
  });

  it('keeps the table from filling up under any workload', () => {
    fc.assert(
      fc.property(fc.array(step, { maxLength: 400 }), (steps) => {
        let newest = { ...settings, maxSessionSequences: 40 };
        const table = new SessionTable(newest);
        const log: (() => void)[] = [];
        const clients: Client[] = [];
        let [index, loses] = [0, false];
        const made = new SessionCapacity(new ManualClock(), () => ({
          settings: newest,
          sessions: table.size,
          sequences: table.sequences,
          coming: log.length,
        }));
        const append = (kind: EntryKind, session: number, sequence: number, window: number, done: () => void): void => {
          const payload = sessionPayload('open');
          const entry = { index: ++index, time: 0, kind, session, sequence, window, payload };
          log.push(() => {
            const decision = table.judge(entry);
            expect(decision.type, `${sequence}/${window} of ${session}`).to.not.equal('refused');
            table.settle(entry, decision, decision.type === 'apply' ? payload : undefined);
            if (!loses) done();
          });
        };
        for (const one of steps) {
          if (one.type === 'open') {
            if (made.refuseSession() !== undefined) continue;
            const id = index + 1;
            append(EntryKind.Session, 0, 0, 0, () => clients.push(new Client(id)));
          } else if (one.type === 'write') {
            const client = clients[one.client % clients.length];
            const command = client?.command(one.again);
            if (client === undefined || command === undefined) continue;
            const { sequence, window } = command;
            if (made.refuseCommand(window) !== undefined) continue;
            append(EntryKind.Command, client.session, sequence, window, () => client.onResponse(sequence));
          } else if (one.type === 'apply') {
            ({ loses } = one);
            for (const apply of log.splice(0)) apply();
            made.look();
          } else if (one.limit < newest.maxSessionSequences) {
            const change = async (): Promise<void> => {
              const lower = (newest = { ...newest, maxSessionSequences: one.limit });
              const at = ++index;
              log.push(() => table.configure(at, lower));
            };
            made.lower(one.limit, {}, change).catch(() => undefined);
          }
        }
      }),
      { numRuns: 300 },
    );
  });

  it('lowers the limit once the usage fits, and enforces the lower limit meanwhile', async () => {
    const { use, clock, room: made } = capacityWith({ sequences: 6 });
    let changed: number | undefined;
    const change = async ({ timeout }: { readonly timeout?: number | undefined }): Promise<string> => {
      expect(made.refuseCommand(2), 'nothing comes between').to.be.instanceOf(OverloadedError);
      changed = timeout;
      return 'changed';
    };
    const lowered = watch(made.lower(4, { timeout: 1000 }, change));
    await clock.advance(300);
    expect(made.refuseCommand(2)).to.be.instanceOf(OverloadedError);
    expect(made.refuseCommand(1)).to.equal(undefined);
    use.sequences = 4;
    made.look();
    expect(changed).to.equal(undefined);
    use.sequences = 3;
    made.look();
    await clock.settle();
    expect([changed, lowered.ending]).to.deep.equal([700, 'done']);
    use.sequences = 6;
    expect(made.refuseCommand(2), 'the log has the limit from here on').to.equal(undefined);
  });

  it('ends the wait for a lower limit on timeout, abort or loss of leadership, or if it is unattainable', async () => {
    const { use, clock, room: made } = capacityWith({ sequences: 6 });
    const never = (): Promise<never> => expect.fail('it was changed');
    const late = watch(made.lower(4, { timeout: 100 }, never));
    const abort = new AbortController();
    const aborted = watch(made.lower(4, { signal: abort.signal }, never));
    const lost = watch(made.lower(4, {}, never));
    const impossible = watch(made.lower(1, {}, never));
    abort.abort();
    await clock.advance(100);
    made.failAll(() => new NotLeaderError(undefined));
    await clock.settle();
    const endings = [late, aborted, lost, impossible].map(({ ending }) => ending);
    expect(endings).to.deep.equal(['DEADLINE_EXCEEDED', 'ABORTED', 'NOT_LEADER', 'INVALID_ARGUMENT']);
    use.sequences = 7;
    expect(made.refuseCommand(2), 'none of them counts any more').to.equal(undefined);
    expect(clock.timers).to.equal(0);
  });

  it('rule 18: a group whose limit is lowered below its usage keeps working, and reaches the limit', async () => {
    const { cluster: only, node } = await alone();
    const ended = async <T>(call: Promise<T>): Promise<T> => {
      const watched = watch(call);
      await only.until('it has ended', () => watched.ending !== 'open');
      return call;
    };
    const { session } = await ended(node.group.session('open'));
    const write = (sequence: number, window: number) =>
      node.group.write(new Uint8Array([sequence]), { session, sequence, window });
    // The client still waits for the first, so that none of the others is forgotten.
    for (let sequence = 2; sequence <= 9; sequence++) await ended(write(sequence, sequence));
    const tuned = watch(node.group.tune(new Map([['group.maxSessionSequences', 4]])));
    const refused = await write(10, 10).catch((error: unknown) => error);
    expect(refused).to.include({ code: 'OVERLOADED', outcome: 'not_applied' });
    await ended(write(1, 1));
    expect(tuned.ending).to.equal('open');
    // Now the client acknowledges all its responses.
    await ended(write(10, 1));
    await only.until('the limit is lower', () => tuned.ending !== 'open');
    expect(tuned.ending).to.equal('done');
    expect(node.group.consensusState.settings.maxSessionSequences).to.equal(4);
    await ended(write(11, 1));
  });
});
