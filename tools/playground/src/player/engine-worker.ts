import type { Engine } from '../model.js';
import type { Call, Reply } from './protocol.js';

type Result<Method extends keyof Engine> = Awaited<ReturnType<Engine[Method]>>;

/** `REFUSED`: invalid input. `FAILED`: the worker is unusable. `CLOSED`: the page ended the worker. */
export class EngineCallError extends Error {
  override readonly name = 'EngineCallError';
  readonly code: 'REFUSED' | 'FAILED' | 'CLOSED';

  constructor(code: EngineCallError['code'], message: string) {
    super(message);
    this.code = code;
  }
}

/** An engine in its own Web Worker. */
export class EngineWorker {
  // Vite recognizes exactly this expression, and bundles the worker.
  readonly #worker = new Worker(new URL('./worker.js', import.meta.url), { type: 'module' });
  readonly #pending = new Map<number, { resolve(result: unknown): void; reject(error: Error): void }>();
  #nextId = 0;
  #ended: EngineCallError | undefined;

  constructor() {
    this.#worker.addEventListener('message', ({ data }: MessageEvent<Reply>) => {
      const caller = this.#pending.get(data.id);
      this.#pending.delete(data.id);
      if ('error' in data) caller?.reject(new EngineCallError(data.isRefusal ? 'REFUSED' : 'FAILED', data.error));
      else caller?.resolve(data.result);
    });
    this.#worker.addEventListener('error', (event: Event) => {
      const reason = event instanceof ErrorEvent ? event.message : 'its script did not load. Check your connection.';
      this.#end(new EngineCallError('FAILED', reason));
    });
  }

  /** Calls a method of the engine. Rejects with an {@link EngineCallError}. */
  call<Method extends keyof Engine>(method: Method, ...args: Parameters<Engine[Method]>): Promise<Result<Method>> {
    if (this.#ended !== undefined) return Promise.reject(this.#ended);
    return new Promise((resolve, reject) => {
      const call: Call = { id: this.#nextId++, method, args };
      this.#pending.set(call.id, { resolve, reject });
      this.#worker.postMessage(call);
    });
  }

  close(): void {
    this.#end(new EngineCallError('CLOSED', 'The simulator was closed.'));
  }

  #end(error: EngineCallError): void {
    this.#ended = error;
    this.#worker.terminate();
    for (const caller of this.#pending.values()) caller.reject(error);
    this.#pending.clear();
  }
}
