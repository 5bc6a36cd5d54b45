import { freePorts, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { connect, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { PREFACE } from '@lolraft/service-kit/internal';
import { PROGRAM } from '../support/program.js';

const OPEN_FILES = 256;

describe("the connections of etcd's port", () => {
  it('take at most a quarter of the open files', async function () {
    if (process.platform !== 'linux') this.skip();
    const [port = 0, peer = 0] = await freePorts(2);
    const folder = await mkdtemp(path.join(tmpdir(), 'kvs-connections-'));
    const flags = ['--id', 'n', '--members', `n=ws://127.0.0.1:${peer}`, '--etcd-listen', `127.0.0.1:${port}`];
    const command = [process.execPath, PROGRAM, 'serve', '--data-dir', folder, ...flags];
    const node = spawn('sh', ['-c', `ulimit -n ${OPEN_FILES} && exec "$@"`, 'sh', ...command], { stdio: 'ignore' });
    const exited = once(node, 'exit');
    const sockets: Socket[] = [];
    const isAccepted = (): Promise<boolean> =>
      new Promise((resolve) => {
        const socket = connect(port, '127.0.0.1');
        sockets.push(socket);
        socket.on('data', () => resolve(true));
        socket.on('close', () => resolve(false));
        socket.on('error', () => resolve(false));
        socket.write(PREFACE);
      });
    try {
      await until(isAccepted, 'the port is open');
      let accepted = 1;
      while (accepted < OPEN_FILES && (await isAccepted())) accepted++;
      expect(accepted).to.equal(OPEN_FILES / 4);
    } finally {
      for (const socket of sockets) socket.destroy();
      node.kill('SIGKILL');
      await exited;
      await rm(folder, { recursive: true, force: true });
    }
  });
});
