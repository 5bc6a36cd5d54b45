import { fileURLToPath } from 'node:url';
import { refusal } from '@lolraft/raft-testkit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { AppBridge, AppLostError, type AppCommand } from '../src/index.js';
import { ofClass } from './support/bridge.js';

const MAIN = fileURLToPath(new URL('support/app-main.js', import.meta.url));
const program = (...how: string[]): AppCommand => ({ file: process.execPath, args: [MAIN, ...how] });

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}

/** Collects the pid of each app that connects. */
function pidsOf(bridge: AppBridge): number[] {
  const pids: number[] = [];
  bridge.events.on('connected', ({ pid }) => pids.push(pid!));
  return pids;
}

describe('an app that the bridge starts', () => {
  it('receives the address and a random token', async () => {
    await using bridge = await AppBridge.open({ command: program('serve') });
    expect(bridge.token).to.match(/^[0-9a-f]{32}$/);
    const app = await bridge.attach();
    expect(app.lost).to.equal(undefined);
  });

  it('is a new process for each attach, after the previous one has exited', async () => {
    await using bridge = await AppBridge.open({ command: program('serve') });
    const pids = pidsOf(bridge);
    const first = await bridge.attach();
    const second = await bridge.attach();
    expect(first.lost?.reason).to.equal('closed');
    expect(second.lost).to.equal(undefined);
    expect(new Set(pids).size).to.equal(2);
    expect(isAlive(pids[0]!)).to.equal(false);
  });

  it('is lost when its process is killed', async () => {
    await using bridge = await AppBridge.open({ command: program('serve') });
    const pids = pidsOf(bridge);
    const app = await bridge.attach();
    process.kill(pids[0]!, 'SIGKILL');
    expect((await app.ended).reason).to.equal('ended');
  });

  it('is killed if it hangs', async () => {
    await using bridge = await AppBridge.open({ command: program('hang'), timings: { responseTimeout: 100 } });
    const pids = pidsOf(bridge);
    const app = await bridge.attach();
    expect((await app.ended).reason).to.equal('silent');
    await bridge.close();
    expect(isAlive(pids[0]!)).to.equal(false);
  });

  it('is killed if it does not exit by itself', async () => {
    const bridge = await AppBridge.open({ command: program('stay'), timings: { closeTimeout: 50 } });
    const pids = pidsOf(bridge);
    await bridge.attach();
    await bridge.close();
    expect(isAlive(pids[0]!)).to.equal(false);
  });

  it('fails the attach at once with its exit status if it exits before connecting', async () => {
    await using bridge = await AppBridge.open({ command: program('exit') });
    const error = ofClass(await refusal(bridge.attach(), 'UNAVAILABLE'), AppLostError);
    expect([error.reason, error.message]).to.deep.equal(['ended', 'the app ended with code 3 before it connected']);
  });

  it('fails the attach at once with the cause if its program is missing', async () => {
    await using bridge = await AppBridge.open({ command: { file: '/no/such/program' } });
    expect((await refusal(bridge.attach(), 'UNAVAILABLE')).message).to.include('ENOENT');
  });

  it('is stopped, and the attach times out, if it never connects', async () => {
    await using bridge = await AppBridge.open({
      command: program('wait'),
      timings: { connectTimeout: 50, closeTimeout: 5000 },
    });
    expect((await refusal(bridge.attach(), 'UNAVAILABLE')).message).to.include('within 50 ms');
  });
});
