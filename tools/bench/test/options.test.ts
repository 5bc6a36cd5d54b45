import { expect } from 'chai';
import { UsageError } from '@lolraft/tool-process-kit';
import { parseOptions, USAGE, type BenchOptions } from '../src/options.js';

const parse = (...args: string[]): BenchOptions => {
  const options = parseOptions(args);
  if (options === 'help') throw new Error('no help was asked for');
  return options;
};

describe('options', () => {
  it('have the defaults that the usage names', () => {
    const options = parse();
    expect(options).to.deep.include({
      targets: ['kvs', 'etcd'],
      concurrency: [1, 16, 64, 256],
      valueBytes: 256,
      reads: 0,
      readLevel: 'linearizable',
      duration: 10,
      warmup: 2,
      rounds: 2,
      keys: 10_000,
    });
    for (const text of ['(both)', '(1,16,64,256)', '(256)', '(10)', '(2)', '(10000)']) expect(USAGE).to.include(text);
  });

  it('select a declared app instead of kvs', () => {
    expect(parse('--app')).to.deep.include({ targets: ['app', 'etcd'], concurrency: [64, 256] });
    expect(parse('--app-rows', '5000').appRows).to.equal(5_000);
  });

  it('select comparisons and their older build', () => {
    const options = parse('--goals', 'scan,kvs', '--against', 'main');
    expect(options).to.deep.include({
      goals: ['scan', 'kvs'],
      against: 'main',
      rounds: 3,
      duration: 10,
      warmup: 25,
      snapshots: 1,
    });
    expect(() => parse('--snapshots', '2')).to.throw(UsageError, 'needs --goals');
    expect(() => parse('--goals', 'redis')).to.throw(UsageError, 'a list of realistic');
    expect(() => parse('--against', 'main')).to.throw(UsageError, 'needs --goals');
  });

  it('select the lock service instead of kvs', () => {
    const lock = ['free', 'waiters', 'sessions'];
    expect(parse('--lock')).to.deep.include({ lock, targets: ['lock', 'etcd'], concurrency: [1, 256] });
    expect(() => parse('--lock', '--target', 'api')).to.throw(UsageError, 'does not work with --lock');
  });

  it('set the number of leadership transfers', () => {
    expect(parse().handover).to.equal(undefined);
    expect(parse('--handover', '20').handover).to.equal(20);
  });

  it('set the number of failovers and the length of event loop stalls', () => {
    expect(parse()).to.include({ failover: undefined, longTurns: undefined });
    expect(parse('--failover', '20', '--long-turns', '100')).to.include({ failover: 20, longTurns: 100 });
  });

  it('set the shard count for a repair and the size of a split', () => {
    expect(parse()).to.include({ repair: undefined, split: undefined });
    expect(parse('--repair', '64', '--split', '200')).to.include({ repair: 64, split: 200 });
  });

  it('set the rows of the migrations, which have a default', () => {
    expect(parse().migrations).to.equal(undefined);
    expect(parse('--migrations', '--json')).to.include({ migrations: 200_000, json: true });
    expect(parse('--migrations', '5000').migrations).to.equal(5_000);
    expect(() => parse('--migrations', '--duration', '1')).to.throw(UsageError, 'does not work with --migrations');
  });

  it('set the number of command runs', () => {
    expect(parse().start).to.equal(undefined);
    expect(parse('--start', '20').start).to.equal(20);
  });

  it('set the number of watchers', () => {
    expect(parse().watchers).to.equal(undefined);
    expect(parse('--watchers', '10000').watchers).to.equal(10_000);
  });

  it('select the costs of writes', () => {
    expect(parse('--writes', 'rates')).to.deep.include({ writes: ['rates'], duration: 3, warmup: 15 });
    expect(parse('--writes', 'all').writes).to.include.members(['footprint', 'rates']);
    expect(() => parse('--writes', 'rates,')).to.throw('--writes must be all, or a list of footprint, rates');
    expect(() => parse('--writes', 'all', '--keys', '5')).to.throw('--keys does not work with --writes');
  });

  it('select the overview', () => {
    expect(parse().overview).to.equal(false);
    expect(parse('--overview').overview).to.equal(true);
  });

  it('take a module, or profiles to draw, and refuse options that would have no effect', () => {
    expect(parse('--profile', '--module', 'a.ts')).to.deep.include({ targets: ['app'], concurrency: [64] });
    expect(parse('--flame', 'a', 'b', '--profile', 'out')).to.deep.include({ flame: ['a', 'b'], profile: 'out' });
    expect(() => parse('--module', 'a.ts', '--reads', '1')).to.throw('--reads does not work with --module');
    expect(() => parse('--flame', ...Array<string>(33).fill('a'))).to.throw('at most 32');
  });

  it('take a folder for profiles, or choose one', () => {
    expect(parse().profile).to.equal(undefined);
    expect(parse('--state', '1000000').state).to.equal(1_000_000);
    expect(parse('--profile', '--core').profile).to.equal('bench-profile');
    expect(parse('--profile=x').profile).to.equal('x');
  });

  it('are named in the error if invalid', () => {
    for (const [args, message] of [
      [['--target', 'redis'], /--target/],
      [['--concurrency', '1,,2'], /--concurrency/],
      [['--concurrency', '0'], /--concurrency/],
      [['--concurrency', '1.5'], /integer/],
      [['--reads', '2'], /--reads/],
      [['--read-level', 'dirty'], /--read-level/],
      [['--duration', 'x'], /--duration/],
      [['--handover', '0'], /--handover/],
      [['--start', '0'], /--start/],
      [['--watchers', '0'], /--watchers/],
      [['--nonsense'], /nonsense/],
    ] as const) {
      expect(() => parse(...args)).to.throw(UsageError, message);
    }
  });
});
