/*
 * Restores the groups of a backup, after `main`. Each step can be repeated after a crash:
 *
 * 1. The node that has the backup reserves the names of the ended groups.
 * 2. It creates each group from its file, as the only member, adds the others, and leaves if it was no member itself.
 * 3. It deletes a file only when all members vote, and records the end of the restore when no file is left.
 * 4. The other nodes then copy the used names, and record that end too.
 */
import { createReadStream } from 'node:fs';
import type { Log } from '@lolraft/node';
import { hasAllGroups, ONLY_MAIN, type StagedGroups } from '@lolraft/node/internal';
import type { RaftClient } from '@lolraft/raft-client';
import { DEFAULT_GROUP, type GroupId, type RaftHost, systemClock, UnavailableError } from '@lolraft/raft-core';
import {
  backoff,
  errorMessage,
  type GroupsContents,
  hostOfReplica,
  readResourceHeader,
  waitFor,
} from '@lolraft/raft-core/internal';
import { mainMembership, type Membership } from './report.js';
import { otherStores } from './reservation-fetcher.js';
import { isDeletionMark, reservationOf, type Reservations } from './reservations.js';
import { isRestoring, MAY_LACK_GROUPS, mayLackGroups, type RestoreGate, STILL_RESTORING } from './restore-gate.js';
import { fetchReservations } from './service.js';
import type { Survey } from './survey.js';

/** Groups that are restored at a time. */
const CONCURRENCY = 8;
/** Milliseconds between two rounds, and between two checks whether new replicas vote. */
const RETRY = { min: 50, max: 1_000 };
const POLL_INTERVAL = 20;
/** Milliseconds for which one round waits for the members of a group. */
const ROUND_TIMEOUT = 10_000;
/** Stands for the stores of the old cluster. A name that an absent store has reserved stays used. */
const FORMER_STORE = 'f04e4'.padEnd(32, '0');

export interface RestorerDeps {
  readonly host: RaftHost;
  readonly client: RaftClient;
  readonly staged: StagedGroups;
  readonly gate: RestoreGate;
  readonly reservations: Reservations;
  readonly survey: (id: GroupId) => Promise<Survey>;
  /** Creates the group from the file, unless its name is used. */
  readonly create: (id: GroupId, file: string) => Promise<unknown>;
  readonly leave: (id: GroupId) => Promise<void>;
  readonly log: Log;
  readonly signal: AbortSignal;
}

/**
 * The former voters that the cluster has, and other voters of `main` in place of the rest.
 * @param position spreads the groups over those.
 */
export function membersAfterRestore(
  former: readonly string[],
  { members }: Membership,
  position: number,
): Membership['members'] {
  const kept = members.filter(({ id }) => former.includes(id));
  const others = members.filter((member) => member.role !== 'learner' && !kept.includes(member));
  const start = position % Math.max(1, others.length);
  return [...kept, ...others.slice(start), ...others.slice(0, start)].slice(0, Math.max(1, former.length));
}

export class GroupRestorer {
  readonly #deps: RestorerDeps;
  /** The last error that was logged for each group. */
  readonly #logged = new Map<GroupId, string>();

  constructor(deps: RestorerDeps) {
    this.#deps = deps;
  }

  /** Ends when this node has nothing more to do for a restore, or the signal fires. Never rejects. */
  async run(): Promise<void> {
    const { signal } = this.#deps;
    for (let rounds = 1; !signal.aborted; rounds++) {
      try {
        if (await this.#round()) return;
      } catch (error) {
        this.#logFailure(DEFAULT_GROUP, error);
      }
      await waitFor(systemClock(), backoff(RETRY, rounds, Math.random), signal);
    }
  }

  /** The operator's word that no group is missing. @throws {RaftError} */
  async declareComplete(): Promise<void> {
    const { gate } = this.#deps;
    if (gate.isRestored === false) return;
    if (gate.isRestored === undefined || (await gate.state()) === 'pending')
      throw new UnavailableError(`${STILL_RESTORING}: repeat this when it has ended`, 'not_applied');
    await this.#copyNames();
    await gate.write({ state: 'complete' });
  }

  /** @returns whether it was the last. */
  async #round(): Promise<boolean> {
    const { host, gate, survey } = this.#deps;
    const record = await gate.read();
    if (record === undefined || record.state === 'complete' || record.state === 'partial') return true;
    if (gate.isRestored === undefined) return false;
    if (!gate.isRestored) {
      await gate.write(undefined);
      return true;
    }
    const { reports, incomplete } = await survey(DEFAULT_GROUP);
    if (incomplete !== undefined) return false;
    if (record.state === 'pending') {
      // With the option `restore`, several nodes have the backup. They take turns.
      const isFirst = !reports.some(({ node, restore }) => restore === 'pending' && node < host.id);
      if (isFirst) await this.#restoreAll(record.contents ?? ONLY_MAIN);
      return false;
    }
    if (mayLackGroups(reports)) {
      gate.seen = isRestoring(reports) ? 'restoring' : 'nothing';
      return false;
    }
    await this.#copyNames();
    await gate.write(reports.some(({ restore }) => restore === 'complete') ? { state: 'complete' } : undefined);
    return true;
  }

  async #copyNames(): Promise<void> {
    const { host, client, reservations, signal } = this.#deps;
    for (const { address } of otherStores(host))
      await reservations.add(
        (await fetchReservations(client, address, signal)).filter((each) => !isDeletionMark(each)),
      );
  }

  async #restoreAll(contents: GroupsContents): Promise<void> {
    const { gate, staged, reservations, log, signal } = this.#deps;
    await reservations.add(contents.ended.map((id) => reservationOf(id, FORMER_STORE)));
    const queue = contents.saved.entries();
    const work = async (): Promise<void> => {
      for (const [position, id] of queue)
        try {
          if (signal.aborted || !gate.unrestored.has(id) || !(await this.#restore(id, position))) continue;
          await staged.drop(id);
          gate.unrestored.delete(id);
        } catch (error) {
          this.#logFailure(id, error);
        }
    };
    await Promise.all(Array.from({ length: CONCURRENCY }, work));
    if (gate.unrestored.size > 0) return;
    await gate.write(hasAllGroups(contents) ? { state: 'complete' } : { state: 'partial', contents });
    if (!hasAllGroups(contents)) log.warn({}, gate.problem() ?? MAY_LACK_GROUPS);
  }

  /** @returns false if members still catch up. */
  async #restore(id: GroupId, position: number): Promise<boolean> {
    const { host, client, staged, create, leave, signal } = this.#deps;
    const file = staged.fileOf(id);
    await create(id, file);
    const isHere = (): boolean => host.listGroups().some((group) => group.id === id && group.state !== 'removing');
    // This node has left it, another node has restored it, or it is deleted.
    if (!isHere()) return true;
    const { voters } = (await readResourceHeader(createReadStream(file))).configuration;
    const former = voters.map((voter) => hostOfReplica(voter.id));
    const members = membersAfterRestore(former, mainMembership(host), position);
    const deadline = performance.now() + ROUND_TIMEOUT;
    for (const { id: node, address } of members)
      if (node !== host.id)
        await client.group(id).addReplica({ id: node, address }, { signal, timeout: ROUND_TIMEOUT });
    while (!this.#hasVoters(id, members)) {
      if (signal.aborted || performance.now() > deadline) return false;
      await waitFor(systemClock(), POLL_INTERVAL, signal);
    }
    if (!members.some((member) => member.id === host.id)) await leave(id);
    return true;
  }

  #hasVoters(id: GroupId, wanted: Membership['members']): boolean {
    const { membership, leader } = this.#deps.host.groups.get(id)?.status() ?? {};
    if (membership === undefined || membership.index === 0 || !membership.committed || membership.joint) return false;
    const voters = membership.members.flatMap((member) => (member.role === 'voter' ? hostOfReplica(member.id) : []));
    // A replica that this node was leaving at a crash gets no leader any more.
    const isServed = leader !== undefined || !voters.some((voter) => voter === this.#deps.host.id);
    return isServed && wanted.every((member) => voters.some((voter) => voter === member.id));
  }

  #logFailure(id: GroupId, err: unknown): void {
    if (this.#deps.signal.aborted || this.#logged.get(id) === errorMessage(err)) return;
    this.#logged.set(id, errorMessage(err));
    this.#deps.log.error({ group: id, err }, 'a step of the restore has failed on this node, which keeps trying');
  }
}
