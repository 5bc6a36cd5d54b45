import { type ConformanceCase, type ConformanceGroup, testCase } from '../../case.js';
import { check, equal } from '../../checks.js';
import { type OpenRoute, PEER_ROUTES, type PeerRoute, ROUTES } from '../routes.js';
import { heartbeat } from '../samples.js';
import type { TransportFactory } from '../suite.js';
import { markHandled } from '../waiting.js';
import { inWorld, type World } from '../world.js';

const CASE_TIMEOUT = 120_000;
const SAMPLE_INTERVAL = 5;
/** The bytes that a link of 100 Mbit/s holds at a round trip of 150 ms. */
const MIN_WINDOW_BYTES = 1_875_000;

/** Calls `sample` repeatedly until `work` has settled. */
async function sampling(work: Promise<unknown>, sample: () => void): Promise<void> {
  const timer = setInterval(sample, SAMPLE_INTERVAL);
  await work.finally(() => clearInterval(timer));
}

async function fillsLongLink(world: World, open: OpenRoute): Promise<void> {
  // The round trip is long, so that the count depends on the window and not on the processor.
  const roundTrip = 500;
  const { transfer } = await open(world, { roundTrip }, 1_000_000);
  let recent: { readonly at: number; readonly bytes: number }[] = [];
  let peak = 0;
  const sample = (): void => {
    const [now, bytes] = [performance.now(), world.linkBytes];
    recent = [...recent.filter(({ at }) => now - at < 0.9 * roundTrip), { at: now, bytes }];
    peak = Math.max(peak, bytes - (recent[0]?.bytes ?? bytes));
  };
  // A window may begin small, and grow under load.
  const end = performance.now() + 60 * roundTrip;
  const isOver = (): boolean => peak >= MIN_WINDOW_BYTES || performance.now() > end;
  const keepSending = async (): Promise<void> => {
    while (!isOver()) await transfer();
  };
  await sampling(Promise.all(Array.from({ length: 4 }, keepSending)), sample);
  check(peak >= MIN_WINDOW_BYTES, `at most ${peak} bytes arrived in one round trip, expected ${MIN_WINDOW_BYTES}`);
}

async function heartbeatsOvertake(world: World, open: OpenRoute<PeerRoute>): Promise<void> {
  const rate = 500_000;
  const { sender, receiver, transfer } = await open(world, { roundTrip: 40, rate }, 4 * rate);
  const arrived = (): string[] => receiver.messagesFrom(sender).map(({ type }) => type);
  const entry = markHandled(transfer());
  for (const round of [1, 2]) {
    await world.until('a part of the entry has crossed the link', () => world.linkBytes > (round - 0.5) * rate);
    const before = world.linkBytes;
    sender.send(receiver, heartbeat(round));
    await world.until('a message arrives', () => arrived().length >= round);
    const ahead = world.linkBytes - before;
    // The bytes of one second, which is the default election timeout.
    check(ahead < rate, `a heartbeat waited behind ${ahead} bytes, on a link of ${rate} bytes per second`);
  }
  await entry;
  equal(arrived(), ['heartbeat', 'heartbeat', 'append'], 'the order of arrival');
}

async function survivesSlowTransfer(world: World, open: OpenRoute): Promise<void> {
  // This takes longer than the default keep-alive timeout, and fits into one default frame.
  const [size, rate, parts] = [210_000, 30_000, 4];
  const { client, transfer } = await open(world, { roundTrip: 40, rate }, size);
  const start = world.linkBytes;
  const received = Array.from({ length: parts }, () => new Set<number | undefined>());
  await sampling(transfer(), () => {
    received[Math.floor(((world.linkBytes - start) / size) * parts)]?.add(client?.received);
  });
  const moved = world.linkBytes - start;
  check(moved >= size && moved < 1.5 * size, `${moved} bytes crossed the link for a payload of ${size}`);
  if (client === undefined) return;
  const silent = received.findIndex((values) => values.size < 2);
  check(silent < 0, `the connection's "received" did not grow during part ${silent + 1} of ${parts} of the transfer`);
}

export function linkCases(factory: TransportFactory): ConformanceGroup {
  const forEach = <Open>(
    routes: Readonly<Record<string, Open>>,
    title: string,
    body: (world: World, open: Open) => Promise<void>,
  ): ConformanceCase[] =>
    Object.entries(routes).map(([direction, open]) =>
      testCase(`${title}, ${direction}`, () => inWorld(factory, (world) => body(world, open)), CASE_TIMEOUT),
    );
  return {
    title: 'long and slow links',
    cases: [
      ...forEach(ROUTES, 'carry 1.9 MB in one round trip', fillsLongLink),
      ...forEach(PEER_ROUTES, 'let heartbeats overtake a large entry', heartbeatsOvertake),
      ...forEach(ROUTES, 'keep a connection while one message takes seven seconds', survivesSlowTransfer),
    ],
  };
}
