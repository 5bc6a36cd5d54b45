import { AnyClientTransport } from '../client/client-transport.js';
import { RaftClient } from '@lolraft/raft-client';
import { nodeId, RaftError, systemClock, UnavailableError } from '@lolraft/raft-core';
import { resolveMember } from '@lolraft/raft-core/internal';
import type { ClientTlsOptions } from '@lolraft/transport-ws';
import { SURVEY_TIMEOUT_MS, waitFor } from '@lolraft/raft-core/client/internal';

/** The timeout of one request, the total time for retries, and the delay between retries. */
const CALL = { timeout: SURVEY_TIMEOUT_MS };
const RETRY_TIMEOUT_MS = 5_000;
const RETRY_DELAY_MS = 200;

export interface LostSeatOptions {
  /** The node whose seat is checked. */
  readonly id: string;
  readonly group: string;
  /** The addresses of some other members. */
  readonly endpoints: readonly string[];
  readonly tls: ClientTlsOptions | undefined;
}

/**
 * Waits until it is safe to abandon a directory: all other voters respond, one is the leader, one knows that the
 * directory is an old copy, and the original is not running. The copy then has no data that they lack.
 * @returns The addresses of the other members.
 * @throws {RaftError} that names the unmet condition.
 */
export async function checkSeatIsLost({ id, group, endpoints, tls }: LostSeatOptions): Promise<string[]> {
  await using client = new RaftClient({ transport: new AnyClientTransport(tls), endpoints, group });
  for (const end = performance.now() + RETRY_TIMEOUT_MS; ; ) {
    try {
      const others = await checkOnce(client, id);
      if (others !== undefined) return others;
      break;
    } catch (error) {
      if (!(error instanceof RaftError) || performance.now() >= end) throw error;
    }
    await waitFor(systemClock(), RETRY_DELAY_MS);
  }
  throw unsafe(`another ${id} runs`);
}

/**
 * Makes one attempt of `checkSeatIsLost`. Returns undefined if the original node responds, which keeps its seat even
 * if it stops a moment later.
 */
async function checkOnce(client: RaftClient, id: string): Promise<string[] | undefined> {
  const { members } = (await client.status(undefined, CALL)).membership;
  // An empty directory would join as replica 0, which is not this member.
  const own = resolveMember(members, nodeId(id));
  if (own !== id) throw unsafe(`${own} is a later replica of its group: replace it by hand`);
  const seat = members.find((member) => member.id === id);
  // Probe the original directly: the others may just have lost their connection to it, because of this very node.
  if (seat !== undefined && (await client.status(seat.address, CALL).catch(() => undefined))) return undefined;
  const others = members.filter((member) => member !== seat);
  const voters = others.filter(({ role }) => role !== 'learner');
  const statuses = await Promise.all(voters.map(({ address }) => client.status(address, CALL)));
  const failed = statuses.find(({ failure }) => failure !== undefined);
  if (failed !== undefined) throw unsafe(`${failed.id} has failed: ${failed.failure ?? ''}`);
  const views = statuses.flatMap(({ peers }) => peers.filter((peer) => peer.id === id));
  if (views.some(({ connected }) => connected)) throw unsafe(`another ${id} runs`);
  const isRenewed = seat !== undefined && seat.store === undefined;
  if (!isRenewed && !views.some(({ oldCopy }) => oldCopy === true))
    throw unsafe('no member knows a later start of the directory');
  return others.map(({ address }) => address);
}

function unsafe(reason: string): UnavailableError {
  return new UnavailableError(reason, 'not_applied');
}
