import type { DeclaredCommand } from './declarations.js';
import { lookups, type Position, positionsOf, quoted, valuedFlags } from './shell-text.js';

function commandCase(command: DeclaredCommand): string {
  const { path, commands, options } = command;
  return [
    `    ${quoted(path)})`,
    `      commands=${quoted(commands.map(({ name }) => name).join(' '))}`,
    `      options=${quoted(options.flatMap(({ flags }) => flags).join(' '))}`,
    `      valued=${quoted(valuedFlags(command).join(' '))} ;;`,
  ].join('\n');
}

function positionCase({ patterns, values }: Position): string {
  const set = typeof values === 'string' ? `kind=${values}` : `words=${quoted(values.join(' '))}`;
  return `    ${patterns.join(' | ')}) ${set} ;;`;
}

/** The script needs no bash-completion package, and works with the old bash of macOS. */
export function bashScript(program: string, all: readonly DeclaredCommand[]): string {
  const name = `_${program}_complete`;
  return `# Completion of ${program} for bash. Load it by: source <(${program} completion bash)

${lookups(name, all.map(commandCase), all.flatMap(positionsOf).map(positionCase))}

${name}() {
  local IFS=$' \\t\\n' at=${program} count=0 word i option='' ended='' head='' kind='' words=''
  local commands='' options='' valued=''
  local -a line=()
  # Bash splits words at = and :, as in --level=local and ws://host.
  for ((i = 0; i <= COMP_CWORD; i++)); do
    word=\${COMP_WORDS[i]}
    if ((i > 1)) && [[ $word == [=:]* || \${line[\${#line[@]} - 1]} == *[=:] ]]; then
      line[\${#line[@]} - 1]+=$word
    else
      line+=("$word")
    fi
  done
  ${name}_declared "$at"
  for ((i = 1; i < \${#line[@]} - 1; i++)); do
    word=\${line[i]}
    if [[ -n $option ]]; then
      option=''
    elif [[ -n $ended ]]; then
      count=$((count + 1))
    elif [[ $word == -- ]]; then
      ended=1
    elif [[ $word == -* ]]; then
      [[ " $valued " == *" $word "* ]] && option=$word
    elif [[ " $commands " == *" $word "* ]]; then
      at+=" $word"
      ${name}_declared "$at"
    else
      count=$((count + 1))
    fi
  done
  # The word that the completion replaces.
  word=\${COMP_WORDS[COMP_CWORD]}
  [[ $word == [=:] ]] && word=''
  if [[ -z $option && -z $ended && \${line[i]} == --*=* ]]; then
    option=\${line[i]%%=*}
    if [[ $word == --*=* ]]; then
      head="$option="
      word=\${word#*=}
    fi
  fi
  if [[ -n $option ]]; then
    ${name}_values "$at $option"
  elif [[ -z $ended && $word == -* ]]; then
    words=$options
  elif [[ -n $commands ]]; then
    words=$commands
  else
    ${name}_values "$at #$count"
  fi
  COMPREPLY=()
  case "$kind" in
    files)
      compopt -o filenames 2>/dev/null
      while IFS= read -r i; do COMPREPLY+=("$head$i"); done < <(compgen -f -- "$word") ;;
    programs)
      while IFS= read -r i; do COMPREPLY+=("$i"); done < <(compgen -c -- "$word") ;;
    *)
      COMPREPLY=($(compgen -P "$head" -W "$words" -- "$word")) ;;
  esac
}
complete -F ${name} ${program}
`;
}
