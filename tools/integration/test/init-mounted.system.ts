import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { freePort, LocalCluster, until } from '@lolraft/tool-process-kit';
import { WsClientTransport, WsTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { defineApp, start } from 'lolraft';
import { describe, it } from 'mocha';
import { bin } from './support/shell.js';

const app = defineApp({ name: 'counter', state: () => ({ count: 0 }), commands: { add: (state) => ++state.count } });

describe("raftctl init at the user's web server", function () {
  this.timeout(120_000);

  for (const status of [200, 404])
    it(`waits for the transport while the server responds with ${status}`, async () => {
      const port = await freePort();
      await using server = createServer((_, response) => response.writeHead(status).end());
      await once(server.listen(port, '127.0.0.1'), 'listening');
      await using cluster = new LocalCluster();
      const advertise = (cluster.members['n1'] = `ws://127.0.0.1:${port}`);
      const init = spawn(process.execPath, [bin('raftctl'), 'init', '--endpoints', advertise, '--timeout', '100s']);
      using _ = init;
      const exit = once(init, 'close');
      let output = '';
      init.stderr.on('data', (chunk) => (output += String(chunk)));
      await until(() => output.includes('waiting') || init.exitCode !== null, 'init has reached the server');
      expect(init.exitCode, output).to.equal(null);
      const parts = {
        transport: () => new WsTransport({ server, advertise }),
        clientTransport: new WsClientTransport(),
      };
      const node = cluster.adopt(await start({ ...cluster.options('n1'), app, bootstrap: 'manual', ...parts }));
      expect((await exit)[0], output).to.equal(0);
      expect(await node.commands.add()).to.equal(1);
    });
});
