import { printable } from '@lolraft/raft-core/internal';

/** `JSON.stringify`, which also escapes what `printable` would. A parser gets the same value. */
export function printableJson(value: unknown, indent = 0, replacer?: (key: string, value: unknown) => unknown): string {
  const escape = (unit: string): string => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return JSON.stringify(value, replacer, indent).replaceAll(/[^\n -~]/gu, (character) =>
    printable(character) === character ? character : character.split('').map(escape).join(''),
  );
}
