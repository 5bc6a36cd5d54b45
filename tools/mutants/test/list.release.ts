import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'chai';
import { before, describe, it } from 'mocha';
import { Compiler } from '../src/compiler.js';
import { MUTANTS } from '../src/list.js';
import { projectOf, type Mutant } from '../src/mutant.js';
import { changedBy, REPO } from './support/changed-by.js';
import { inRounds } from './support/rounds.js';

describe('the list of mutants', () => {
  const projects = [...new Set(MUTANTS.map(projectOf))];
  let compiler: Compiler | undefined;
  /** The compile error, if any, of each single-file mutant. */
  const problems = new Map<Mutant, string | undefined>();

  before(function () {
    this.timeout(600_000);
    // One compiler for all projects, so that shared types are computed once.
    compiler = new Compiler(...projects.map((project) => path.join(REPO, project)));
    const inOneFile = new Map<string, Mutant[]>();
    const alone: { readonly mutant: Mutant; readonly file: string; readonly text: string }[] = [];
    for (const mutant of MUTANTS) {
      try {
        const [[file, text] = ['', ''], ...more] = changedBy(mutant);
        if (more.length > 0) continue;
        if (mutant.edits.length === 1) inOneFile.set(file, [...(inOneFile.get(file) ?? []), mutant]);
        else alone.push({ mutant, file, text });
      } catch {
        // The mutant's own test reports the error.
      }
    }
    const rounds = [...inOneFile].flatMap(([file, mutants]) =>
      inRounds(readFileSync(file, 'utf8'), mutants, ({ edits: [edit] }) => edit!).map((round) => ({ file, ...round })),
    );
    for (const [i, problem] of compiler.check(rounds).entries()) {
      const { file, members } = rounds[i]!;
      for (const mutant of members) {
        if (problem === undefined) problems.set(mutant, undefined);
        else alone.push({ mutant, file, text: changedBy(mutant).get(file)! });
      }
    }
    for (const [i, problem] of compiler.check(alone).entries()) problems.set(alone[i]!.mutant, problem);
  });

  for (const project of projects) {
    describe(`of ${project}`, () => {
      for (const mutant of MUTANTS.filter((m) => projectOf(m) === project)) {
        it(`${mutant.name} compiles`, () => {
          if (problems.has(mutant)) expect(problems.get(mutant)).to.equal(undefined);
          else compiler!.compile(changedBy(mutant));
        }).timeout(300_000);
      }
    });
  }
});

describe('the compiler of mutants', () => {
  it('checks variants of a file as it would check the file itself', () => {
    const compiler = new Compiler(path.join(REPO, 'tools/mutants'));
    const file = path.join(REPO, 'tools/mutants/src/mutant.ts');
    const sound = readFileSync(file, 'utf8');
    const broken = sound.replace('text.indexOf(edit.find)', 'text.length.at(0)');
    const unreadable = `${sound}\n}`;
    expect(broken).to.not.equal(sound);
    const [good, type, syntax] = compiler.check([sound, broken, unreadable].map((text) => ({ file, text })));
    expect(good).to.equal(undefined);
    for (const [text, problem] of [
      [broken, type],
      [unreadable, syntax],
    ] as const) {
      expect(problem).to.be.a('string');
      expect(() => compiler.compile(new Map([[file, text]]))).to.throw(problem);
    }
    expect([...compiler.compile(new Map([[file, sound]])).keys()]).to.deep.equal([file]);
  }).timeout(300_000);
});
