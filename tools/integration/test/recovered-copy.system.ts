import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { freePortRange } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { OpenShell } from './runbooks/open-shell.js';
import { MACHINES } from './runbooks/scripts.js';

/** Runs commands after the functions of `machines.sh`, and returns what they have printed. */
async function transcriptOf(commands: string): Promise<string> {
  const folder = mkdtempSync(path.join(tmpdir(), 'lol-copy-'));
  const shell = new OpenShell(folder, { CLUSTER: folder, PORT: String((await freePortRange(24)) - 1) });
  try {
    await shell.run(MACHINES);
    await shell.run(commands);
    return shell.transcript;
  } catch (error) {
    throw new Error(`${String(error)}\n${shell.transcript.slice(-4_000)}`, { cause: error });
  } finally {
    await shell.close();
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  }
}

describe('a copy of one host of a store with shards', function () {
  this.timeout(300_000);

  it('runs at another address beside the store, and neither reads nor changes it', async () => {
    const transcript = await transcriptOf(`
      settings h1 1 "KVS_MEMBERS=h1=$(address 1)" KVS_SHARDS=1 KVS_REPLICAS=1
      settings h2 2 "KVS_JOIN=$(address 1)" KVS_SHARDS=1
      export KVS_ENDPOINTS=$(address 1) RAFTCTL_ENDPOINTS=$(address 1)
      start h1; raftctl init; start h2
      until raftctl shards ls | grep -q '^h2 .* up'; do sleep 0.1; done
      raftctl shards split m
      kvs put a live; kvs put z live
      stop h1
      raftctl recover "$CLUSTER/h1/data" --into "$CLUSTER/copy" --members "h1=$(address 3)" --yes-i-know | tee said
      start h1; ready h1
      settings c 3 KVS_ID=h1 "KVS_DATA_DIR=$CLUSTER/copy" KVS_SHARDS=1 "KVS_MEMBERS=h1=$(address 3)"
      start c
      until [ "$(kvs get a --endpoints "$(address 3)")" = live ]; do sleep 0.1; done
      $(sed -n 's/.*and run: //p' said) --yes-i-know --endpoints "$(address 3)"
      for key in a z; do kvs put "$key" copy --endpoints "$(address 3)"; done
      for n in 1 3; do echo "at $n: $(kvs get a --endpoints "$(address $n)") $(kvs get z --endpoints "$(address $n)")"; done
      for n in c h1 h2; do stop "$n"; done
    `);
    expect(transcript)
      .to.match(/^MISSING: the keys from "m"/m)
      .and.to.match(/^at 1: live live$/m)
      .and.to.match(/^at 3: copy copy$/m);
  });

  it('takes no write, and leads no client to the original, if it is a plain copy of the only host', async () => {
    const transcript = await transcriptOf(`
      settings h1 1 "KVS_MEMBERS=h1=$(address 1)" KVS_SHARDS=1 KVS_REPLICAS=1
      export KVS_ENDPOINTS=$(address 1) RAFTCTL_ENDPOINTS=$(address 1)
      start h1; raftctl init
      kvs put a live
      stop h1
      cp -r "$CLUSTER/h1/data" "$CLUSTER/copy"
      start h1; ready h1
      settings c 3 KVS_ID=h1 "KVS_DATA_DIR=$CLUSTER/copy" KVS_SHARDS=1 "KVS_MEMBERS=h1=$(address 3)"
      start c
      kvs put a early --endpoints "$(address 3)" --timeout 10s || true
      until grep -rqs 'another h1 runs at' "$CLUSTER/c"; do sleep 0.1; done
      kvs put a copy --endpoints "$(address 3)" --timeout 3s 2>&1 | sed 's/^/put: /' || true
      echo "a is $(kvs get a)"
      for n in c h1; do stop "$n"; done
    `);
    expect(transcript)
      .to.match(/^a is live$/m)
      .and.to.match(/^put: .*another h1 runs at.*raftctl recover/m);
  });

  it('leads no client to the original if it is a plain copy of one of three hosts', async () => {
    const transcript = await transcriptOf(`
      others="h1=$(address 1),h2=$(address 2)"
      for i in 1 2 3; do settings "h$i" "$i" "KVS_MEMBERS=$others,h3=$(address 3)" KVS_SHARDS=1; start "h$i"; done
      export KVS_ENDPOINTS=$(address 1) RAFTCTL_ENDPOINTS=$(address 1)
      raftctl init
      kvs put a live
      ready h3; stop h3
      cp -r "$CLUSTER/h3/data" "$CLUSTER/copy"
      start h3; ready h3
      settings c 4 KVS_ID=h3 "KVS_DATA_DIR=$CLUSTER/copy" KVS_SHARDS=1 "KVS_MEMBERS=$others,h3=$(address 4)"
      start c
      kvs put a copy --endpoints "$(address 4)" --timeout 10s || true
      echo "a is $(kvs get a)"
      for n in h3 h2 h1; do stop "$n"; done
    `);
    expect(transcript).to.match(/^a is live$/m);
  });

  it('serves all keys of a source whose target was to be on another host', async () => {
    const transcript = await transcriptOf(`
      settings h1 1 "KVS_MEMBERS=h1=$(address 1)" KVS_SHARDS=1 KVS_REPLICAS=1
      settings h2 2 "KVS_JOIN=$(address 1)" KVS_SHARDS=1
      export KVS_ENDPOINTS=$(address 1) RAFTCTL_ENDPOINTS=$(address 1)
      start h1; raftctl init; start h2
      until raftctl shards ls | grep -q '^h2 .* up'; do sleep 0.1; done
      kvs put z kept
      stop h2
      node --input-type=module -e "
        import { DirectoryClient } from '${import.meta.resolve('@lolraft/sharding')}';
        import { WsClientTransport } from '${import.meta.resolve('@lolraft/transport-ws')}';
        const directory = new DirectoryClient({ transport: new WsClientTransport(), endpoints: ['$(address 1)'] });
        await directory.change({ type: 'move', range: { from: 'm' }, to: ['h2'] });
        await directory.close();"
      stop h1
      raftctl recover "$CLUSTER/h1/data" --into "$CLUSTER/copy" --yes-i-know
      settings h1 1 "KVS_MEMBERS=h1=$(address 1)" KVS_SHARDS=1 "KVS_DATA_DIR=$CLUSTER/copy"
      start h1
      kvs get z --timeout 60s
      stop h1
    `);
    expect(transcript).to.match(/^kept$/m);
  });

  it('is not confused with a store without shards whose group has the name of a shard', async () => {
    const transcript = await transcriptOf(`
      settings h1 1 "KVS_MEMBERS=h1=$(address 1)" KVS_GROUPS=shard-1 KVS_BOOTSTRAP=auto
      start h1; ready h1
      kvs put z kept --group shard-1 --endpoints "$(address 1)"
      stop h1
      raftctl recover "$CLUSTER/h1/data" --into "$CLUSTER/copy" --yes-i-know | tee said
      cluster=$(sed -n 's/.* is now cluster \\([0-9a-f]*\\),.*/\\1/p' said)
      settings h1 1 "KVS_CLUSTER_ID=$cluster" KVS_GROUPS=shard-1 "KVS_DATA_DIR=$CLUSTER/copy"
      start h1; ready h1
      kvs get z --group shard-1 --endpoints "$(address 1)"
      stop h1
    `);
    expect(transcript).to.match(/^kept$/m);
  });

  it('serves a range from the target of a split, if the log of the source lacks its end', async () => {
    const transcript = await transcriptOf(`
      settings h1 1 "KVS_MEMBERS=h1=$(address 1)" KVS_SHARDS=1
      export KVS_ENDPOINTS=$(address 1) RAFTCTL_ENDPOINTS=$(address 1)
      start h1; raftctl init; ready h1
      kvs put z old
      raftctl shards split m
      kvs put z new
      stop h1
      LC_ALL=C sed -i 's/"type":"round"/"type":"rounD"/' "$CLUSTER"/h1/data/log/*.log
      raftctl recover "$CLUSTER/h1/data" --into "$CLUSTER/copy" --damaged --yes-i-know
      settings h1 1 "KVS_MEMBERS=h1=$(address 1)" KVS_SHARDS=1 "KVS_DATA_DIR=$CLUSTER/copy"
      start h1
      kvs dump --timeout 60s
      stop h1
    `);
    expect(transcript)
      .to.match(/^MISSING: entries \d+ to \d+ of group main/m)
      .and.to.match(/^{"key":"z","value":"new","dump":"last of 1"}$/m);
  });
});

describe('a copy of a node of a second cluster', () => {
  it('serves the writes that the older cluster lacks', async () => {
    const transcript = await transcriptOf(`
      export KVS_ENDPOINTS=$(address 1) RAFTCTL_ENDPOINTS=$(address 1)
      settings s1 1 "KVS_MEMBERS=s1=$(address 1)" KVS_BOOTSTRAP=auto
      for n in 2 3; do settings "s$n" "$n" "KVS_JOIN=$(address 1)"; done
      for n in s1 s2 s3; do start "$n"; done
      ready s1
      raftctl change "add s2 $(address 2)" "add s3 $(address 3)"
      for n in s2 s3; do ready "$n"; done
      for n in s3 s2 s1; do stop "$n"; done
      rm -r "$CLUSTER/s1/data"
      start s1; ready s1
      kvs put stray second
      start s2; start s3; fails s1
      raftctl recover "$CLUSTER/s1/data" --into "$CLUSTER/copy" --members "s1=$(address 4)" --yes-i-know
      settings s1 4 "KVS_MEMBERS=s1=$(address 4)" "KVS_DATA_DIR=$CLUSTER/copy"
      start s1; ready s1
      kvs get stray --endpoints "$(address 4)"
    `);
    expect(transcript).to.match(/has bootstrapped a second cluster[\s\S]*^second$/m);
  }).timeout(300_000);
});
