import { type LockClient as Client, LockClient, type Lock } from '@lolraft/lock-client';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { callProgram, type Terminal } from '@lolraft/cli';
import { until } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { after, afterEach, before, describe, it } from 'mocha';
import { confirmed } from '../../src/cli/admin-commands.js';
import { fullProgram } from '../../src/full.js';
import { ThreeProcesses } from '../process/support/three-processes.js';
import { type Ended, isAlive, Program } from './support/programs.js';

describe('the command line', function () {
  this.timeout(300_000);
  let cluster: ThreeProcesses;
  let client: Client;
  let programs: Program[] = [];

  before(async () => {
    cluster = await ThreeProcesses.start();
    process.env['LOCK_ENDPOINTS'] = cluster.addresses.join();
    client = new LockClient({ transport: new WsClientTransport(), endpoints: cluster.addresses, ttl: 60_000 });
  });
  after(async () => {
    delete process.env['LOCK_ENDPOINTS'];
    await client.close();
    await cluster[Symbol.asyncDispose]();
  });
  afterEach(async () => {
    const left = programs.filter(({ isRunning }) => isRunning);
    programs = [];
    for (const program of left) {
      program.kill('SIGCONT');
      program.kill('SIGTERM');
    }
    await Promise.all(left.map(({ ended }) => ended));
  });

  function start(...args: readonly string[]): Program {
    const program = new Program(args, cluster.addresses.join(','));
    programs.push(program);
    return program;
  }

  /** Commands that start a child or wait for signals run in their own process. The others run in this one. */
  async function run(...args: readonly string[]): Promise<Ended> {
    if (args[0] === 'run' || args[0] === 'elect') return start(...args).ended;
    const { code, stdout, stderr } = await callProgram(fullProgram(), args);
    return { code, out: stdout.toString(), err: stderr.toString() };
  }

  async function outputOf(...args: readonly string[]): Promise<string> {
    const { code, out, err } = await run(...args);
    expect([code, err], args.join(' ')).to.deep.equal([0, '']);
    return out;
  }

  const isFree = async (name: string): Promise<boolean> => (await client.describe(name)) === undefined;
  /** The process id that the child prints first. */
  const pidOf = ({ out }: Program): number => Number(/pid (\d+)/.exec(out)?.[1]);

  describe('lock run', () => {
    it('runs the command under the lock, passes it the token, and exits with its code', async () => {
      const script = 'echo "$LOL_LOCK_NAME $LOL_LOCK_TOKEN"; exit 7';
      const { code, out, err } = await run('run', 'jobs', '--', 'sh', '-c', script);
      expect([code, err]).to.deep.equal([7, '']);
      const first = Number(/^jobs (\d+)\n$/.exec(out)?.[1]);
      expect(await isFree('jobs')).to.equal(true);
      const again = await run('run', 'jobs', '--', 'sh', '-c', script);
      expect(Number(/^jobs (\d+)\n$/.exec(again.out)?.[1])).to.be.greaterThan(first);
      expect((await run('run', 'jobs', '--', 'sh', '-c', 'kill -KILL $$')).code).to.equal(137);
      expect(await isFree('jobs')).to.equal(true);
    });

    it('waits its turn', async () => {
      const lock = await client.acquire('turn');
      const program = start('run', 'turn', '--', 'echo', 'mine');
      await until(async () => (await client.describe('turn'))?.waiting.length === 1, 'it waits');
      expect(program.out).to.equal('');
      await lock.release();
      expect(await program.ended).to.include({ code: 0, out: 'mine\n' });
    });

    it('says that a time without a unit is milliseconds', async () => {
      const times = ['--ttl', '9000', '--grace', '0', '--wait', '8000', '--at-least', '3'];
      const { code, err } = await run('run', ...times, 'units', '--', 'true');
      expect(code).to.equal(0);
      expect(err.match(/^lock: --\S+ \d+ has no unit/gm)).to.have.length(3);
      expect(err).to.include('--at-least 3 has no unit, so it means 3ms; for seconds write 3s');
    });

    it('exits with 75 if the lock is not granted immediately or within the wait time', async () => {
      await using lock = await client.acquire('busy');
      for (const how of [['--try'], ['--wait', '100ms']]) {
        const { code, out, err } = await run('run', ...how, 'busy', '--', 'echo', 'never');
        expect([code, out, err]).to.deep.equal([75, '', 'lock: busy is held by others\n']);
      }
      const { code, err } = await run('run', '--try', '--json', 'busy', '--', 'echo', 'never');
      expect(code).to.equal(75);
      expect(JSON.parse(err)).to.have.nested.property('error.code', 'NOT_ACQUIRED');
      expect((await client.describe('busy'))?.waiting).to.deep.equal([]);
      expect(lock.isHeld).to.equal(true);
    });

    it('forwards signals to the command, and aborts the wait on a signal before it starts', async () => {
      const program = start(
        'run',
        'signals',
        '--',
        'sh',
        '-c',
        'trap "echo got; exit 5" TERM; echo ready; while :; do sleep 0.05; done',
      );
      await program.prints('ready');
      const waiting = start('run', 'signals', '--', 'echo', 'never');
      await until(async () => (await client.describe('signals'))?.waiting.length === 1, 'it waits');
      waiting.kill('SIGTERM');
      expect(await waiting.ended).to.deep.equal({ code: 143, out: '', err: '' });
      program.kill('SIGTERM');
      expect(await program.ended).to.include({ code: 5, out: 'ready\ngot\n' });
      await until(() => isFree('signals'), 'it is free');
    });

    it('terminates the command and its descendants when the lock is lost, with SIGKILL if necessary', async () => {
      const stubborn = 'trap "" TERM; sleep 1000 & echo "pid $!"; wait; while :; do sleep 0.05; done';
      const program = start('run', '--grace', '200ms', 'lost', '--', 'sh', '-c', stubborn);
      await program.prints(/pid \d+\n/);
      const pid = pidOf(program);
      const token = (await client.describe('lost'))?.holders[0]?.token ?? 0;
      expect(await outputOf('break', 'lost', '--fencing-token', String(token), '--yes')).to.equal('broken 1\n');
      const { code, err } = await program.ended;
      expect([code, err]).to.deep.equal([76, 'lock: lost is not held any more: an administrator has broken it\n']);
      await until(() => !isAlive(pid), 'what the command has started ends too');
    });

    it('ends the descendants of the command if it is killed itself', async () => {
      const script = 'trap "" TERM; sleep 1000 & echo ready; wait';
      const program = start('run', '--grace', '200ms', 'killed', '--', 'sh', '-c', script);
      await program.prints('ready');
      program.kill('SIGKILL');
      // The output is closed only when all processes that have inherited it have ended.
      expect(await program.ended).to.deep.equal({ code: null, out: 'ready\n', err: '' });
    });

    it('loses the lock while suspended, and terminates the command on resuming', async () => {
      // The TTL is long enough that a busy machine does not lose the session before the program is suspended.
      const program = start(
        'run',
        '--ttl',
        '5s',
        '--grace',
        '100ms',
        'stopped',
        '--',
        'sh',
        '-c',
        'echo "pid $$"; exec sleep 1000',
      );
      await program.prints(/pid \d+\n/);
      const mine = (await client.describe('stopped'))?.holders[0]?.token ?? 0;
      program.kill('SIGSTOP');
      await using lock = await client.acquire('stopped');
      expect(lock.token).to.be.greaterThan(mine);
      expect(isAlive(pidOf(program))).to.equal(true);
      program.kill('SIGCONT');
      const { code, err } = await program.ended;
      expect(code).to.equal(76);
      expect(err).to.match(/^lock: stopped is not held any more: its session has expired, or may have/);
      expect(isAlive(pidOf(program))).to.equal(false);
      expect(lock.isHeld).to.equal(true);
    });

    it('allows concurrent holders of shared locks', async () => {
      const held: Lock[] = [await client.readLock('book'), await client.semaphore('pool', { permits: 3, weight: 2 })];
      expect((await run('run', '--shared', '--try', 'book', '--', 'true')).code).to.equal(0);
      expect((await run('run', '--exclusive', '--try', 'book', '--', 'true')).code).to.equal(75);
      expect((await run('run', '--permits', '3', '--try', 'pool', '--', 'true')).code).to.equal(0);
      expect((await run('run', '--permits', '3', '--weight', '2', '--try', 'pool', '--', 'true')).code).to.equal(75);
      const mismatch = await run('run', 'book', '--', 'true');
      expect([mismatch.code, mismatch.err]).to.deep.equal([69, mismatch.err]);
      expect(mismatch.err).to.match(/^lock: .+\n$/);
      for (const lock of held) await lock.release();
    });

    it('says in one line what went wrong', async () => {
      expect((await run('run', 'x', '--', '/does/not/exist')).code).to.equal(127);
      expect((await run('run', 'x', '--', '/')).code).to.equal(126);
      expect(await isFree('x')).to.equal(true);
      const unreachable = await run('run', '--endpoints', 'ws://127.0.0.1:1', '--timeout', '300', 'x', '--', 'true');
      expect(unreachable.code).to.equal(69);
      expect(unreachable.err).to.match(/^lock: the deadline has passed.*\n$/);
      const wrong = [
        ['x'],
        ['x', '--ttl', '1', '--', 'true'],
        ['x', '--try', '--wait', '1', '--', 'true'],
        ['--permits', '2', '--weight', '3', 'x', '--', 'true'],
        ['--weight', '2', 'x', '--', 'true'],
      ];
      const ends = await Promise.all(wrong.map((args) => run('run', ...args)));
      for (const [i, { code, err }] of ends.entries()) {
        expect(code, wrong[i]?.join(' ')).to.equal(2);
        expect(err.trimEnd().split('\n'), wrong[i]?.join(' ')).to.have.lengthOf(1);
      }
    });
  });

  describe('lock elect', () => {
    it('runs the command while it leads, and notifies observers', async () => {
      expect(await run('elect', 'boss', '--once')).to.deep.include({ code: 3, out: 'nobody leads\n' });
      const observer = start('elect', 'boss', '--json');
      await observer.prints('null\n');
      const program = start(
        'elect',
        'boss',
        '--value',
        'me',
        '--',
        'sh',
        '-c',
        'echo "$LOL_LOCK_TOKEN"; exec sleep 1000',
      );
      await program.prints(/\d+\n/);
      await observer.prints(/"value":"me"/);
      expect(await outputOf('elect', 'boss', '--once')).to.match(
        new RegExp(`^token ${program.out.trim()}, .+: me\\n$`),
      );
      program.kill('SIGTERM');
      expect((await program.ended).code).to.equal(143);
      await observer.prints(/null\n\{.*\}\nnull\n/);
      observer.kill('SIGINT');
      expect((await observer.ended).code).to.equal(0);
    });
  });

  describe('inspection and administration', () => {
    it('shows locks and sessions as tables and as JSON', async () => {
      await using named = new LockClient({
        ...{ transport: new WsClientTransport(), endpoints: cluster.addresses, ttl: 60_000, namespace: 'team' },
        owner: 'tester',
      });
      const lock = await named.acquire('one');
      const campaign = await named.campaign('two', { value: Uint8Array.of(0xff) });
      expect(await outputOf('ls', '--namespace', 'team')).to.equal(
        'NAME  KIND      SIZE  HOLDERS  WAITING\none   mutex     1     1        0\ntwo   election  1     1        0\n',
      );
      const [first] = (await outputOf('ls', '--namespace', 'team', '--json')).split('\n');
      expect(JSON.parse(first ?? '')).to.deep.equal({ name: 'one', kind: 'mutex', size: 1, holds: 1, waiters: 0 });
      expect(await outputOf('info', 'one', '--namespace', 'team')).to.match(
        new RegExp(
          `^one: mutex, holders 1, waiting 0\nSTATE +TOKEN +SESSION +OWNER +NOTE\nholds +${lock.token} +[0-9a-f]{32} +tester\n$`,
        ),
      );
      expect(JSON.parse(await outputOf('info', 'two', '--namespace', 'team', '--json'))).to.have.nested.property(
        'holders[0].value.base64',
        '/w==',
      );
      // The cluster keeps a session for its client's `ttl` and grace.
      expect(await outputOf('sessions', '--namespace', 'team')).to.match(
        /^SESSION +TTL +OWNER\n[0-9a-f]{32} +90000 ms +tester\n$/,
      );
      expect(JSON.parse(await outputOf('sessions', '--namespace', 'team', '--json'))).to.include({
        owner: 'tester',
        ttl: 90_000,
      });
      await campaign.resign();
      expect((await run('info', 'two', '--namespace', 'team')).code).to.equal(3);
      expect(await run('info', 'two', '--namespace', 'team', '--json')).to.include({ code: 3, out: 'null\n' });
      const gone = await run('break', 'one', '--namespace', 'team', '--fencing-token', '1', '--yes');
      expect([gone.code, gone.out]).to.deep.equal([3, 'nothing is held under token 1\n']);
      const unconfirmed = await run('break', 'one', '--namespace', 'team', '--fencing-token', String(lock.token));
      expect([unconfirmed.code, unconfirmed.err]).to.deep.equal([
        2,
        'lock: cannot ask for confirmation without a terminal; pass --yes\n',
      ]);
      expect(lock.isHeld).to.equal(true);
      expect(
        JSON.parse(
          await outputOf(
            'break',
            'one',
            '--namespace',
            'team',
            '--fencing-token',
            String(lock.token),
            '--yes',
            '--json',
          ),
        ),
      ).to.deep.equal({ holds: 1 });
      await until(() => !lock.isHeld, 'its holder is notified');
    });

    it('shows quotas, and changes them individually', async () => {
      const before = await outputOf('quota', '--namespace', 'small');
      expect(before)
        .to.match(/^QUOTA +LIMIT +USED\nsessions +20000 +0\n/)
        .and.match(/the default ones\n$/);
      const after = await outputOf('quota', '--namespace', 'small', 'sessions=1', 'name-bytes=10');
      expect(after)
        .to.match(/sessions +1 +0\n/)
        .and.match(/name-bytes +10 +-\n/)
        .and.match(/objects +100000 /);
      expect(after).to.match(/the namespace's own\n$/);
      await using named = new LockClient({
        transport: new WsClientTransport(),
        endpoints: cluster.addresses,
        namespace: 'small',
      });
      await named.session();
      const full = await run('run', '--namespace', 'small', 'x', '--', 'true');
      expect(full.code).to.equal(69);
      expect(JSON.parse(await outputOf('quota', '--namespace', 'small', '--reset', '--json'))).to.deep.include({
        isOwn: false,
        sessions: 1,
      });
      const wrong = [['constructor=1'], ['many=1'], ['--reset', 'sessions=1']];
      const ends = await Promise.all(wrong.map((args) => run('quota', ...args)));
      expect(ends.map(({ code }) => code)).to.deep.equal(wrong.map(() => 2));
    });

    it('prints help', async () => {
      const help = await outputOf('--help');
      expect(await start('--help').ended, 'of a process').to.deep.equal({ code: 0, out: help, err: '' });
      for (const word of ['run', 'elect', 'ls', 'info', 'sessions', 'break', 'quota', 'Exit codes', 'LOCK_ENDPOINTS'])
        expect(help).to.include(word);
      expect(await outputOf('run', '--help'))
        .to.include('75')
        .and.include('LOL_LOCK_TOKEN');
    });

    it('requires confirmation to break a lock', async () => {
      const answering = (answer: string) => ({ canAsk: true, ask: async () => answer }) as unknown as Terminal;
      for (const [answer, expected] of [
        ['y', true],
        [' YES ', true],
        ['', false],
        ['n', false],
        ['yesterday', false],
      ] as const)
        expect(await confirmed('sure?', false, answering(answer)), answer).to.equal(expected);
      expect(await confirmed('sure?', true, { canAsk: false } as Terminal)).to.equal(true);
      const refused = await confirmed('sure?', false, { canAsk: false } as Terminal).catch((error: unknown) => error);
      expect(refused).to.be.instanceOf(InvalidArgumentError);
    });
  });

  describe('a client', () => {
    it('keeps its holds and its queue position when the leader stops', async () => {
      const held = await client.acquire('kept');
      const waiting = client.acquire('kept', { session: await client.session({ ttl: 60_000 }) });
      await until(async () => (await client.describe('kept'))?.waiting.length === 1, 'it waits');
      const { token } = held;
      await cluster.kill(await cluster.whenLed());
      await cluster.whenLed();
      expect((await client.check('kept', token)).isCurrent).to.equal(true);
      expect((await client.describe('kept'))?.waiting.length).to.equal(1);
      await held.release();
      await using next = await waiting;
      expect(next.token).to.be.greaterThan(token);
      expect((await client.check('kept', token)).isCurrent).to.equal(false);
    });
  });
});
