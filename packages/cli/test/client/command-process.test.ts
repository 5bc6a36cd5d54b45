import { text } from 'node:stream/consumers';
import { setImmediate as turn } from 'node:timers/promises';
import { expect } from 'chai';
import { Command } from 'commander';
import { describe, it } from 'mocha';
import { callProgram } from '../../src/index.js';
import { addCommands, appProgram } from '../../src/client/program.js';
import { commandProcess } from '../../src/client/command-process.js';
import { print, processTerminal } from '../../src/client/terminal.js';

/** `say` prints its argument and its input in two turns. Its exit code is the argument's length. */
function program(): Command {
  const say = new Command('say').argument('<word>').action(async (word: string) => {
    print(word);
    await turn();
    processTerminal.note(await text(commandProcess().stdin));
    commandProcess().exitCode = word.length;
  });
  return addCommands(appProgram({ name: 'parrot', description: 'Repeats.', version: '1.2.3', help: '' }), [say]);
}

async function call(args: readonly string[], input?: string | Uint8Array): Promise<[number, string, string]> {
  const { code, stdout, stderr } = await callProgram(program(), args, input);
  return [code, stdout.toString(), stderr.toString()];
}

describe('a command line that runs in-process', () => {
  it('has its own streams and exit code, even with concurrent calls', async () => {
    const before = process.exitCode;
    const calls = await Promise.all([call(['say', 'one'], 'first'), call(['say', 'three'], Buffer.from('second'))]);
    expect(calls).to.deep.equal([
      [3, 'one\n', 'first\n'],
      [5, 'three\n', 'second\n'],
    ]);
    expect(process.exitCode).to.equal(before);
    expect(commandProcess()).to.equal(process);
  });

  it('returns instead of exiting the process', async () => {
    expect(await call(['--version'])).to.deep.equal([0, '1.2.3\n', '']);
    expect(await call(['say'])).to.deep.equal([2, '', "error: missing required argument 'word'\n"]);
  });

  it('rejects if its command throws', async () => {
    const failing = new Command('fail').action(() => Promise.reject(new TypeError('a mistake')));
    const error = await callProgram(addCommands(program(), [failing]), ['fail']).catch((reason: unknown) => reason);
    expect(error).to.be.instanceOf(TypeError);
  });
});
