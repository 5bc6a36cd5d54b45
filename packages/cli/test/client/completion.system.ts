import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { Argument, Command, Option } from 'commander';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { completionCommand } from '../../src/index.js';

/** A program with everything that can be declared. */
function program(print: (script: string) => void): Command {
  const tool = new Command('tool').version('1').option('-v, --verbose', "say more; it's a lot").exitOverride();
  tool
    .command('get')
    .description('print a value')
    .argument('<key>')
    .addOption(new Option('--level <level>', 'how new: it may be old').choices(['linear', 'local', 'lease']))
    .option('--leases <true|false>', 'two words')
    .option('--file <file>', 'from a file')
    .option('--endpoints <list>', 'where')
    .addOption(new Option('--secret <x>', 'hidden').hideHelp());
  const snapshot = tool.command('snapshot').description('snapshots');
  snapshot.command('save').description('save one').argument('<file>').option('--force', 'replace it');
  snapshot.command('info').description('show one').argument('<file>');
  tool
    .command('health')
    .description('is it there')
    .addArgument(new Argument('[endpoint]').choices(['livez', 'readyz']));
  tool.command('run').description('run something').argument('<name>').argument('<command...>');
  return tool.addCommand(completionCommand(print));
}

const has = (shell: string): boolean => spawnSync(shell, ['-c', 'true']).status === 0;

describe('completion', function () {
  let folder = '';
  const scripts = { bash: '', zsh: '', fish: '' };

  before(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'lol-completion-'));
    writeFileSync(path.join(folder, 'some file.json'), '');
    writeFileSync(path.join(folder, 'other'), '');
    mkdirSync(path.join(folder, 'bin'));
    writeFileSync(path.join(folder, 'bin', 'lolprogram'), '#!/bin/sh\n', { mode: 0o755 });
    for (const shell of ['bash', 'zsh', 'fish'] as const) {
      await program((script) => (scripts[shell] = script)).parseAsync(['completion', shell], { from: 'user' });
      writeFileSync(path.join(folder, `tool.${shell}`), scripts[shell]);
    }
  });
  after(() => {
    rmSync(folder, { recursive: true, force: true });
  });

  /** The completions that every shell must offer for the last word of a line. */
  const CASES: readonly (readonly [line: string, offered: readonly string[]])[] = [
    ['tool ', ['get', 'snapshot', 'health', 'run', 'completion']],
    ['tool s', ['snapshot']],
    ['tool --verbose g', ['get']],
    ['tool get --le', ['--level', '--leases']],
    ['tool get --level ', ['linear', 'local', 'lease']],
    ['tool get --level lo', ['local']],
    ['tool get --leases ', ['true', 'false']],
    ['tool get --endpoints ws://snapshot:7001 --le', ['--level', '--leases']],
    ['tool get key --f', ['--file']],
    ['tool get --file ot', ['other']],
    ['tool snapshot ', ['save', 'info']],
    ['tool snapshot save so', ['some file.json']],
    ['tool snapshot save --fo', ['--force']],
    ['tool health ', ['livez', 'readyz']],
    ['tool run name -- lolprog', ['lolprogram']],
    ['tool run name -- lolprogram ot', ['other']],
    ['tool completion z', ['zsh']],
    ['tool get --secr', []],
  ];

  const env = (): NodeJS.ProcessEnv => ({ ...process.env, PATH: `${path.join(folder, 'bin')}:${process.env['PATH']}` });

  it('in bash', function () {
    if (!has('bash')) return this.skip();
    // Splits words as readline does, and calls the function as it would.
    const driver = `
      source ./tool.bash
      COMP_WORDS=()
      rest=$1 word=''
      while [[ -n $rest ]]; do
        char=\${rest:0:1} rest=\${rest:1}
        case $char in
          ' ') [[ -n $word ]] && COMP_WORDS+=("$word"); word='' ;;
          = | :) [[ -n $word ]] && COMP_WORDS+=("$word"); COMP_WORDS+=("$char"); word='' ;;
          *) word+=$char ;;
        esac
      done
      COMP_WORDS+=("$word")
      COMP_CWORD=$((\${#COMP_WORDS[@]} - 1))
      _tool_complete
      printf '%s\\n' "\${COMPREPLY[@]}"`;
    const offered = (line: string): string[] =>
      execFileSync('bash', ['--norc', '-c', driver, 'bash', line], { cwd: folder, env: env(), encoding: 'utf8' })
        .split('\n')
        .filter((one) => one !== '');
    for (const [line, expected] of CASES) expect(offered(line), line).to.have.members([...expected]);
    expect(offered('tool get --level=lo')).to.deep.equal(['local']);
    expect(scripts.bash).to.include('complete -F _tool_complete tool');
  });

  it('in zsh', function () {
    if (!has('zsh')) return this.skip();
    // Types each line into a separate terminal at its prompt, and captures the completions on their way to the line
    // editor.
    const driver = `
      zmodload zsh/zpty
      zpty shell 'zsh -f -i'
      zpty -w shell "PROMPT='<NE''XT>'; cd \${(q)PWD}; autoload -Uz compinit && compinit -u -D; source ./tool.zsh"
      zpty -w shell 'compadd() { if [[ \${@[(I)-[OAD]]} -gt 0 ]]; then builtin compadd "$@"; return; fi; local -a hits; builtin compadd -O hits "$@"; print -rl -- "\${(@)hits}" >> offered; builtin compadd "$@" }'
      zpty -w shell 'echo RE''ADY'
      zpty -r shell output '*READY*<NEXT>*'
      for line; do
        : > offered
        zpty -n -w shell "$line"$'\\t'
        zpty -n -w shell $'\\C-u'"echo DO''NE"$'\\n'
        zpty -r shell output '*DONE*<NEXT>*'
        print -r -- "$line:" \${(j:,:)\${(fu)"$(< offered)"}}
      done
      zpty -d shell`;
    const cases = [...CASES, ['tool get --level=lo', ['local']] as const];
    const lines = cases.map(([line]) => line);
    const output = execFileSync('zsh', ['-f', '-c', driver, 'zsh', ...lines], {
      cwd: folder,
      env: env(),
      encoding: 'utf8',
    });
    const offered = new Map(output.split('\n').map((one) => [one.slice(0, one.indexOf(': ')), one] as const));
    for (const [line, expected] of cases) {
      // File names are escaped for the shell.
      const found = offered
        .get(line)
        ?.slice(line.length + 2)
        .replaceAll('\\', '')
        .split(',');
      expect(found, line).to.have.members(expected.length === 0 ? [''] : [...expected]);
    }
  });

  it('in fish', function () {
    if (!has('fish')) return this.skip();
    const offered = (line: string): string[] =>
      execFileSync('fish', ['--no-config', '-c', 'source ./tool.fish; complete -C "$argv[1]"', line], {
        cwd: folder,
        env: { ...env(), HOME: folder },
        encoding: 'utf8',
      })
        .split('\n')
        .filter((one) => one !== '')
        .map((one) => one.split('\t')[0] ?? '');
    for (const [line, expected] of CASES) expect(offered(line), line).to.have.members([...expected]);
    expect(offered('tool get --level=lo')).to.deep.equal(['--level=local']);
  });
});
