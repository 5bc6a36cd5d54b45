import { readFileSync, writeFileSync } from 'node:fs';
import { mock } from 'node:test';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { ValueScrubber } from '../../src/service/value-scrubber.js';
import { compact, del, put } from '../support/requests.js';
import { storedAs } from '../support/states.js';
import { bytesOf, Replica } from './support.js';

describe('the background check of values', () => {
  it('names damaged keys once, stops nothing, and is silent after they are replaced and compacted', async () => {
    using replica = await Replica.start();
    const scrubber = new ValueScrubber(replica.options.onWarning);
    scrubber.add('main', replica.durable);
    const bad = 'x'.repeat(5_000);
    replica.apply(put('a', 'v'.repeat(900_000)), put('b', bad), put('c', bad), put('old', bad), put('old'));
    await replica.checkpoint();
    const problem = (): string | undefined => {
      expect([...scrubber.pass()].length, 'pauses').to.be.above(3);
      return scrubber.note.problem();
    };
    expect(problem()).to.equal(undefined);
    for (const file of replica.files) writeFileSync(file, readFileSync(file, 'utf8').replaceAll('x', 'y'));
    for (let pass = 0; pass < 2; pass++) expect(problem()).to.include('damaged');
    expect(replica.warnings.map((line) => line.split('"')[1])).to.deep.equal(['b', 'c', 'old']);
    expect(replica.warnings.map((line) => line.includes('a damaged value at revision'))).to.deep.equal([
      true,
      true,
      false,
    ]);

    replica.apply(del('b'), put('c'));
    expect(problem(), 'the history has the values').to.include('damaged');
    replica.apply(compact(replica.app.store.revision));
    expect(problem()).to.equal(undefined);
    await replica.restart(await replica.checkpoint());
    await bytesOf(replica.app.snapshot());
    expect(replica.damage).to.deep.equal([]);
  });

  it('still names a damaged value after a rewrite has moved it', async () => {
    using replica = await Replica.start();
    const scrubber = new ValueScrubber(replica.options.onWarning);
    scrubber.add('main', replica.durable);
    replica.apply(put('bad', 'x'.repeat(1_500)), put('unused', 'v'.repeat(2_000)), del('unused'), put('later'));
    replica.apply(compact(replica.app.store.revision));
    await replica.checkpoint();
    for (const file of replica.files) writeFileSync(file, 'y', { flag: 'r+' });
    await replica.durable.defragment();
    await replica.checkpoint();
    expect((await replica.durable.diskUse()).bytes).to.equal(1_500);
    Array.from(scrubber.pass());
    expect([replica.warnings.map((line) => line.split('"')[1]), replica.damage]).to.deep.equal([['bad'], []]);
  });

  it('finds a damaged value that a put keeps during the pass, and remembers it after its group stops', async () => {
    using replica = await Replica.start();
    const scrubber = new ValueScrubber(replica.options.onWarning);
    scrubber.add('main', replica.durable);
    replica.apply(put('a', 'v'.repeat(900_000)), put('bad', 'x'.repeat(5_000)));
    await replica.checkpoint();
    for (const file of replica.files) writeFileSync(file, readFileSync(file, 'utf8').replaceAll('x', 'y'));
    const pass = scrubber.pass();
    while (pass.next().done !== true)
      replica.apply({ ...put('bad', ''), keepValue: true }, compact(replica.app.store.revision + 1));
    replica.durable.close();
    Array.from(scrubber.pass());
    expect(scrubber.note.problem()).to.include('damaged');
  });

  it('checks a state soon that was still loading during the first pass, and then pauses for long', async () => {
    using replica = await Replica.start();
    replica.apply(put('a', 'x'.repeat(5_000)));
    const checkpoint = await replica.checkpoint();
    replica.kill();
    const scrubber = new ValueScrubber(replica.options.onWarning);
    scrubber.add('main', replica.durable);
    const problemAfterMinuteWith = (letter: string): string | undefined => {
      for (const file of replica.files) writeFileSync(file, letter, { flag: 'r+' });
      for (let second = 0; second < 60; second++) mock.timers.tick(1_000);
      return scrubber.note.problem();
    };
    mock.timers.enable({ apis: ['setTimeout'] });
    try {
      scrubber.start();
      const loading = replica.durable.open(storedAs(checkpoint));
      expect(problemAfterMinuteWith('y')).to.equal(undefined);
      await loading;
      expect(problemAfterMinuteWith('y')).to.include('damaged');
      expect(problemAfterMinuteWith('x')).to.equal(undefined);
      expect(problemAfterMinuteWith('y')).to.equal(undefined);
    } finally {
      scrubber.close();
      mock.timers.reset();
    }
  });

  it('ends a pass while keys are added faster than it reads values', async () => {
    using replica = await Replica.start();
    const scrubber = new ValueScrubber(replica.options.onWarning);
    scrubber.add('main', replica.durable);
    let next = 100_000;
    const addKeys = () => replica.apply(...Array.from({ length: 40 }, () => put(`k${next++}`, 'v'.repeat(2_000))));
    addKeys();
    replica.apply(put('z', 'x'.repeat(5_000)));
    await replica.checkpoint();
    for (const file of replica.files) writeFileSync(file, readFileSync(file, 'utf8').replaceAll('x', 'y'));
    const pass = scrubber.pass();
    for (let steps = 0; pass.next().done !== true; steps++) {
      expect(steps).to.be.below(100);
      addKeys();
    }
    expect(scrubber.note.problem()).to.include('damaged');
  });
});
