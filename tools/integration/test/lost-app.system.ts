import { fileURLToPath } from 'node:url';
import { AppBridge } from '@lolraft/app-bridge';
import { LocalCluster, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { jsonCodec, start } from 'lolraft';
import { describe, it } from 'mocha';

const COUNTER = fileURLToPath(new URL('../../../../packages/app-bridge/examples/python/counter.py', import.meta.url));

describe('a node of start whose bridged app is lost', function () {
  this.timeout(60_000);

  it('fails /livez, although no command has come since', async () => {
    await using nodes = new LocalCluster();
    await using bridge = await AppBridge.open({ command: { file: 'python3', args: [COUNTER] } });
    const app = () => bridge.attach(jsonCodec());
    const node = nodes.adopt(await start({ ...nodes.options('n1'), cluster: 'counter', http: 0, app }));
    const livez = (): Promise<Response> => fetch(`${node.httpUrl}/livez`);
    await until(() => node.health().ready, 'the node is ready');
    expect((await livez()).status).to.equal(200);
    await bridge.close();
    await until(async () => (await livez()).status === 503, '/livez fails');
    expect(await (await livez()).text()).to.include('the app is lost');
  });
});
