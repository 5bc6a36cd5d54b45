import { LockClient, type Session } from '@lolraft/lock-client';
import { until } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { ThreeProcesses } from './support/three-processes.js';

/** LOL_COST_SESSIONS=10000 measures 10,000 sessions and 50,000 waiters. LOL_QUIET_MS sets the idle period. */
const SESSIONS = Number(process.env['LOL_COST_SESSIONS'] ?? 60);
const QUIET_MS = Number(process.env['LOL_QUIET_MS'] ?? 0);
const WAITS = 5;
const TTL = SESSIONS > 1_000 ? 60_000 : 15_000;
/** How many waiters are started concurrently. */
const AT_ONCE = 1_000;
/** Sessions per client: few enough that their waiting calls fit within one connection's limit. */
const SESSIONS_OF_CLIENT = 500;
const MEMORY = 'process_resident_memory_bytes';
const CPU = 'process_cpu_user_seconds_total';
const SYSTEM = 'process_cpu_system_seconds_total';
const KEEP_ALIVES = 'lol_lock_keep_alives_total';
const STATE = ['lol_lock_sessions', 'lol_lock_objects', 'lol_lock_holds', 'lol_lock_waiters'] as const;

const mib = (bytes: number): string => `${Math.round(bytes / 2 ** 20)} MiB`;
const share = (milliseconds: number, of: number): string => `${((100 * milliseconds) / of).toFixed(1)} %`;

interface Member {
  readonly client: LockClient;
  readonly session: Session;
}

describe('cost of the lock service, in three processes', function () {
  this.timeout(600_000);

  it('keeps sessions and waiting calls alive without log entries, also across a leader change', async () => {
    await using cluster = await ThreeProcesses.start();
    const endpoints = cluster.addresses;
    const before = await cluster.metrics(MEMORY);
    const clients = Array.from({ length: Math.ceil(SESSIONS / SESSIONS_OF_CLIENT) }, () => {
      const transport = new WsClientTransport();
      return new LockClient({ transport, endpoints, ttl: TTL, timeout: 60_000, maxWaiting: 4_000 });
    });
    const failures: unknown[] = [];
    let areEnding = false;
    try {
      const began = performance.now();
      const members: Member[] = [];
      for (const client of clients) {
        const count = Math.min(SESSIONS_OF_CLIENT, SESSIONS - members.length);
        const sessions = await Promise.all(Array.from({ length: count }, () => client.session()));
        const first = members.length;
        members.push(...sessions.map((session) => ({ client, session })));
        await Promise.all(sessions.map((session, i) => client.acquire(`lock ${first + i}`, { session, wait: 60_000 })));
      }
      const all = { lol_lock_sessions: SESSIONS, lol_lock_objects: SESSIONS, lol_lock_holds: SESSIONS };
      /** Whether there are this many waiters, with their calls at the leader. */
      const waitsFor = async (waiters: number): Promise<boolean> => {
        if (failures.length > 0) throw new Error('a waiting request has failed', { cause: failures[0] });
        const nodes = await cluster.metrics('lol_lock_waiters', 'lol_lock_waiting_requests');
        const calls = nodes.reduce((sum, node) => sum + node.lol_lock_waiting_requests, 0);
        return calls === waiters && nodes.every((node) => node.lol_lock_waiters === waiters);
      };
      const isFull = (): Promise<boolean> => waitsFor(WAITS * SESSIONS);
      for (const [n, { client, session }] of members.entries()) {
        for (let i = 0; i < WAITS; i++) {
          const waiting = client.acquire(`lock ${(n + 1 + 7 * i) % SESSIONS}`, { session });
          waiting.catch((error: unknown) => areEnding || failures.push(error));
        }
        const requested = WAITS * (n + 1);
        if (requested % AT_ONCE === 0) await until(() => waitsFor(requested), `${requested} wait`, 120_000);
      }
      await until(isFull, 'all wait', 300_000);
      const filledIn = performance.now() - began;
      for (const node of await cluster.metrics(...STATE)) expect(node).to.include(all);
      const full = await cluster.metrics(MEMORY);

      // Send only keep-alives until each session has sent one. Repeat if an election interferes.
      let quiet: { took: number; signs: number; busy: number[] } | undefined;
      for (let attempt = 1; quiet === undefined; attempt++) {
        await until(
          async () => (await cluster.led()) !== undefined && (await isFull()),
          'all wait at a leader',
          60_000,
        );
        const leader = (await cluster.led()) ?? 0;
        const from = await cluster.metrics(CPU, SYSTEM, KEEP_ALIVES);
        const start = performance.now();
        const { term, lastIndex } = await cluster.status(leader);
        let keepAlives = 0;
        await until(
          async () => {
            keepAlives =
              ((await cluster.metrics(KEEP_ALIVES))[leader]?.[KEEP_ALIVES] ?? 0) - (from[leader]?.[KEEP_ALIVES] ?? 0);
            await new Promise((resolve) => setTimeout(resolve, 200));
            return keepAlives >= SESSIONS && performance.now() - start >= QUIET_MS;
          },
          'all send keep-alives',
          300_000,
        );
        const took = performance.now() - start;
        const now = await cluster.status(leader);
        if (now.term !== term) continue;
        // The comparison of the last writes may fall into the first attempts.
        if (now.lastIndex !== lastIndex && attempt < 3) continue;
        expect(now.lastIndex, 'keep-alives append no log entries').to.equal(lastIndex);
        const to = await cluster.metrics(CPU, SYSTEM);
        const busy = to.map(
          (node, n) => 1_000 * (node[CPU] + node[SYSTEM] - (from[n]?.[CPU] ?? 0) - (from[n]?.[SYSTEM] ?? 0)),
        );
        quiet = { took, signs: keepAlives, busy };
      }

      // Waiters keep their positions at the next leader, and no session is lost.
      const former = (await cluster.led()) ?? 0;
      const { lastIndex: lastBefore } = await cluster.status(former);
      const moved = performance.now();
      await cluster.handOver((former + 1) % endpoints.length);
      await until(
        async () => (await cluster.led()) !== former && (await isFull()),
        'all wait at another leader',
        300_000,
      );
      const movedIn = performance.now() - moved;
      // The number of entries that clear checkpoints grows with the time that the change takes.
      const commands = cluster.commandsAfter((await cluster.led()) ?? 0, lastBefore);
      expect(new Set(commands), 'retries append no entries').to.deep.equal(new Set(['checkpointSessions']));
      for (const node of await cluster.metrics(...STATE, 'lol_lock_sessions_expired_total'))
        expect(node).to.include({ ...all, lol_lock_sessions_expired_total: 0 });
      expect(failures).to.deep.equal([]);
      const after = await cluster.metrics(MEMORY);

      areEnding = true;
      const ended = performance.now();
      for (const client of clients.splice(0)) await client.close();
      const isEmpty = async (): Promise<boolean> =>
        (await cluster.metrics(...STATE)).every((node) => STATE.every((name) => node[name] === 0));
      await until(isEmpty, 'nothing is left', 300_000);
      const endedIn = performance.now() - ended;
      const memory = (nodes: Record<typeof MEMORY, number>[]): string =>
        nodes.map((node) => Math.round(node[MEMORY] / 2 ** 20)).join(', ');
      const grown = Math.max(...full.map((node, n) => node[MEMORY] - (before[n]?.[MEMORY] ?? 0)));
      console.log(
        `      three processes: ${SESSIONS} sessions and ${WAITS * SESSIONS} waiters after ${Math.round(filledIn)} ms; resident MiB before ` +
          `${memory(before)}, full ${memory(full)} (${mib(grown)} more at most), after a change of leaders ${memory(after)}; ` +
          `${quiet.signs} keep-alives in ${Math.round(quiet.took)} ms, no entry of the log, CPU ` +
          `${quiet.busy.map((milliseconds) => share(milliseconds, quiet.took)).join(', ')}; ` +
          `all wait at another leader after ${Math.round(movedIn)} ms; all have ended after ${Math.round(endedIn)} ms`,
      );
    } finally {
      areEnding = true;
      await Promise.all(clients.map((client) => client.close()));
    }
  });
});
