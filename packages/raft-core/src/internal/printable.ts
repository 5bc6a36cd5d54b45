const UNPRINTABLE = /[\p{C}\p{Zl}\p{Zp}]/gu;

/**
 * Spells out the characters that end a line, control a terminal, are invisible, or reorder the text around them, such
 * as `\u{1b}`. A second call changes nothing.
 */
export function printable(text: string): string {
  return text.replace(UNPRINTABLE, (character) => `\\u{${(character.codePointAt(0) ?? 0).toString(16)}}`);
}

/** Wraps a log whose messages may contain users' text. A stack becomes one line too, because text can imitate it. */
export function printableLog(log: (line: string) => void): (line: string) => void {
  return (line) => log(printable(line.replaceAll('\n    at ', ' | at ')));
}
