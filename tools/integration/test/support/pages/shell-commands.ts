/** Words that stand before a command. */
const BEFORE = new Set(['!', '{', 'do', 'else', 'elif', 'exec', 'if', 'then', 'time', 'until', 'while']);
/** Keywords that do not start a simple command. */
const NO_COMMAND = new Set(['}', 'case', 'done', 'esac', 'fi', 'for']);
const END = /[\n;&|()]/;

class Reader {
  readonly commands: string[][] = [];
  readonly #text: string;
  #at = 0;

  constructor(text: string) {
    this.#text = text;
  }

  /** Reads to the end, or to the closing bracket of a nested command. */
  read(isInner = false): this {
    let words: string[] = [];
    const end = (): void => {
      this.#add(words);
      words = [];
    };
    while (this.#at < this.#text.length) {
      const char = this.#text[this.#at] ?? '';
      if (isInner && char === ')') break;
      if (char === '#') this.#at = this.#lineEnd();
      else if (char === '<' || char === '>') this.#redirection();
      else if (END.test(char) || /\s/.test(char)) {
        if (END.test(char)) end();
        this.#at++;
      } else {
        const word = this.#word();
        // The file descriptor of a redirection is not an argument.
        if (!/^\d$/.test(word) || !/[<>]/.test(this.#text[this.#at] ?? '')) words.push(word);
      }
    }
    end();
    this.#at++;
    return this;
  }

  #lineEnd(): number {
    const end = this.#text.indexOf('\n', this.#at);
    return end < 0 ? this.#text.length : end;
  }

  /** Skips a redirection with its file or here-document. */
  #redirection(): void {
    const [all, , mark] = /^(<<'?(\w+)'?|[<>]+&?\d?\s*)/.exec(this.#text.slice(this.#at)) ?? [''];
    this.#at += all.length;
    if (mark === undefined) {
      if (!/\d\s*$/.test(all) && !END.test(this.#text[this.#at] ?? '\n')) this.#word();
      return;
    }
    const from = this.#lineEnd();
    const end = this.#text.indexOf(`\n${mark}\n`, from);
    if (end < 0) throw new Error(`a document has no end: ${mark}`);
    this.#at = end + mark.length + 1;
  }

  #word(): string {
    let word = '';
    for (let quote = ''; this.#at < this.#text.length; ) {
      const char = this.#text[this.#at] ?? '';
      if (quote === '' && (/[\s<>]/.test(char) || END.test(char))) break;
      this.#at++;
      if (char === quote) quote = '';
      else if (quote === '' && (char === '"' || char === "'")) quote = char;
      else if (char === '\\' && quote !== "'") word += this.#text[this.#at++] ?? '';
      else if (char === '$' && quote !== "'" && this.#text[this.#at] === '(') {
        this.#at++;
        this.read(true);
        word += '$()';
      } else word += char;
    }
    return word;
  }

  #add(words: readonly string[]): void {
    let from = 0;
    while (BEFORE.has(words[from] ?? '') || /^\w+=/.test(words[from] ?? '')) from++;
    const command = words.slice(from);
    if (command.length > 0 && !NO_COMMAND.has(command[0] ?? '')) this.commands.push(command);
  }
}

/** Splits a script into commands and words, including nested commands. Covers only the shell syntax of the docs. */
export function commandsIn(script: string): string[][] {
  // Joins continuation lines.
  return new Reader(script.replaceAll('\\\n', ' ')).read().commands;
}
