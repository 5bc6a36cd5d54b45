// The parts of the starter that take too long for CI: its development server, and its Dockerfile.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { freePort, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { Copy, DockerfileParser } from 'dockerfile-ast';
import { after, before, describe, it } from 'mocha';
import { shellBlocks } from '../support/pages.js';
import type { Project } from '../support/project.js';
import { CHAPTER, edit, emptyProject, install } from './support/chapter.js';
import { Nodes } from './support/nodes.js';
import { useReconnectingBrowser, Visitor } from './support/visitor.js';

/** Runs the steps of the Dockerfile without Docker, with a folder as `/app` of each stage. */
async function buildImage(project: Project): Promise<{ readonly folder: string; readonly command: string }> {
  const read = (file: string): string => readFileSync(project.path(file), 'utf8');
  const ignored = new Set(
    read('.dockerignore')
      .trimEnd()
      .split('\n')
      .map((name) => project.path(name)),
  );
  let [folder, command, variables] = ['', '', ''];
  for (const step of DockerfileParser.parse(read('Dockerfile')).getInstructions()) {
    const [keyword, text] = [step.getKeyword(), step.getArgumentsContent() ?? ''];
    if (keyword === 'FROM') mkdirSync((folder = project.path(`../${/ AS (\w+)/.exec(text)?.[1] ?? 'image'}`)));
    else if (keyword === 'ENV') variables = `export ${text.replaceAll('/app', folder)};`;
    else if (keyword === 'RUN') await project.sh(`${variables} cd '${folder}'; ${text}`);
    else if (keyword === 'CMD') command = (JSON.parse(text) as string[]).join(' ');
    else if (step instanceof Copy) {
      const [source = '', target = ''] = text.split(' ');
      const from = project.path(source.replace('/app', `../${step.getFromFlag()?.getValue()}`));
      const to = path.join(folder, target, target.endsWith('/') ? path.basename(source) : '');
      cpSync(from, to, { recursive: true, verbatimSymlinks: true, filter: (file) => !ignored.has(file) });
    } else expect(`${keyword} ${text}`).to.be.oneOf(['WORKDIR /app', 'USER node']);
  }
  return { folder, command };
}

describe('the starter', function () {
  this.timeout(900_000);
  const browser = useReconnectingBrowser();
  let project: Project;

  before(async () => {
    project = emptyProject();
    await install(project);
  });
  after(() => project[Symbol.dispose]());

  it('reloads the server and the page in development, and keeps a booking', async () => {
    const PORT = String(await freePort());
    // The server gets its own process group, because npm starts a shell, which starts tsx, which starts the server.
    const server = spawn('npm', ['run', 'dev'], { cwd: project.folder, env: { ...project.env, PORT }, detached: true });
    const closed = once(server, 'close');
    let output = '';
    for (const stream of [server.stdout, server.stderr]) stream.on('data', (bytes) => (output += String(bytes)));
    try {
      await until(
        () => output.includes('Open http:'),
        () => `it serves:\n${output}`,
      );
      const ann = new Visitor(await browser.open(`http://127.0.0.1:${PORT}`), 'ann');
      await ann.submit('Sign up');
      await ann.click('Add $20');
      await ann.has(20, 'none yet');
      await ann.click('A1');
      await ann.has(10, 'A1');

      edit(project, 'web/seats.tsx', 'Stage', 'Screen');
      await ann.sees('Screen');
      edit(project, 'src/app.ts', 'PRICE = 10', 'PRICE = 5');
      await ann.sees('Each seat costs $5.');
      await ann.has(10, 'A1');

      edit(project, 'src/schema.ts', '  user: text().notNull(),\n', '  user: text().notNull(),\n  note: text(),\n');
      await project.sh('npm run generate');
      await until(
        () => ann.views.at(-1)?.mine.some((row) => 'note' in row) === true,
        () => `it migrates:\n${output}`,
      );
      await ann.has(10, 'A1');
    } finally {
      process.kill(-server.pid!, 'SIGTERM');
      await closed;
    }
  });

  it('runs from the files that its Dockerfile puts into the image', async () => {
    await project.sh(shellBlocks('Deploy it', CHAPTER)[0]);
    const { folder, command } = await buildImage(project);
    for (const name of ['src', '.lol', 'node_modules/vite'])
      expect(existsSync(path.join(folder, name)), name).to.equal(false);
    await using nodes = await new Nodes().add('n1');
    await nodes.startAll((node) => nodes.command(node, folder, command));
    const bob = new Visitor(await browser.open(`http://127.0.0.1:${nodes.node('n1').httpPort}`), 'bob');
    await bob.submit('Sign up');
    await bob.click('Add $20');
    await bob.has(20, 'none yet');
    await bob.page.close();
  });
});
