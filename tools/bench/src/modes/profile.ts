import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { makeDataFolder } from '@lolraft/tool-process-kit';
import { startApp } from '../app/app-cluster.js';
import { agreedLeader } from '../cluster/cluster.js';
import { processGraph } from '../flame/call-tree.js';
import type { ProcessGraph, Run } from '../flame/model.js';
import { writeFlamePage } from '../flame/write-page.js';
import { profileFile, startKvs, startLock } from '../kvs/kvs-cluster.js';
import { measure, type Measurement } from '../measure.js';
import type { BenchOptions } from '../options.js';
import { makeProfileFolder, readProfile } from '../profile/files.js';
import { profileReport } from '../profile/profile-report.js';
import { withSourceLocations } from '../profile/source-maps.js';
import { clipProfile, inProfilerTime } from '../profile/window.js';
import { asJson, asText, loadSummary, machine, windowLine } from '../report/report.js';
import { workloadOf } from '../run.js';
import { print, logProgress } from './output.js';

/** Profiles the nodes and the client for each concurrency. Writes their profiles and one flame graph to `folder`. */
export async function profile(folder: string, options: BenchOptions): Promise<void> {
  makeProfileFolder(folder);
  const on = machine(undefined);
  const printText = options.json ? logProgress : print;
  const measurements: Measurement[] = [];
  const runs: Run[] = [];
  for (const concurrency of options.concurrency) {
    const raw = makeDataFolder(undefined, 'profiles');
    const { measurement, leader, files } = await record(raw.path, options, concurrency);
    logProgress(windowLine(measurement));
    const window = await inProfilerTime(measurement.window);
    const savedFile = (name: string): string =>
      path.join(folder, `${concurrency}-${name.replace(' ', '-')}.cpuprofile`);
    const processes: ProcessGraph[] = [];
    for (const [name, file] of files) {
      const clipped = withSourceLocations(clipProfile(readProfile(file), window));
      writeFileSync(savedFile(name), JSON.stringify(clipped));
      processes.push(processGraph(name, clipped));
    }
    raw.remove();
    measurements.push(measurement);
    runs.push({ name: `${concurrency} outstanding`, summary: loadSummary(measurement), processes });
    printText(`${profileReport(`leader with ${concurrency} outstanding`, savedFile(leader))}\n`);
  }
  print((options.json ? asJson : asText)({ ...options, rounds: 1 }, on, measurements));
  const title = options.module ?? (options.targets.includes('app') ? 'a declared app' : options.lock ? 'lock' : 'kvs');
  printText(`\nFlame graph: ${await writeFlamePage(folder, { title, runs })}`);
}

interface Recording {
  readonly measurement: Measurement;
  /** The name of the leader's process. */
  readonly leader: string;
  /** The complete profile of each process by its name, the leader first. */
  readonly files: ReadonlyMap<string, string>;
}

async function record(folder: string, options: BenchOptions, concurrency: number): Promise<Recording> {
  const start = options.targets.includes('app') ? startApp : options.lock ? startLock : startKvs;
  const cluster = await start({ ...options, profile: folder });
  try {
    const first = await agreedLeader(cluster);
    const client = path.join(folder, 'client.cpuprofile');
    const measurement = await measure(cluster, workloadOf(options, concurrency), options.clients, client);
    const last = await agreedLeader(cluster);
    if (last !== first) logProgress(`warning: the leader changed from ${first.id} to ${last.id} during the run`);
    const leader = `leader ${last.id}`;
    const files = new Map([[leader, profileFile(folder, last.id)]]);
    for (const { id } of cluster.nodes) if (id !== last.id) files.set(`follower ${id}`, profileFile(folder, id));
    return { measurement, leader, files: files.set('client', client) };
  } finally {
    // Each node writes its profile when it ends.
    await cluster.stop();
  }
}
