import type { CommandInfo } from '@lolraft/tool-process-kit';

const EVERYWHERE = ['-h', '--help', '-V', '--version'];

/**
 * The reason why the program would reject a command line, if any.
 *
 * @param words The command line without the program name.
 * @param isComplete False for an abbreviated command line that omits arguments.
 */
export function faultOf(program: CommandInfo, words: readonly string[], isComplete: boolean): string | undefined {
  const chain = [program];
  let argumentCount = 0;
  let isHelp = false;
  for (let at = 0; at < words.length; at++) {
    const word = words[at] ?? '';
    const [command] = chain;
    if (word === '--') {
      argumentCount += words.length - at - 1;
      break;
    }
    if (/^-./.test(word)) {
      const name = word.replace(/=.*$/, '');
      isHelp ||= EVERYWHERE.includes(name);
      const option = chain.flatMap(({ options }) => options).find(({ names }) => names.includes(name));
      if (option === undefined && !EVERYWHERE.includes(name)) return `${command?.names[0]} has no ${name}`;
      const hasOptionalValue = option?.mayTakeValue === true && words[at + 1]?.startsWith('-') === false;
      if ((option?.takesValue === true || hasOptionalValue) && !word.includes('=')) at++;
      continue;
    }
    const inner = argumentCount === 0 ? command?.commands.find(({ names }) => names.includes(word)) : undefined;
    if (inner !== undefined) chain.unshift(inner);
    else if ((command?.commands.length ?? 0) > 0) return `${command?.names[0]} has no command ${word}`;
    else argumentCount++;
  }
  const [{ names, least, most, commands } = program] = chain;
  if (!isComplete || isHelp || commands.length > 0) return undefined;
  if (argumentCount < least || (most !== null && argumentCount > most))
    return `${names[0]} takes ${least} to ${most} arguments, not ${argumentCount}`;
  return undefined;
}
