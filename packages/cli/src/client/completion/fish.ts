import type { DeclaredCommand } from './declarations.js';
import { type Position, positionsOf, quoted, valuedFlags } from './shell-text.js';

/** Quotes a string for fish, which treats a backslash as an escape even within single quotes. */
function literal(text: string): string {
  return `'${text.replaceAll('\\', '\\\\').replaceAll("'", "\\'")}'`;
}

/** Completion candidates, each followed by a tab and its description. */
function lines(items: readonly (readonly [string, string])[]): string {
  return items.map(([name, description]) => literal(`${name}\t${description}`)).join(' ');
}

function table(all: readonly DeclaredCommand[], itemsOf: (command: DeclaredCommand) => string): string {
  return all
    .map((command) => [command, itemsOf(command)] as const)
    .filter(([, items]) => items !== '')
    .map(([{ path }, items]) => `        case ${quoted(path)}\n            printf '%s\\n' ${items}`)
    .join('\n');
}

function positionCase({ patterns, values }: Position): string {
  // In a fish `case`, a quoted star is still a wildcard.
  const casePatterns = patterns
    .map((pattern) => (pattern.endsWith('*') ? `${pattern.slice(0, -2)}*'` : pattern))
    .join(' ');
  const offer =
    values === 'files'
      ? '__fish_complete_path $argv[2]'
      : values === 'programs'
        ? '__fish_complete_command'
        : values === 'any'
          ? 'true'
          : `printf '%s\\n' ${values.map(literal).join(' ')}`;
  return `        case ${casePatterns}\n            ${offer}`;
}

export function fishScript(program: string, all: readonly DeclaredCommand[]): string {
  const name = `__${program}`;
  return `# Completion of ${program} for fish. Load it by: ${program} completion fish | source

# Each takes the commands so far.
function ${name}_commands
    switch $argv[1]
${table(all, ({ commands }) => lines(commands.map((one) => [one.name, one.description] as const)))}
    end
end

function ${name}_options
    switch $argv[1]
${table(all, ({ options }) => lines(options.flatMap((one) => one.flags.map((flag) => [flag, one.description] as const))))}
    end
end

function ${name}_valued
    switch $argv[1]
${table(all, (command) => valuedFlags(command).map(literal).join(' '))}
    end
end

# Takes the commands so far, with an option or the number of an argument; and what is typed of the value.
function ${name}_values
    switch $argv[1]
${all.flatMap(positionsOf).map(positionCase).join('\n')}
    end
end

function ${name}_complete
    set -l at ${program}
    set -l count 0
    set -l option ''
    set -l ended ''
    set -l typed (commandline -opc)
    for word in $typed[2..-1]
        if test -n "$option"
            set option ''
        else if test -n "$ended"
            set count (math $count + 1)
        else if test "$word" = --
            set ended 1
        else if string match -q -- '-*' "$word"
            contains -- "$word" (${name}_valued "$at"); and set option "$word"
        else if contains -- "$word" (${name}_commands "$at" | string replace -r '\\t.*' '')
            set at "$at $word"
        else
            set count (math $count + 1)
        end
    end
    set -l word (commandline -ct)
    if test -n "$option"
        ${name}_values "$at $option" "$word"
    else if test -z "$ended"; and string match -q -- '--*=*' "$word"
        set -l parts (string split -m 1 = -- "$word")
        for value in (${name}_values "$at $parts[1]" "$parts[2]")
            echo "$parts[1]=$value"
        end
    else if test -z "$ended"; and string match -q -- '-*' "$word"
        ${name}_options "$at"
    else if test -n "$(${name}_commands "$at")"
        ${name}_commands "$at"
    else
        ${name}_values "$at #$count" "$word"
    end
end

complete -c ${program} -f -a '(${name}_complete)'
`;
}
