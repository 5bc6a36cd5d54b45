import { imitateWindows } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { LocalCluster } from '../../src/local/local-cluster.js';
import { instructions } from '../../src/local/text.js';

describe('the instructions of a local cluster', () => {
  it('are for PowerShell on Windows', () => {
    using _ = imitateWindows();
    const app = { lines: () => ['export KVS_ENDPOINTS=ws://a,ws://b', 'npx kvs get a'] };
    const cluster = { app, endpoints: [], leader: { id: 'n1', process: { pid: 7 } } } as unknown as LocalCluster;
    expect(instructions(cluster)).to.include(
      "  $env:KVS_ENDPOINTS='ws://a,ws://b'\n  npx.cmd kvs get a\n  taskkill /f /pid 7 ",
    );
  });
});
