import { once } from 'node:events';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { quickProgram } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { endChildren, ended, startChild } from '../child.js';
import { temporaryFolder } from '../folder.js';
import { Workload } from '../workload.js';
import type { Subject } from './subject.js';

const RUNS = 12;

interface Line {
  readonly opening?: true;
  readonly state?: string;
  readonly next?: string;
  readonly acknowledged?: true;
}

/** Whether a store may have the state `found`, if a kill interrupted its write from `acknowledged` to `next`. */
type IsAllowed = (found: string, acknowledged: string, next: string | undefined) => boolean;

export function describeKill(subject: Subject, isAllowed: IsAllowed): void {
  describe('a process that is killed at any moment', function () {
    let folder: Awaited<ReturnType<typeof temporaryFolder>>;
    let writer = '';
    before(async () => {
      writer = await quickProgram(pathToFileURL(subject.program));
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
      const child = startChild(writer, ['writer', directory], { stdio: ['ignore', 'pipe', 'inherit', 'ipc'] });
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
        const storage = await subject.open(directory);
        const found = (await Workload.of(storage)).describe();
        await storage.close();
        const what = `life ${i}: found\n${found}\nacknowledged\n${acknowledged}\nunder way\n${String(next)}`;
        expect(found === next || isAllowed(found, acknowledged, next), what).to.equal(true);
        acknowledged = found;
      }
    });
  });
}
