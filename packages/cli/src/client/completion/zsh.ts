import type { DeclaredCommand } from './declarations.js';
import { lookups, type Position, positionsOf, quoted, valuedFlags } from './shell-text.js';

function list(items: readonly (readonly [string, string])[]): string {
  return `(${items.map(([name, description]) => quoted(`${name}:${description}`)).join(' ')})`;
}

function commandCase(command: DeclaredCommand): string {
  const { path, commands, options } = command;
  return [
    `    ${quoted(path)})`,
    `      subcommands=${list(commands.map(({ name, description }) => [name, description] as const))}`,
    `      flags=${list(options.flatMap(({ flags, description }) => flags.map((flag) => [flag, description] as const)))}`,
    `      valued=${quoted(valuedFlags(command).join(' '))} ;;`,
  ].join('\n');
}

function positionCase({ patterns, values }: Position): string {
  const set = typeof values === 'string' ? `kind=${values}` : `choices=(${values.map(quoted).join(' ')})`;
  return `    ${patterns.join(' | ')}) ${set} ;;`;
}

/** The script can be sourced after `compinit`, or installed as `_PROGRAM` in `$fpath`. */
export function zshScript(program: string, all: readonly DeclaredCommand[]): string {
  const name = `_${program}`;
  return `#compdef ${program}
# Completion of ${program} for zsh. Load it by: source <(${program} completion zsh)

${lookups(name, all.map(commandCase), all.flatMap(positionsOf).map(positionCase))}

${name}() {
  local at=${program} word='' option='' ended='' valued='' kind=''
  local -a subcommands flags choices
  integer i count=0
  ${name}_declared "$at"
  for ((i = 2; i < CURRENT; i++)); do
    word=\${words[i]}
    if [[ -n $option ]]; then
      option=''
    elif [[ -n $ended ]]; then
      count+=1
    elif [[ $word == -- ]]; then
      ended=1
    elif [[ $word == -* ]]; then
      [[ " $valued " == *" $word "* ]] && option=$word
    elif [[ " \${(j: :)\${subcommands[@]%%:*}} " == *" $word "* ]]; then
      at+=" $word"
      ${name}_declared "$at"
    else
      count+=1
    fi
  done
  word=\${words[CURRENT]}
  if [[ -z $option && -z $ended && $word == --*=* ]]; then
    option=\${word%%=*}
    compset -P '*='
  fi
  if [[ -n $option ]]; then
    ${name}_values "$at $option"
  elif [[ -z $ended && $word == -* ]]; then
    _describe -o option flags
    return
  elif (( $#subcommands )); then
    _describe command subcommands
    return
  else
    ${name}_values "$at #$count"
  fi
  case "$kind" in
    files) _files ;;
    programs) _command_names -e ;;
    *) compadd -a choices ;;
  esac
}

if [[ \${funcstack[1]} == ${name} ]]; then
  ${name} "$@"
else
  compdef ${name} ${program}
fi
`;
}
