const UNPRINTABLE = /[\p{C}\p{Zl}\p{Zp}]/gu;
const BEFORE_STACK_FRAME = /\n(?= {4}at )/;

/**
 * Spells out the characters that end a line, control a terminal, are invisible, or reorder the text around them, such
 * as `\u{1b}`. A second call changes nothing.
 */
export function printable(text: string): string {
  return text.replace(UNPRINTABLE, (character) => `\\u{${(character.codePointAt(0) ?? 0).toString(16)}}`);
}

/**
 * Wraps a log whose messages may contain users' text. Only the frames of a stack keep their own lines. They are
 * indented, so none can pass for a message.
 */
export function printableLog(log: (line: string) => void): (line: string) => void {
  return (line) => log(line.split(BEFORE_STACK_FRAME).map(printable).join('\n'));
}
