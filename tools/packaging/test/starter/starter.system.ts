// The starter as its chapter installs it, outside the checkout, on three processes.
import { spawn } from 'node:child_process';
import { createHmac } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { ends, freePort, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { WebSocket } from 'ws';
import type { Project } from '../support/project.js';
import { Balancer } from './support/balancer.js';
import { addColumn, edit, emptyProject, install } from './support/chapter.js';
import { IDS, Nodes, SECRET } from './support/nodes.js';
import { PASSWORD, useReconnectingBrowser, Visitor } from './support/visitor.js';

const ADD = 'Add $20';
/** A module to preload. At the start of each hash, it prints how many run. */
const COUNT_HASHES = `
  const crypto = require('node:crypto');
  const { scrypt } = crypto;
  let running = 0;
  crypto.scrypt = (...args) => {
    const callback = args.pop();
    console.log('running hashes: ' + ++running);
    scrypt(...args, (...result) => {
      running--;
      callback(...result);
    });
  };
  require('node:module').syncBuiltinESMExports();`;
/** Makes the calls of two users fail: one gets a name that has no row, and the other a name that is no string. */
const FAULTY_USER = "{ user: { ghost: 'nobody', invalid: { name: 'ghost' } }[user] ?? user, checkLogin }";
const failureOf = (promise: Promise<unknown>): Promise<string> => promise.then(() => 'no failure', String);

describe('the starter', function () {
  this.timeout(600_000);
  let project: Project;
  let nodes: Nodes;
  let startScript = '';

  before(async () => {
    project = emptyProject();
    nodes = await new Nodes().add(...IDS);
    await install(project);
    edit(project, 'src/server.ts', '{ user, checkLogin }', FAULTY_USER);
    // The first build runs from a copy, so that the next can be built meanwhile.
    await project.sh(
      'npm run build; mkdir ../v1; cp -R package.json dist drizzle ../v1; ln -s ../app/node_modules ../v1',
    );
    edit(project, 'src/server.ts', FAULTY_USER, '{ user, checkLogin }');
    startScript = JSON.parse(readFileSync(project.path('package.json'), 'utf8')).scripts.start;
    await nodes.startAll((node) => nodes.command(node, project.path('../v1'), startScript));
    for (const id of IDS) await nodes.ready(id);
  });
  after(async () => {
    await nodes[Symbol.asyncDispose]();
    project[Symbol.dispose]();
  });

  it('passes its own tests, its type check, and the lint of lol', async () => {
    expect(await project.sh('NO_COLOR=1 npm test')).to.match(/Tests +\d+ passed/);
    await project.sh(`PATH="$PWD/../lol/node_modules/.bin:$PATH"
      oxlint --type-aware --deny-warnings --config ../lol/oxlint.config.js src web`);
  });

  it('does not start in production without a secret', async () => {
    expect(await failureOf(project.sh('npm start'))).to.include('Set LOGIN_SECRET');
  });

  it('hashes at most two passwords at a time, so that the thread pool stays free for the log', async () => {
    const LOGINS = 8;
    project.write('../count-hashes.cjs', COUNT_HASHES);
    await using single = await new Nodes().add('n1');
    const preload = `NODE_OPTIONS=--require "${project.path('../count-hashes.cjs')}"`;
    await single.startAll((node) => single.command(node, project.path('../v1'), startScript, preload));
    await single.ready('n1');
    const origin = `http://127.0.0.1:${single.node('n1').httpPort}`;
    const body = new URLSearchParams({ name: 'nobody', password: PASSWORD });
    const logIn = () => fetch(`${origin}/login`, { method: 'POST', body, headers: { origin }, redirect: 'manual' });
    await Promise.all(Array.from({ length: LOGINS }, logIn));
    const running = (): number[] =>
      Array.from(single.log('n1').matchAll(/running hashes: (\d+)/g), ([, count]) => Number(count));
    await until(
      () => running().length === LOGINS,
      () => `each login has had its hash:\n${single.log('n1')}`,
    );
    expect(Math.max(...running())).to.be.at.most(2);
  });

  describe('at its HTTP port', () => {
    const origin = (): string => `http://127.0.0.1:${nodes.node('n1').httpPort}`;
    const post = (form: Record<string, string>, from = origin()): Promise<Response> =>
      fetch(`${origin()}/login`, {
        method: 'POST',
        body: new URLSearchParams(form),
        headers: { origin: from },
        redirect: 'manual',
      });

    const salts = new Map<string, string>();
    before(async () => {
      for (const name of ['cleo', 'dora', 'emil', 'ghost', 'invalid']) {
        const cookie = (await post({ name, password: PASSWORD, signUp: 'yes' })).headers.get('set-cookie')!;
        const login = await fetch(`${origin()}/login`, { headers: { cookie } });
        salts.set(name, ((await login.json()) as { salt: string }).salt);
      }
    });

    function cookieOf(user: string, seconds = 600, secret = SECRET): string {
      const exp = Math.ceil(Date.now() / 1000) + seconds;
      const parts = [{ alg: 'HS256' }, { user, salt: salts.get(user), id: 'x', exp }];
      const text = parts.map((part) => Buffer.from(JSON.stringify(part)).toString('base64url')).join('.');
      return `login=${text}.${createHmac('sha256', secret).update(text).digest('base64url')}`;
    }
    async function open(cookie: string, { from = origin(), id = 'x' } = {}): Promise<WebSocket> {
      const socket = new WebSocket(`${origin()}/trpc/${id}`, { origin: from, headers: { cookie } });
      await once(socket, 'open');
      return socket;
    }
    async function call(socket: WebSocket, path: string, input: object, method = 'mutation'): Promise<string> {
      socket.send(JSON.stringify({ id: 1, method, params: { path, input } }));
      return String(
        await ends(
          once(socket, 'message').then(([message]) => message),
          `a response to ${path}`,
        ),
      );
    }
    const closeCode = async (socket: WebSocket): Promise<unknown> => (await ends(once(socket, 'close'), 'close'))[0];

    it('gives a cookie only for the right password, and only to its own pages', async () => {
      const form = { name: 'carl', password: PASSWORD };
      const cookie = (await post({ ...form, signUp: 'yes' })).headers.get('set-cookie');
      expect(cookie).to.match(/^login=.*; HttpOnly; SameSite=Strict$/);
      for (const wrong of [
        { password: 'another one' },
        { password: 'another one', signUp: 'yes' },
        { name: 'nobody' },
        { name: 'a/b', signUp: 'yes' },
      ]) {
        const { headers } = await post({ ...form, ...wrong });
        expect([headers.get('location'), headers.get('set-cookie')]).to.deep.equal(['/?refused', null]);
      }
      expect((await post({ ...form, password: 'x'.repeat(3_000) })).status).to.equal(413);
      expect((await post(form, 'http://other.example')).status).to.equal(403);
      expect(await failureOf(open(cookieOf('cleo'), { from: 'http://other.example' }))).to.include('socket hang up');
    });

    it('closes a socket without a valid login, when the login expires, and after a large message', async () => {
      for (const cookie of ['', cookieOf('cleo', 600, 'another secret'), cookieOf('cleo', -5), cookieOf('cleo', 2)])
        expect(await closeCode(await open(cookie)), cookie).to.equal(4401);
      expect(await closeCode(await open(cookieOf('nobody')))).to.equal(4401);
      expect(await closeCode(await open(cookieOf('cleo'), { id: 'earlier' }))).to.equal(4401);
      const socket = await open(cookieOf('cleo'));
      socket.send('x'.repeat(20_000));
      expect(await closeCode(socket)).to.equal(1009);
    });

    it('keeps running after an invalid host, URL or message', async () => {
      for (const [path, host] of [
        ['/trpc/x', '['],
        ['//[', 'localhost'],
      ] as const) {
        const socket = new WebSocket(origin() + path, { origin: `http://${host}`, headers: { host } });
        expect(await failureOf(once(socket, 'open')), path).to.include('socket hang up');
      }
      const socket = await open(cookieOf('cleo'));
      for (const message of ['{', 'null', '[{"id":1,"method":"mutation"}]']) {
        socket.send(message);
        expect(String(await ends(once(socket, 'message'), message))).to.include('"error"');
      }
      socket.close();
      nodes.check();
    });

    it('shows no internal error of a call or watch, and logs the line of the source', async () => {
      const hidden = { code: -32603, message: 'Something went wrong.', data: { retry: false } };
      const logs = (pattern: RegExp) => until(() => IDS.some((id) => pattern.test(nodes.log(id))), String(pattern));
      // This user has no row, so the command throws a TypeError.
      const ghost = await open(cookieOf('ghost'));
      expect(JSON.parse(await call(ghost, 'topUp', { key: '1' })).error).to.deep.equal(hidden);
      const source = readFileSync(project.path('src/app.ts'), 'utf8').split('\n');
      await logs(new RegExp(`src/app\\.ts:${source.findIndex((line) => line.includes('row.balance')) + 1}:`));
      expect(await call(ghost, 'book', { key: '2', seat: 'Z9' })).to.include('There is no such seat.');
      expect(JSON.parse(await call(ghost, 'book', { key: '2', seat: 'Z8' })).error).to.deep.equal(hidden);
      await logs(/IDEMPOTENCY_KEY_REUSED/);

      // Neither the schema nor SQLite accepts this name.
      const invalid = await open(cookieOf('invalid'));
      expect(JSON.parse(await call(invalid, 'topUp', { key: '1' })).error).to.deep.equal(hidden);
      const errors: unknown[] = [];
      invalid.on('message', (message: Buffer) => errors.push(JSON.parse(String(message)).error));
      await call(invalid, 'view', {}, 'subscription');
      expect(await until(() => errors.find(Boolean), 'the watch fails')).to.deep.equal(hidden);
      expect((await fetch(`${origin()}/app.js.map`)).status).to.equal(404);
      for (const socket of [ghost, invalid]) socket.close();
    });

    it('runs only the listed commands, as the user of the login, with keys for each user', async () => {
      const [dora, emil] = [await open(cookieOf('dora')), await open(cookieOf('emil'))];
      for (const socket of [dora, emil]) expect(await call(socket, 'topUp', { key: '1' })).to.include('"result"');
      expect(await call(emil, 'book', { key: '2', seat: 'E6' })).to.include('"result"');
      expect(await call(dora, 'cancel', { key: '3', seat: 'E6', user: 'emil' })).to.include('E6 is not yours');
      expect(await call(emil, 'cancel', { key: '3', seat: 'E6' })).to.include('"result"');
      for (const [path, input] of [
        ['signUp', { key: '4', name: 'fred', passwordHash: '' }],
        ['topUp', { key: 'x'.repeat(65) }],
      ] as const)
        expect(JSON.parse(await call(dora, path, input)).error).to.deep.include({ data: { retry: false } });
      for (const socket of [dora, emil]) socket.close();
    });
  });

  describe('in Chromium', () => {
    const browser = useReconnectingBrowser();

    const urlOf = (cluster: Nodes): string => `http://127.0.0.1:${cluster.node('n1').httpPort}`;
    async function customer(name: string, url = urlOf(nodes)): Promise<Visitor> {
      const visitor = new Visitor(await browser.open(url), name);
      await visitor.submit('Sign up');
      await visitor.click(ADD);
      await visitor.has(20, 'none yet');
      return visitor;
    }

    it('books once after a double click, whether its second half comes before or after the response', async () => {
      const fay = await customer('fay');
      const seat = (name: string) => fay.page.getByRole('button', { name });
      await fay.click('E4');
      await fay.has(10, 'E4');
      await fay.page.mouse.down({ clickCount: 2 });
      await fay.page.mouse.up({ clickCount: 2 });
      await seat('E5').evaluate((button: { click(): void }) => {
        button.click();
        queueMicrotask(() => button.click());
      });
      await fay.has(0, 'E4, E5');
      expect(await fay.page.getByRole('alert').innerText()).to.equal('');
      await fay.click('E4', 'E5');
      await fay.has(20, 'none yet');
    });

    it('shows the login of the browser in each tab', async () => {
      const gus = await customer('gus');
      const other = new Visitor(await gus.page.context().newPage(), 'hal');
      await other.page.goto(urlOf(nodes));
      await other.click('Log out gus');
      await gus.sees('Book a seat');
      await other.submit('Sign up');
      for (const tab of [gus, other]) await tab.sees('Log out hal');
      await gus.has(0, 'none yet');
    });

    it('refuses a second sign-up with the same name and password', async () => {
      const ida = await customer('ida');
      await ida.click('Log out ida');
      await ida.submit('Sign up');
      await ida.sees('that name is taken');
    });

    it('logs out a deleted user, also if the name has a new account', async () => {
      const jon = await customer('jon');
      // This cluster has the same secret, and no users.
      await using empty = await new Nodes().add('n1');
      await empty.startAll((node) => empty.command(node, project.path('../v1'), startScript));
      await empty.ready('n1');
      const returning = new Visitor(await browser.open(urlOf(empty)), 'jon');
      await returning.page.context().addCookies(await jon.page.context().cookies());
      await returning.page.reload();
      await returning.sees('Book a seat');
      await customer('jon', urlOf(empty));
      await returning.page.reload();
      await returning.sees('Book a seat');
    });

    it('does not say "Live" without a majority', async () => {
      const kim = await customer('kim');
      const others = nodes.nodes.filter(({ id }) => id !== 'n1');
      for (const { process } of others) process?.pause();
      try {
        await kim.sees('Reconnecting');
      } finally {
        for (const { process } of others) process?.resume();
      }
      await kim.has(20, 'none yet');
    });

    it('counts a click once if the development server is killed, and the page reloads', async () => {
      const PORT = String(await freePort());
      async function serve() {
        // The server gets its own process group, because npm starts a shell, which starts tsx, which starts the
        // server.
        const options = { cwd: project.folder, env: { ...project.env, PORT }, detached: true };
        const server = spawn('npm', ['run', 'dev'], options);
        const closed = once(server, 'close');
        let output = '';
        for (const stream of [server.stdout, server.stderr]) stream.on('data', (bytes) => (output += String(bytes)));
        const signal = (name: NodeJS.Signals) => process.kill(-server.pid!, name);
        return {
          signal,
          ready: () =>
            until(
              () => output.includes('Open http:'),
              () => `it serves:\n${output}`,
            ),
          async [Symbol.asyncDispose]() {
            signal('SIGKILL');
            await closed;
          },
        };
      }
      let lea: Visitor;
      {
        await using first = await serve();
        await first.ready();
        lea = await customer('lea', `http://127.0.0.1:${PORT}`);
        first.signal('SIGSTOP');
        await lea.click('A1', ADD);
      }
      await lea.sees('Your clicks are kept');
      // The old page must not deliver the clicks before Vite reloads it.
      await lea.page.evaluate('WebSocket.prototype.send = () => {}');
      await using second = await serve();
      await second.ready();
      await lea.has(30, 'A1');
      await lea.page.reload();
      await lea.has(30, 'A1');
      await lea.page.close();
    });

    it('counts each click once, and shows each user only their own and newer data, through kills and a deploy', async () => {
      using annsWay = new Balancer(nodes);
      using bobsWay = new Balancer(nodes);
      bobsWay.preferred = 'n2';
      const ann = new Visitor(await browser.open(await annsWay.listen()), 'ann');
      const bob = new Visitor(await browser.open(await bobsWay.listen()), 'bob');
      for (const visitor of [ann, bob]) await visitor.submit('Sign up');
      await ann.click('A1');
      await ann.sees('Your wallet is empty');
      for (const visitor of [ann, bob]) await visitor.click(ADD);
      for (const visitor of [ann, bob]) await visitor.has(20, 'none yet');

      /** Ann's node applies her clicks, and is killed before she has a response. Bob is at another node. */
      async function killAfterClicks(id: string, seat: string): Promise<void> {
        await moveTo(ann, annsWay, id);
        await moveTo(bob, bobsWay, IDS.find((other) => other !== id)!);
        annsWay.loseResponses();
        await ann.click(ADD, seat, ADD);
        await until(() => annsWay.lost.match(/"result":\{"type":"data"\}/g)?.length === 3, 'three responses are lost');
        await nodes.kill(id);
      }
      async function moveTo(visitor: Visitor, way: Balancer, id: string): Promise<void> {
        const { length } = visitor.views;
        way.moveTo(id);
        await until(() => visitor.views.length > length, `${visitor.name} is at ${id}`);
      }

      const leader = await nodes.leader();
      await killAfterClicks(leader, 'A1');
      await bob.click(ADD, 'B1');
      await ann.has(50, 'A1');
      await bob.has(30, 'B1');
      await nodes.start(leader);
      await nodes.ready(leader);

      const nextLeader = await nodes.leader();
      const follower = IDS.find((id) => id !== nextLeader)!;
      await killAfterClicks(follower, 'A2');
      await ann.click(ADD);
      await ann.has(100, 'A1, A2');

      // The follower returns without that click, and cannot catch up. Ann must not get its older state.
      const others = nodes.nodes.filter(({ id }) => id !== follower);
      for (const { process } of others) process?.pause();
      await nodes.start(follower);
      annsWay.moveTo(follower);
      await ann.sees('Reconnecting');
      ann.frames.push('');
      await ann.click(ADD);
      const refusals = (): string[] =>
        ann.frames.slice(ann.frames.indexOf('')).filter((f) => f.includes('"retry":true'));
      await until(() => refusals().length >= 2, 'the watch and the click have timed out');
      for (const { process } of others) process?.resume();
      await ann.has(120, 'A1, A2');

      // Ann's page does not learn that Bob has taken the seat, so she can still click it.
      await moveTo(bob, bobsWay, nextLeader);
      annsWay.loseResponses();
      annsWay.isClosed = true;
      await bob.click('C3');
      await bob.has(20, 'B1, C3');
      await ann.click('C3');
      annsWay.moveTo(nextLeader);
      await ann.sees('C3 is taken.');
      await ann.has(120, 'A1, A2');

      await addColumn(project);
      for (const [index, id] of IDS.entries()) {
        await moveTo(ann, annsWay, id);
        const restarted = nodes.restart(id, nodes.command(nodes.node(id), project.folder, startScript));
        await Promise.all([restarted, ann.click(ADD, `D${index + 1}`), bob.click(ADD)]);
        await nodes.ready(id);
        await ann.has(130 + 10 * index, ['A1, A2, D1', 'D2', 'D3'].slice(0, index + 1).join(', '));
      }
      await bob.click('E1');
      await bob.has(70, 'B1, C3, E1');
      const times = bob.views.at(-1)?.mine.map(({ bookedAt }) => bookedAt && typeof bookedAt);
      expect(times).to.deep.equal([null, null, 'number']);

      for (const [visitor, other] of [
        [ann, bob],
        [bob, ann],
      ] as const) {
        expect(visitor.frames.join()).to.include(`"${visitor.name}"`).and.not.include(`"${other.name}"`);
        expect(visitor.frames.join()).not.to.include('passwordHash');
        // Nobody has cancelled, so neither the money paid in nor the number of taken seats may ever fall.
        const paidIn = visitor.views.map(({ balance, mine }) => balance + 10 * mine.length);
        const taken = visitor.views.map(({ seats }) => seats.filter((seat) => seat.taken).length);
        for (const series of [paidIn, taken]) expect(series).to.deep.equal(series.toSorted((a, b) => a - b));
      }

      await bob.page.getByRole('button', { name: 'E1' }).press('Enter');
      await bob.has(80, 'B1, C3');
      await bob.click('Log out bob');
      await bob.submit('Log in');
      await bob.has(80, 'B1, C3');
      nodes.check();
      const lines = IDS.flatMap((id) => nodes.log(id).split('\n'));
      expect(lines.filter((line) => line.includes('differ'))).to.deep.equal([]);
    });
  });
});
