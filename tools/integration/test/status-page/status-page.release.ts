import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { symlinkSync } from 'node:fs';
import { createServer, get } from 'node:http';
import { get as getOverTls, type RequestOptions } from 'node:https';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { text as readText } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { Authority } from '@lolraft/raft-testkit/certificates';
import { ShardAdmin } from '@lolraft/sharding';
import { type Page, PHONE, useBrowser } from '@lolraft/tool-browser-kit';
import { quickProgram, until } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import ts from 'typescript';
import { blocksOf } from '../support/pages/pages.js';
import { linkPrograms, ROOT, runShell } from '../support/shell.js';
import { BAD, startBuild } from './deploy.js';
import { Nodes } from './nodes.js';

const ON = ['--status-page', 'true'];
/** The page changes only once a second, and each look at it costs processor time. */
const POLL_MS = 250;
const HEALTHY = '<h1>Healthy</h1>';

/** Waits until the visible text matches all patterns at once, and returns that text. */
async function shows(page: Page, ...patterns: RegExp[]): Promise<string> {
  let text = '';
  const matches = async (): Promise<boolean> => {
    await sleep(POLL_MS);
    text = await page.locator('main').innerText();
    return patterns.every((pattern) => pattern.test(text));
  };
  await until(matches, () => `the page shows ${patterns.join(' and ')}, but:\n${text}`);
  return text;
}

/** Waits until the page has this markup, and returns the page. */
async function serves(url: string, markup: string): Promise<string> {
  let body = '';
  const has = async (): Promise<boolean> => {
    await sleep(POLL_MS);
    body = await (await fetch(url)).text();
    return body.includes(markup);
  };
  await until(has, () => `${url} has ${markup}, but:\n${body.slice(body.indexOf('<main'))}`);
  return body;
}

describe('the status page in a browser', function () {
  this.timeout(300_000);
  const browser = useBrowser();

  it('of a follower shows a killed and a paused node, lag, a full quota, and the end of its own node', async () => {
    await using nodes = await Nodes.plan(3);
    // A new leader would not know the lag of the killed node, so a busy machine must not cause an election.
    const flags = [
      ...ON,
      '--quota-bytes',
      '100000',
      '--election-timeout-min',
      '4000',
      '--election-timeout-max',
      '6000',
      '--http-members',
      nodes.ids.map((id) => `${id}=${nodes.url(id, '').replace('//', '//user:secret@')}`).join(),
    ];
    await nodes.serve('kvs', flags);
    const leader = /Leader<\/dt><dd>(\w+)/.exec(await serves(nodes.url('n1'), HEALTHY))?.[1] ?? '';
    const [viewer = '', victim = ''] = nodes.ids.filter((id) => id !== leader);
    const page = await browser.open(nodes.url(viewer));
    await shows(page, /Healthy/, /1 more node may fail/, /3 of 3/);

    await nodes.kill(victim);
    await nodes.run('kvs', viewer, 'put', 'secret', 'secret'.repeat(15_500));
    const lag = new RegExp(`${victim}\\s+down\\s+–\\s+[1-9]`);
    await shows(
      page,
      new RegExp(`${victim} is down`),
      /What to do: start it/,
      lag,
      new RegExp(`error\\s+${[leader, viewer].sort().join(', ')}: the store is full`),
    );
    await page.locator('path.entries[d*="M"]').waitFor({ state: 'attached' });
    expect(await page.content()).not.to.contain('secret');
    await nodes.run('kvs', viewer, 'del', 'secret');

    nodes.node(leader).process?.pause();
    await shows(page, /reaches no majority/, /handshake took too long/, /Leader\s+none known/);
    nodes.node(leader).process?.resume();
    await nodes.serve('kvs', flags, [victim]);
    await shows(page, /Healthy/);

    await nodes.kill(viewer);
    expect(await shows(page, /No connection to/)).not.to.contain('Healthy');
    expect(await page.title()).to.equal(`No connection | ${viewer} | lol`);
    const links = page.getByRole('alert').getByRole('link');
    expect(await links.allInnerTexts()).to.have.members([leader, victim]);
    expect(await links.getByText(leader).getAttribute('href')).to.equal(nodes.url(leader));
    await nodes.serve('kvs', flags, [viewer]);
    await shows(page, /Healthy/);
    await page.close();
    for (const error of browser.takeErrors()) expect(error).to.contain('net::ERR_');
  });

  it('shows shards on a phone, with markup as text, as they lose replicas', async () => {
    await using nodes = await Nodes.plan(3);
    await nodes.serve('kvs', [...ON, '--shards', '1', '--zone', '<img src=x>']);
    const page = await browser.open(nodes.url('n1'), PHONE);
    await shows(page, /Healthy/);
    {
      await using admin = new ShardAdmin({ transport: new WsClientTransport(), endpoints: [nodes.node('n1').address] });
      await admin.split('</code><img src=y>\x00\xff');
    }
    await shows(page, /Healthy/, /<img src=x>/, /"<\/code><img src=y>\\x00\\xff"/);
    expect(await page.locator('img').count()).to.equal(0);
    await nodes.kill('n3');
    await shows(
      page,
      /n3 is down/,
      /no more nodes may fail/,
      /3 groups are under-replicated/,
      /Shards available\s+2 of 2/,
    );
    nodes.node('n2').process?.pause();
    await shows(page, /n2 is down/, /2 shards are unavailable/, /raftctl recover --host n2 --host n3/);
    const width = await page.locator('html').evaluate((root: { readonly scrollWidth: number }) => root.scrollWidth);
    expect(width).to.equal(PHONE.viewport?.width);
    await page.close();
  });

  it('of a lock service waits for the bootstrap, behind the path prefix of a proxy', async () => {
    await using nodes = await Nodes.plan(2, 'grpc');
    await nodes.serve('lock', [...ON, '--bootstrap', 'manual']);
    const proxy = createServer(({ url = '' }, response) => {
      if (!url.startsWith('/ops/n1/')) response.writeHead(404).end();
      else
        get(nodes.url('n1', url.slice('/ops/n1'.length)), (from) =>
          from.pipe(response.writeHead(from.statusCode ?? 502, from.headers)),
        ).on('error', (error) => response.destroy(error));
    });
    await once(proxy.listen(0, '127.0.0.1'), 'listening');
    try {
      const page = await browser.open(`http://127.0.0.1:${(proxy.address() as AddressInfo).port}/ops/n1/status`);
      await shows(page, /waits for its cluster/, /raftctl init/);
      await nodes.run('raftctl', 'n1', 'init');
      await shows(page, /Healthy/, /2 of 2/);
      await page.close();
    } finally {
      proxy.close().closeAllConnections();
    }
  });

  it('of a declared app shows replicas that differ and a full disk, without any value', async () => {
    await using nodes = await Nodes.plan(3);
    const program = await quickProgram(new URL('./app-main.js', import.meta.url));
    const members = JSON.stringify(Object.fromEntries(nodes.ids.map((id) => [id, nodes.node(id).address])));
    for (const id of nodes.ids)
      await nodes.start(id, [
        process.execPath,
        program,
        id,
        String(nodes.node(id).httpPort),
        members,
        nodes.node(id).dataDir,
      ]);
    const page = await browser.open(nodes.url('n1'));
    await shows(page, /Healthy/);
    nodes.node('n1').process?.kill('SIGHUP');
    await shows(page, /replicas differ on n3/);
    nodes.node('n2').process?.kill('SIGUSR2');
    expect(await shows(page, /the disk of n2 is full/)).not.to.contain('secret');
    await page.close();
  });

  it('shows the node whose migration has failed, with its name as text', async () => {
    await using nodes = await Nodes.plan(3);
    await Promise.all(nodes.ids.map((id) => startBuild(nodes, id, '20300101120000_first_tables')));
    const page = await browser.open(nodes.url('n2'));
    await shows(page, /Healthy/, /n1\s+up.*yes\s+20300101120000_first_tables/);
    await nodes.kill('n1');
    await startBuild(nodes, 'n1', '20300101120000_first_tables', BAD);
    const text = await shows(page, /n1\s+not serving.*no\s+<img src=x>bad \(failed\)/, /no more nodes may fail/);
    expect(text).not.to.contain('secret');
    expect(await page.locator('#members .badge.error').count()).to.equal(1);
    expect(await page.locator('img').count()).to.equal(0);
    await page.close();
  });
});

describe('the advice of the status page', function () {
  this.timeout(300_000);

  for (const scheme of ['wss', 'grpcs'])
    it(`tells a certificate of another CA from a node that is down, over ${scheme}`, async () => {
      await using nodes = await Nodes.plan(2, scheme);
      for (const id of nodes.ids) {
        const authority = new Authority(`authority of ${id}`);
        const files = Object.entries({ ca: authority.cert, ...authority.issue(id) });
        const flags = files.flatMap(([name, pem]) => [`--tls-${name}`, nodes.file(`${id}.${name}`, pem)]);
        await nodes.serve('kvs', [...ON, ...flags], [id]);
      }
      expect(await serves(nodes.url('n1'), 'the handshake with n2 fails')).not.to.match(/start (it|the other)/);
      await nodes.kill('n2');
      await serves(nodes.url('n1'), 'n2 is down');
    });
});

describe('the rights of the status page', function () {
  this.timeout(300_000);

  it('is off by default, and is not healthy if a peer refuses its status', async () => {
    await using nodes = await Nodes.plan(2);
    const access = [
      '--access-file',
      nodes.file('access', `token operator admin 2099-01-01 sha256:${'0'.repeat(64)}\n`),
    ];
    await Promise.all([nodes.serve('kvs', [...ON, ...access], ['n1']), nodes.serve('kvs', access, ['n2'])]);
    await until(async () => (await fetch(nodes.url('n2', '/readyz'))).ok, 'n2 is ready');
    expect((await fetch(nodes.url('n2'))).status).to.equal(404);
    expect(await serves(nodes.url('n1'), 'n2 has not given its status')).not.to.contain(HEALTHY);
    expect((await fetch(nodes.url('n1'), { method: 'POST' })).status).to.equal(405);
  });

  it('needs a certificate if the metrics do, and shows no key with an access policy', async () => {
    await using nodes = await Nodes.plan(2, 'wss');
    const authority = new Authority('ours', 90);
    const token = `lol_shards_${'a'.repeat(43)}`;
    const rule = `token shards admin 2099-01-01 sha256:${createHash('sha256').update(token).digest('hex')}\n`;
    const flags = [
      ...[
        ...ON,
        '--shards',
        '1',
        '--replicas',
        '2',
        '--http-tls',
        'mutual',
        '--tls-ca',
        nodes.file('ca', authority.cert),
      ],
      ...['--access-file', nodes.file('access', rule), '--shard-token-file', nodes.file('token', token)],
    ];
    for (const id of nodes.ids) {
      const { cert, key } = authority.issue(id, 90);
      await nodes.serve(
        'kvs',
        [...flags, '--tls-cert', nodes.file(`${id}.crt`, cert), '--tls-key', nodes.file(`${id}.key`, key)],
        [id],
      );
    }
    const read = (route: string, caller: RequestOptions): Promise<string> =>
      new Promise((resolve, reject) => {
        const options = {
          host: '127.0.0.1',
          port: nodes.node('n1').httpPort,
          path: route,
          ca: authority.cert,
          ...caller,
        };
        getOverTls(options, (response) => resolve(readText(response))).on('error', reject);
      });
    const viewer = authority.issueFor('viewer', 1, []);
    let body = '';
    await until(
      async () => (body = await read('/status', viewer)).includes(HEALTHY),
      () => `it is healthy: ${body}`,
    );
    expect(body).to.contain('<h2>Shards').and.not.to.contain('First key').and.not.to.contain(token);
    const anonymous = await Promise.allSettled([read('/status', {}), read('/metrics', {})]);
    expect(anonymous.map(({ status }) => status)).to.deep.equal(['rejected', 'rejected']);
  });
});

describe('the status page in the docs', function () {
  this.timeout(300_000);

  /** The first block of a language, with free ports. */
  const blockOf = (page: string, wanted: string, nodes: Nodes): string =>
    (blocksOf(page).find(({ language }) => language === wanted)?.text ?? '').replace(/7001|9464/g, (port) =>
      String(port === '7001' ? nodes.node('n1').port : nodes.node('n1').httpPort),
    );
  const startInFolder = (nodes: Nodes, command: string): Promise<void> =>
    nodes.start('n1', ['bash', '-c', `cd "$0" && PATH="$0:$PATH" exec ${command}`, nodes.folder]);

  it('is served by the command of docs/reference/server.md', async () => {
    await using nodes = await Nodes.plan(1);
    linkPrograms(nodes.folder);
    await startInFolder(nodes, blockOf('docs/reference/server.md', 'sh', nodes).replace(/ > n1\.log.*/s, ''));
    await serves(nodes.url('n1'), HEALTHY);
  });

  it('is served by the program of docs/metrics.md', async () => {
    await using nodes = await Nodes.plan(1);
    symlinkSync(fileURLToPath(new URL('node_modules', ROOT)), path.join(nodes.folder, 'node_modules'));
    const options = { module: ts.ModuleKind.ESNext, target: ts.ScriptTarget.ES2023 };
    nodes.file('main.mjs', ts.transpile(blockOf('docs/metrics.md', 'ts', nodes), options));
    await startInFolder(nodes, 'node main.mjs');
    await serves(nodes.url('n1'), HEALTHY);
  });

  it('is logged by the commands of docs/reference/server.md, which find a leader', async () => {
    await using nodes = await Nodes.plan(1);
    const script = `${blockOf('docs/reference/server.md', 'sh', nodes)}cat n1.log`;
    const { code, out, err } = await runShell(script, nodes.folder, 120_000);
    expect(code, err).to.equal(0);
    expect(out)
      .to.match(/^lol_raft_has_leader\S* 1$/m)
      .and.to.contain(nodes.url('n1'));
  });
});
