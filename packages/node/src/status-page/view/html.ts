import { printable } from '@lolraft/raft-core/internal';

/** Markup that is safe to send. Construct it directly only from text that no user can influence. */
export class Html {
  readonly markup: string;

  constructor(markup: string) {
    this.markup = markup;
  }
}

/** `false` and `undefined` give nothing. */
export type Content = Html | string | number | false | undefined | readonly Content[];

const MAX_TEXT = 2_000;

/**
 * A template that escapes and truncates each inserted string. Attribute values must be in quotes. Write its literal
 * parts in ASCII: the bundles of the programs replace other characters there.
 */
export function html(parts: TemplateStringsArray, ...values: readonly Content[]): Html {
  return new Html(parts.map((part, i) => part + markupOf(values[i])).join(''));
}

function markupOf(content: Content): string {
  if (content === undefined || content === false) return '';
  if (content instanceof Html) return content.markup;
  return typeof content === 'object' ? content.map(markupOf).join('') : escapeText(String(content));
}

function escapeText(text: string): string {
  const shown = printable(text.length > MAX_TEXT ? `${text.slice(0, MAX_TEXT)}…` : text);
  return shown.replace(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`);
}
