import { type CommandInfo, describeProgram } from '@lolraft/tool-process-kit';
import { code, escapeText, paragraph, table } from './markdown.js';

/** An option that at least this many commands have with the same text is described once. */
const MIN_SHARED = 5;

type Parameter = CommandInfo['parameters'][number];

function flatten(command: CommandInfo, parents: readonly string[] = []): [path: string[], command: CommandInfo][] {
  const path = [...parents, command.names[0] ?? ''];
  return [[path, command], ...command.commands.flatMap((each) => flatten(each, path))];
}

const markUp = (text: string): string => escapeText(text).replaceAll(/(?<![\w-])--[a-z][\w-]*/g, code);

/** The indented lines of a help text keep their layout. The others become paragraphs. */
const blocksOf = (notes: string): string[] =>
  (`${notes}\n`.match(/(?:^ .*\n)+|(?:^\S.*\n)+/gm) ?? []).map((block) =>
    block.startsWith(' ') ? `\`\`\`text\n${block.replaceAll(/^ {2}/gm, '')}\`\`\`` : paragraph(markUp(block)),
  );

const tableOf = (parameters: readonly Parameter[]): string =>
  table(
    ['argument', 'meaning'],
    parameters.map(([syntax, text]) => [code(syntax), markUp(text)]),
  );

const sentence = (text: string): string => text.replace(/^./, (first) => first.toUpperCase()).replace(/\.?$/, '.');

/** The help of a program and of all its commands. */
export function commandsPage(app: string): string[] {
  const commands = flatten(describeProgram(app));
  const options = commands.flatMap(([, { parameters }]) => parameters).filter(([syntax]) => syntax.startsWith('-'));
  const isShared = (option: Parameter): boolean =>
    options.filter((each) => each.join() === option.join()).length >= MIN_SHARED;
  const shared = new Map(options.filter(isShared).map((option) => [option.join(), option]));

  const sections = commands.flatMap(([path, { usage, description, parameters, notes }]) => {
    const flags = parameters.filter(isShared).map(([syntax]) => code(syntax.replace(/ [<[].*/, '')));
    return [
      `${'#'.repeat(path.length)} ${path.join(' ')}`,
      paragraph(markUp(sentence(description))),
      code(`${path.join(' ')} ${usage}`),
      tableOf(parameters.filter((each) => !isShared(each))),
      flags.length === 0 ? '' : paragraph(`[Shared options](#shared-options): ${flags.join(', ')}.`),
      ...blocksOf(notes),
    ];
  });
  return shared.size === 0 ? sections : [...sections, '## Shared options', tableOf([...shared.values()])];
}
