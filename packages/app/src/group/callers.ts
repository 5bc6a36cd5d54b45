import type { DeclaredApp } from '../declaration.js';
import type { Version } from '../define-app.js';
import { idsOf } from '../declared-migrations.js';
import { droppedBySchema, fieldOf, missingPaths } from '../dropped-fields.js';
import type { Request } from '../machine/messages.js';
import { missingFrom } from '../manifest.js';

/** Rule 30: a call waits while this build lacks a part of its caller's. Each method returns the reason, if any. */
export class Callers {
  readonly #code: Version;
  readonly #onNewer: (missing: string) => void;
  readonly #ids: string;

  /** @param onNewer is called if a caller needs a command, a query or a field that this build lacks. */
  constructor(code: Version, onNewer: (missing: string) => void) {
    this.#code = code;
    this.#onNewer = onNewer;
    this.#ids = idsOf(code.migrations ?? []);
  }

  /** The command or query. An older caller's unknown function is an error instead. */
  lacks(request: Request, kind: 'command' | 'query'): string | undefined {
    const { app } = this.#code;
    const { name } = request;
    if (Object.hasOwn(kind === 'command' ? app.commands : app.queries, name) || this.#isOlder(request))
      return undefined;
    this.#onNewer(name.slice(0, 128));
    return `the caller's build has the ${kind} ${name.slice(0, 128)}, which this node lacks: give both the same build`;
  }

  /**
   * A field of a command's input. It also holds for a log of calls whose caller replicates changes.
   * @param output what the schema of `app` has made of `input`.
   */
  commandLacks(app: DeclaredApp, request: Request, text: string, input: unknown, output: unknown): string | undefined {
    if (this.#isOlder(request) || missingPaths(input, output).length === 0) return undefined;
    return this.#lacksFields(app, request, text);
  }

  /** A field of a query's input. Without a newer caller's filter, a query would give a wrong result. */
  queryLacks(request: Request, text: string): string | undefined {
    return request.drops && this.#lacksFields(this.#code.app, request, text);
  }

  /** The fields that this build's schema drops, and that the caller's keeps. */
  #lacksFields(app: DeclaredApp, request: Request, text: string): string | undefined {
    const { name, drops = [] } = request;
    const dropped = droppedBySchema(app.input, name, text);
    if (dropped.length === 0 || this.#isOlder(request)) return undefined;
    const needed = missingFrom(drops, dropped);
    if (needed.length === 0) return undefined;
    const fields = [...new Set(needed.map(fieldOf))].join(', ').slice(0, 200);
    // The caller of a command runs its own schema only after this error.
    if (request.drops !== undefined) this.#onNewer(`${name} ${fields}`);
    return `this node's schema of ${name} would drop ${fields}, which the caller's keeps: give both the same build`;
  }

  /** Whether the caller is known to have an older build. */
  #isOlder({ migrations }: Request): boolean {
    return migrations === undefined || migrations.length < this.#ids.length;
  }
}
