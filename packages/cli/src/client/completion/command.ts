import { Argument, Command } from 'commander';

const SHELLS = ['bash', 'zsh', 'fish'] as const;

/**
 * The `completion` command, which prints a shell completion script for its parent program. It completes the
 * values of options and arguments that have choices, or are called `<one|other>`, `<file>`, `<path>`, `<dir>` or
 * `<command>`.
 * @param print Receives the script.
 */
export function completionCommand(print: (script: string) => void): Command {
  return new Command('completion')
    .description('print a shell completion script')
    .addArgument(new Argument('<shell>').choices(SHELLS))
    .addHelpText('after', (context) => {
      const program = context.command.parent?.name() ?? '';
      return `
To have it in every new shell, add this line to the file of your shell:

  ~/.bashrc                   source <(${program} completion bash)
  ~/.zshrc, after compinit    source <(${program} completion zsh)
  ~/.config/fish/config.fish  ${program} completion fish | source
`;
    })
    .action(async (shell: (typeof SHELLS)[number], _options: unknown, command: Command) => {
      const { completionScript } = await import('./script.js');
      print(completionScript(shell, command.parent ?? command));
    });
}
