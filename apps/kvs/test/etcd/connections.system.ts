import { ProcessCluster, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { connect, type Socket } from 'node:net';
import { PREFACE } from '../../src/api/http2/frames.js';
import { PROGRAM } from '../support/program.js';

/** Under coverage the program is not bundled, and Node opens several hundred of its modules at once. */
const OPEN_FILES = 1_024;

describe("the connections of etcd's port", () => {
  it('take at most a quarter of the open files', async function () {
    if (process.platform !== 'linux') this.skip();
    await using cluster = await new ProcessCluster().add('n');
    const port = cluster.node('n').httpPort;
    const command = cluster.serveCommand(PROGRAM, 'n', '--etcd-listen', `127.0.0.1:${port}`);
    await cluster.launch('n', ['sh', '-c', `ulimit -n ${OPEN_FILES} && exec "$@"`, 'sh', ...command]);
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
    }
  });
});
