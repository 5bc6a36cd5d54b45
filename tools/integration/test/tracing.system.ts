// The tracer of the reference, with OpenTelemetry's SDK.
import { rejects } from 'node:assert/strict';
import { asReleased } from '@lolraft/app/internal';
import { sqlite } from '@lolraft/app-sqlite';
import { shardApp } from '@lolraft/sharding/declared';
import { freePorts, LocalCluster, SQLITE_BINDING, until } from '@lolraft/tool-process-kit';
import { context, propagation, SpanStatusCode, trace } from '@opentelemetry/api';
import { AsyncLocalStorageContextManager } from '@opentelemetry/context-async-hooks';
import { W3CTraceContextPropagator } from '@opentelemetry/core';
import { InMemorySpanExporter, type ReadableSpan, SimpleSpanProcessor, TracerProvider } from '@opentelemetry/sdk-trace';
import { expect } from 'chai';
import {
  AppError,
  type DeclaredApp,
  type DeclaredNode,
  defineApp,
  effect,
  RetryAfterError,
  start,
  type Tracer,
} from 'lolraft';
import { after, afterEach, before, describe, it } from 'mocha';
import ts from 'typescript';
import { blocksOf } from './support/pages/pages.js';

async function importRecipe(): Promise<Tracer> {
  const source = blocksOf('docs/reference/tracing.md')[0]!.text;
  const code = ts
    .transpile(source, { target: ts.ScriptTarget.ES2022, module: ts.ModuleKind.ESNext })
    .replaceAll(/@opentelemetry\/\w+/g, (name) => import.meta.resolve(name));
  return (await import(`data:text/javascript,${encodeURIComponent(code)}`)).tracer;
}

const inSpan = <T>(name: string, work: () => Promise<T>): Promise<T> =>
  trace.getTracer('test').startActiveSpan(name, (span) => work().finally(() => span.end()));

const shop = defineApp({
  name: 'shop',
  state: (): object => ({}),
  effects: { mail: effect<string>() },
  commands: {
    order(_, user: string, { after, emit }) {
      emit('mail', user);
      after(0, 'remind', user);
      return trace.getActiveSpan() !== undefined;
    },
    remind(_, user: string, { after, emit }) {
      emit('mail', user);
      after(0, 'done', user);
    },
    done: (_, user: string) => user,
    refuse(_, user: string) {
      throw new AppError('NO', user);
    },
  },
});
type Node = DeclaredNode<typeof shop>;

const EFFECT = ['effect mail (busy)', 'effect mail', 'effect mail > command done'];
const under = (parent: string, paths: string[]): string[] => [parent, ...paths.map((path) => `${parent} > ${path}`)];
const OF_CHANGES = under('command order', [...EFFECT, ...under('timer remind', EFFECT)]);
const OF_CALLS = ['command order', 'timer remind', ...EFFECT, ...EFFECT];

describe('a trace', function () {
  this.timeout(120_000);
  const exporter = new InMemorySpanExporter();
  const provider = new TracerProvider({ spanProcessors: [new SimpleSpanProcessor({ exporter })] });
  const cluster = new LocalCluster<Node>();
  let tracer: Tracer;

  before(async () => {
    trace.setGlobalTracerProvider(provider);
    context.setGlobalContextManager(new AsyncLocalStorageContextManager().enable());
    propagation.setGlobalPropagator(new W3CTraceContextPropagator());
    tracer = await importRecipe();
  });
  afterEach(async () => {
    await cluster[Symbol.asyncDispose]();
    exporter.reset();
  });
  after(async () => {
    await provider.shutdown();
    for (const api of [trace, context, propagation]) api.disable();
  });

  const run = async (app: unknown, id: string, binding?: string): Promise<Node> =>
    cluster.adopt(await start({ ...cluster.options(id), app: app as typeof shop, sqlite: binding }));

  async function startAll(app: unknown, count: number, binding?: string): Promise<Node[]> {
    const ports = await freePorts(count);
    cluster.members = Object.fromEntries(ports.map((port, i) => [`n${i + 1}`, `ws://127.0.0.1:${port}`]));
    return Promise.all(Object.keys(cluster.members).map((id) => run(app, id, binding)));
  }

  function pathOf({ name, status, parentSpanContext }: ReadableSpan): string {
    const parent = exporter.getFinishedSpans().find((span) => span.spanContext().spanId === parentSpanContext?.spanId);
    const own = status.code === SpanStatusCode.ERROR ? `${name} (${status.message})` : name;
    return parent === undefined ? own : `${pathOf(parent)} > ${own}`;
  }

  /** Two traced requests and one without a trace, at once. Their effects wait for a handler. */
  async function order(node: Node, hasActiveSpan: boolean): Promise<void> {
    const request = async (user: string): Promise<boolean> => {
      await rejects(node.commands.refuse(user));
      return node.commands.order(user);
    };
    const requests = [...['ann', 'bob'].map((user) => inSpan(user, () => request(user))), request('eve')];
    expect(await Promise.all(requests)).to.deep.equal([hasActiveSpan, hasActiveSpan, false]);
    await until(async () => (await node.status()).timers === 0, 'the timers have fired');
  }

  async function expectSpans(paths: string[]): Promise<void> {
    const nodes = [...cluster.nodes.values()];
    for (const node of nodes)
      node.handle('mail', (user, { attempt }) => {
        if (attempt === 1) throw new RetryAfterError('busy', 1);
        return node.commands.done(user);
      });
    await until(async () => (await nodes[0]!.status()).effects === 0, 'the effects have run');
    expect(exporter.getFinishedSpans().map(pathOf).sort()).to.deep.equal(
      ['ann', 'bob'].flatMap((user) => under(user, [`command refuse (${user})`, ...paths])).sort(),
    );
  }

  it('does not depend on the global propagator', async () => {
    // Like B3, the propagator that remains writes no traceparent.
    propagation.disable();
    const [node] = await startAll(defineApp({ ...shop, tracer }), 1);
    await order(node!, true);
    await expectSpans(OF_CHANGES);
  });

  for (const log of ['changes', 'calls'] as const) {
    const paths = log === 'changes' ? OF_CHANGES : OF_CALLS;
    const withLog = (app: DeclaredApp): DeclaredApp => (log === 'calls' ? asReleased(app) : app);

    it(`continues through a follower and at the next leader, with a log of ${log}`, async () => {
      const nodes = await startAll(withLog(defineApp({ ...shop, tracer })), 3);
      const leader = () => until(() => nodes.find(({ raft }) => raft.status().role === 'leader'), 'a leader');
      await nodes[0]!.commands.done('');
      const first = await leader();
      await order(nodes.find((node) => node !== first)!, log === 'changes');
      await cluster.stop((await leader()).id);
      await expectSpans(paths);
    });

    it(`continues after a restart on SQLite, with a log of ${log}`, async () => {
      const app = withLog(defineApp({ ...shop, state: sqlite('CREATE TABLE orders (id)'), tracer }));
      await order((await startAll(app, 1, SQLITE_BINDING))[0]!, log === 'changes');
      await cluster.stop('n1');
      await run(app, 'n1', SQLITE_BINDING);
      await expectSpans(paths);
    });
  }

  it('continues on shards', async () => {
    const keys = { order: String, remind: String, done: String, refuse: String };
    await order((await startAll(shardApp(defineApp({ ...shop, tracer }), keys), 1))[0]!, true);
    await expectSpans(OF_CHANGES);
  });

  it('comes from the options of a call rather than from the active span', async () => {
    const [node] = await startAll(defineApp({ ...shop, tracer }), 1);
    const options = { traceparent: `00-${'a'.repeat(32)}-${'b'.repeat(16)}-01`, tracestate: 'shop=1' };
    await inSpan('ann', () => node!.commands.done('ann', options));
    const { traceId, traceState } = exporter.getFinishedSpans()[0]!.spanContext();
    expect([traceId, traceState?.serialize()]).to.deep.equal(['a'.repeat(32), 'shop=1']);
  });
});
