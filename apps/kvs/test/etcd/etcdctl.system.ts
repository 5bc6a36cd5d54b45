import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { ProcessCluster, until } from '@lolraft/tool-process-kit';
import { PROGRAM } from '../support/program.js';
import {
  etcdctl,
  skipWithout,
  RunningCtl,
  type CtlResult,
  serveEtcd,
  serveKvs,
  type Served,
} from './support/servers.js';

interface Step {
  readonly args: readonly string[];
  readonly input?: string;
}

const ctl = (...args: string[]): Step => ({ args });
const txn = (...parts: string[]): Step => ({ args: ['txn'], input: `${parts.join('\n\n')}\n\n` });

/** Typical uses of etcdctl. Both servers get them in this order. */
const STEPS: readonly Step[] = [
  ctl('get', 'nothing'),
  ctl('put', 'a', '1'),
  ctl('put', 'a', '2', '--prev-kv'),
  ctl('get', 'a', '-w', 'json'),
  ctl('get', 'a', '-w', 'fields'),
  ctl('get', 'a', '--rev', '2'),
  { args: ['put', 'from-input'], input: 'a text\nof two lines' },
  ctl('get', 'from-input', '--print-value-only'),
  ctl('put', 'ключ', 'значение ✓'),
  ctl('get', 'ключ', '-w', 'json'),
  ctl('get', 'ключ', '--hex'),
  ...['j/3', 'j/1', 'j/2', 'k'].map((key, i) => ctl('put', key, `value ${String(9 - i)}`)),
  ctl('put', 'j/1', 'again'),
  ctl('get', 'j/', '--prefix'),
  ctl('get', 'j/', '--prefix', '--keys-only'),
  ctl('get', 'j/', '--prefix', '--count-only', '-w', 'fields'),
  ctl('get', 'j/', '--prefix', '--limit', '2', '-w', 'json'),
  ctl('get', 'j/2', 'k'),
  ctl('get', 'j/2', '--from-key', '-w', 'json'),
  ...['KEY', 'VALUE', 'VERSION', 'CREATE', 'MODIFY'].flatMap((by) => [
    ctl('get', '', '--prefix', '--sort-by', by),
    ctl('get', '', '--prefix', '--sort-by', by, '--order', 'DESCEND', '--limit', '3', '-w', 'json'),
  ]),
  ctl('get', 'j/', '--prefix', '--consistency', 's'),
  ctl('put', 'a', '--ignore-value'),
  ctl('put', 'missing', '--ignore-value'),
  ctl('get', 'a', '-w', 'json'),
  txn('value("a") = "2"', 'put a 3\nget a\ndel k', 'get a'),
  txn('value("a") = "2"\nversion("k") > "0"', 'put a 4', 'get a\nget k'),
  txn('mod("j/1") > "3"\ncreate("j/1") < "100"', 'get j/ --prefix', 'del a'),
  txn('', 'put twice 1\nput twice 2', ''),
  txn('', 'put x 1\ndel x', ''),
  ctl('del', 'nothing'),
  ctl('del', 'j/1', '--prev-kv'),
  ctl('del', 'j/', '--prefix', '-w', 'json'),
  ctl('get', 'j/', '--prefix', '--rev', '14'),
  ctl('put', '', 'no key'),
  ctl('get', 'a', '--rev', '1000'),
  ctl('compaction', '10'),
  ctl('compaction', '5'),
  ctl('compaction', '1000'),
  ctl('get', 'a', '--rev', '9'),
  ctl('get', 'a', '--rev', '10'),
  ctl('del', '', '--from-key'),
  ctl('get', '', '--from-key', '-w', 'json'),
  ctl('alarm', 'list'),
  ctl('put', 'a', '1', '--lease', '1234abcd'),
  ctl('lease', 'revoke', '1234abcd'),
  ctl('lease', 'timetolive', '1234abcd'),
  ctl('lease', 'keep-alive', '--once', '1234abcd'),
  ctl('lease', 'list'),
];

/** Ids and terms are each server's own. */
function comparable({ code, stdout, error }: CtlResult): CtlResult {
  const own = /("?(?:cluster_id|member_id|raft_term|ClusterID|MemberID|RaftTerm)"?\s*:\s*)\d+/g;
  return { code, stdout: stdout.replaceAll(own, '$1?'), error };
}

describe('etcdctl', () => {
  let kvs: Served;
  let etcd: Served;

  before(async function () {
    skipWithout(this, 'etcdctl', 'etcd');
    [kvs, etcd] = await Promise.all([serveKvs(3), serveEtcd()]);
  });
  after(async () => {
    await Promise.all([kvs?.[Symbol.asyncDispose](), etcd?.[Symbol.asyncDispose]()]);
  });

  it('prints the same for every node of kvs as for etcd', async () => {
    for (const [i, { args, input }] of STEPS.entries()) {
      const node = kvs.endpoints[i % kvs.endpoints.length] as string;
      const [ours, theirs] = await Promise.all([etcdctl([node], args, input), etcdctl(etcd.endpoints, args, input)]);
      expect(comparable(ours), args.join(' ')).to.deep.equal(comparable(theirs));
    }
  });

  it('watches the same historical and live changes', async () => {
    const prefix = 'watched/';
    // The two stores are at different revisions, so the start revision is read from a key.
    const begin = async (endpoints: readonly string[]): Promise<string> => {
      await etcdctl(endpoints, ['put', `${prefix}0`, 'first']);
      const { stdout } = await etcdctl(endpoints, ['get', `${prefix}0`, '-w', 'json']);
      return String((JSON.parse(stdout) as { header: { revision: number } }).header.revision);
    };
    const changes = [
      ctl('put', `${prefix}1`, 'a'),
      txn('', `put ${prefix}2 b\nput elsewhere c\nput ${prefix}3 d`, ''),
      ctl('del', prefix, '--prefix'),
      ctl('put', `${prefix}end`, 'e'),
    ];
    const seen = await Promise.all(
      [kvs, etcd].map(async ({ endpoints }) => {
        const revision = await begin(endpoints);
        const watches = [
          ['watch', prefix, '--prefix', '--prev-kv', '--rev', revision],
          ['watch', `${prefix}2`, 'watched/3'],
          ['watch', '', '--prefix', '--rev', revision],
        ];
        const running = endpoints.flatMap((endpoint) => watches.map((args) => new RunningCtl([endpoint], args)));
        const last = new RunningCtl(endpoints, ['watch', prefix, '--prefix', '--rev', revision]);
        try {
          // A watch from now has begun once it sees a change, so the write is repeated until then.
          const late = running.filter((_, i) => i % watches.length === 1);
          await until(async () => {
            await etcdctl(endpoints, ['put', `${prefix}2`, 'begin']);
            return late.every(({ stdout }) => stdout.includes('begin'));
          }, 'watches have begun');
          for (const { args, input } of changes) await etcdctl(endpoints, args, input);
          // etcdctl writes each line of an event separately, so wait for the last one.
          await until(
            () =>
              [...running.filter((each) => !late.includes(each)), last].every((each) =>
                each.stdout.endsWith(`${prefix}end\ne\n`),
              ),
            'all watches receive the last change',
          );
          await until(
            () => late.every(({ stdout }) => stdout.endsWith(`DELETE\n${prefix}2\n\n`)),
            'the late watches receive the deletion',
          );
          const beginnings = new RegExp(`PUT\n${prefix}2\n(begin\n${prefix}2\n)?begin\n`, 'g');
          return running.map(({ stdout }) => stdout.replaceAll(beginnings, ''));
        } finally {
          await Promise.all([...running, last].map((each) => each[Symbol.asyncDispose]()));
        }
      }),
    );
    const [ours = [], theirs = []] = seen;
    for (const [i, stdout] of ours.entries()) expect(stdout, `watch ${i}`).to.equal(theirs[i % theirs.length]);
    expect(theirs[0]).to.include('DELETE');
  });

  it('keeps leases, and deletes the keys of one that ends', async () => {
    const seen = await Promise.all(
      [kvs, etcd].map(async ({ endpoints }) => {
        const texts: string[] = [];
        let id = '';
        let counter = 0;
        const run = async (...args: readonly string[]): Promise<string> => {
          const node = endpoints[counter++ % endpoints.length] as string;
          const { stdout, error } = await etcdctl([node], args);
          texts.push(`${stdout}${error}`.replaceAll(id === '' ? /(?<=lease )[0-9a-f]+/g : id, 'ID'));
          return stdout;
        };
        id = /lease ([0-9a-f]+) granted with TTL\(600s\)/.exec(await run('lease', 'grant', '600'))?.[1] ?? 'none';
        await run('put', 'leased/1', 'a', '--lease', id);
        await run('put', 'leased/2', 'b', '--lease', id);
        await run('put', 'leased/3', 'c', '--lease', id);
        await run('put', 'leased/1', 'now without');
        await run('put', 'leased/2', 'still with', '--ignore-lease');
        await run('lease', 'keep-alive', '--once', id);
        await run('lease', 'list');
        const left = await run('lease', 'timetolive', id, '--keys');
        expect(Number(/remaining\((\d+)s\)/.exec(left)?.[1])).to.be.within(300, 600);
        texts.pop();
        // etcd names the keys in any order.
        const keys = /keys\(\[(.*)\]\)/.exec(left)?.[1]?.split(' ').sort();
        expect(keys).to.deep.equal(['leased/2', 'leased/3']);
        await run('lease', 'revoke', id);
        await run('get', 'leased/', '--prefix');
        await run('lease', 'grant', '9000000001');
        // A lease that is not renewed expires.
        const short =
          /lease ([0-9a-f]+)/.exec((await etcdctl(endpoints, ['lease', 'grant', '2'])).stdout)?.[1] ?? 'none';
        await etcdctl(endpoints, ['put', 'leased/4', 'd', '--lease', short]);
        await until(async () => (await etcdctl(endpoints, ['get', 'leased/4'])).stdout === '', 'the lease ends');
        await run('lease', 'list');
        return texts;
      }),
    );
    expect(seen[0]).to.deep.equal(seen[1]);
  });

  it('mirrors the keys of an etcd, and its later changes', async () => {
    const put = (key: string, value: string): Promise<CtlResult> =>
      etcdctl(etcd.endpoints, ['put', `mirrored/${key}`, value]);
    await put('1', 'before');
    await put('2', 'before');
    const [first = ''] = kvs.endpoints;
    await using _mirror = new RunningCtl(etcd.endpoints, ['make-mirror', first, '--prefix', 'mirrored/']);
    const copies = async (): Promise<string> => (await etcdctl([first], ['get', 'mirrored/', '--prefix'])).stdout;
    await until(async () => (await copies()).includes('mirrored/2'), 'the keys are copied');
    await put('3', 'after');
    await etcdctl(etcd.endpoints, ['del', 'mirrored/1']);
    const expected = 'mirrored/2\nbefore\nmirrored/3\nafter\n';
    await until(async () => (await copies()) === expected, 'the changes are copied');
  });

  it('finds the members, and moves the leader', async () => {
    const { stdout } = await etcdctl(kvs.endpoints, ['endpoint', 'status', '-w', 'json']);
    const all = JSON.parse(stdout) as { Endpoint: string; Status: { header: { member_id: number }; leader: number } }[];
    const leader = all.find(({ Status }) => Status.leader === Status.header.member_id);
    const other = all.find((each) => each !== leader);
    expect(leader).to.not.equal(undefined);
    const target = (other?.Status.header.member_id ?? 0).toString(16);
    const moved = await etcdctl([leader?.Endpoint ?? ''], ['move-leader', target]);
    expect(moved).to.include({ code: 0 });
    expect(moved.stdout).to.match(new RegExp(`^Leadership transferred from .* to ${target}`));
    const members = await etcdctl(kvs.endpoints, ['member', 'list']);
    expect(members.stdout.split('\n').filter((line) => line.includes('started'))).to.have.length(3);
  });

  it('compares the hashes of the members, and removes a member', async () => {
    const { stdout: hashes } = await etcdctl(kvs.endpoints, ['endpoint', 'hashkv', '-w', 'json']);
    const all = (JSON.parse(hashes) as { HashKV: { hash: number } }[]).map(({ HashKV }) => HashKV.hash);
    expect(all).to.have.length(3);
    expect(new Set(all).size).to.equal(1);
    await etcdctl(kvs.endpoints, ['put', 'one', 'more']);
    const { stdout: later } = await etcdctl(kvs.endpoints.slice(0, 1), ['endpoint', 'hashkv', '-w', 'json']);
    expect((JSON.parse(later) as { HashKV: { hash: number } }[])[0]?.HashKV.hash).to.not.equal(all[0]);

    const [first = ''] = kvs.endpoints;
    const status = await etcdctl(kvs.endpoints.slice(2), ['endpoint', 'status', '-w', 'json']);
    const [last] = JSON.parse(status.stdout) as { Status: { header: { member_id: number } } }[];
    const id = (last?.Status.header.member_id ?? 0).toString(16);
    expect((await etcdctl([first], ['member', 'remove', '77'])).error).to.include('etcdserver: member not found');
    expect((await etcdctl([first], ['member', 'remove', id])).stdout).to.match(new RegExp(`^Member +${id} removed`));
    expect((await etcdctl([first], ['member', 'list'])).stdout).to.not.include('n2');
  });

  it('adds a waiting node by its address alone', async () => {
    const [first = ''] = kvs.endpoints;
    await using newcomer = await new ProcessCluster().add('n9');
    const address = `127.0.0.1:${newcomer.node('n9').port}`;
    const add = (): Promise<CtlResult> => etcdctl([first], ['member', 'add', 'any', `--peer-urls=http://${address}`]);
    const absent = `no node responds at ws://${address}: start it first, with --join`;
    expect((await add()).error).to.include(absent);

    const listed = await etcdctl([first], ['member', 'list', '-w', 'json']);
    const { members } = JSON.parse(listed.stdout) as { readonly members: readonly { readonly peerURLs: string[] }[] };
    const via = members.flatMap(({ peerURLs }) => peerURLs);
    await newcomer.start('n9', newcomer.joinCommand(PROGRAM, 'n9', via));
    let output = { error: absent, stdout: '' };
    await until(async () => !(output = await add()).error.includes(absent), 'the node responds');
    expect(output.stdout).to.include('added to cluster');
    expect((await etcdctl([first], ['member', 'list'])).stdout).to.include(`n9, ws://${address}`);
    expect((await add()).error).to.include('etcdserver: Peer URLs already exists');
  });
});
