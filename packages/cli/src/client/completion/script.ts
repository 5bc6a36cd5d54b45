import type { Command } from 'commander';
import { bashScript } from './bash.js';
import { type DeclaredCommand, declarationsOf } from './declarations.js';
import { fishScript } from './fish.js';
import { zshScript } from './zsh.js';

const SCRIPTS: Readonly<Record<'bash' | 'zsh' | 'fish', (program: string, all: readonly DeclaredCommand[]) => string>> =
  { bash: bashScript, zsh: zshScript, fish: fishScript };

/** Generates a shell completion script from the program's Commander declarations. */
export function completionScript(shell: keyof typeof SCRIPTS, program: Command): string {
  return SCRIPTS[shell](program.name(), declarationsOf(program));
}
