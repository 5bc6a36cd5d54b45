import { once } from 'node:events';
import path from 'node:path';
import { quickProgram } from '@lolraft/tool-process-kit';
import { endChildren, ended, startChild, temporaryFolder, Workload } from '@lolraft/tool-storage-testkit';
import { expect } from 'chai';
import { afterEach, before, beforeEach, describe, it } from 'mocha';
import { RocksStorage } from '../src/index.js';
import { QUIET } from './support/damaged-store.js';

const RUNS = 12;

interface Line {
  readonly opening?: true;
  readonly state?: string;
  readonly next?: string;
  readonly acknowledged?: true;
}

describe('a process that is killed at any moment', function () {
  let folder: Awaited<ReturnType<typeof temporaryFolder>>;
  let writer = '';
  before(async () => {
    writer = await quickProgram(new URL('children/writer.js', import.meta.url));
  });
  beforeEach(async () => {
    folder = await temporaryFolder('onDisk');
  });
  afterEach(async () => {
    await endChildren();
    await folder.remove();
  });

  /** Runs a writer until it has acknowledged some writes, then kills it. Returns its output. */
  async function live(directory: string, acknowledgements: number): Promise<Line[]> {
    const child = startChild(writer, [directory], { stdio: ['ignore', 'pipe', 'inherit', 'ipc'] });
    const { stdout } = child;
    if (stdout === null) throw new Error('no output');
    let text = '';
    const closed = once(stdout, 'close');
    stdout.setEncoding('utf8').on('data', (chunk: string) => {
      text += chunk;
      if (text.split('"acknowledged"').length > acknowledgements) child.kill('SIGKILL');
    });
    const { signal } = await ended(child);
    expect(signal).to.equal('SIGKILL');
    await closed;
    const lines = text.split('\n');
    // The kill may have truncated the last line, but no earlier one.
    return lines.slice(0, -1).map((line) => JSON.parse(line) as Line);
  }

  it('loses no acknowledged write, and keeps the write in progress atomic', async () => {
    const directory = path.join(folder.path, 'data');
    let acknowledged = '';
    for (let i = 0; i < RUNS; i++) {
      const lines = await live(directory, i % 5 === 4 ? 0 : Math.floor(Math.random() * 80));
      const state = lines.find((line) => line.state !== undefined)?.state;
      if (state !== undefined) acknowledged = state;
      let next: string | undefined;
      for (const line of lines) {
        if (line.next !== undefined) next = line.next;
        if (line.acknowledged !== true || next === undefined) continue;
        acknowledged = next;
        next = undefined;
      }
      const storage = await RocksStorage.open(directory, QUIET);
      const found = (await Workload.of(storage)).describe();
      await storage.close();
      const what = `life ${i}: found\n${found}\nacknowledged\n${acknowledged}\nunder way\n${String(next)}`;
      expect(found === next || isAhead(found, acknowledged, next), what).to.equal(true);
      acknowledged = found;
    }
  });
});

/** Whether a state is the acknowledged one, except for hard states of the next write, which are written first. */
function isAhead(found: string, acknowledged: string, next: string | undefined): boolean {
  const [ours, theirs] = [parse(acknowledged), parse(next ?? acknowledged)];
  return [...parse(found)].every(([group, { hardState, rest }]) => {
    const before = ours.get(group);
    return rest === before?.rest && [before.hardState, theirs.get(group)?.hardState].includes(hardState);
  });
}

function parse(state: string): Map<string, { hardState: string; rest: string }> {
  return new Map(
    state.split('\n').map((line) => {
      const [group = '', term, vote, ...rest] = line.split(' ');
      return [group, { hardState: `${term} ${vote}`, rest: rest.join(' ') }];
    }),
  );
}
