import { InvalidArgumentError } from '@lolraft/raft-core/client/internal';
import { errorStack } from './errors.js';

/** The headers of W3C Trace Context. */
export interface TraceContext {
  readonly traceparent?: string | undefined;
  readonly tracestate?: string | undefined;
}

/** A run of a command or of a timer's command, or an attempt of an effect. */
export interface SpanInfo {
  readonly kind: 'command' | 'timer' | 'effect';
  readonly name: string;
  readonly parent: TraceContext;
}

/** Ends a span, with the error if its work has failed. */
export type EndSpan = (error?: Error) => void;

/** Connects an app with a tracing library, such as OpenTelemetry. If it throws, the work continues without a span. */
export interface Tracer {
  /** The context of the active span. It has no `traceparent` if there is none. */
  current(): TraceContext;
  /** Starts a span, and calls `run` synchronously with that span active. lol calls `end` when the work has ended. */
  span(info: SpanInfo, run: (end: EndSpan) => void): void;
}

/** The part of the argument of `defineApp` for traces. */
export interface TracingOptions {
  /** Continues the trace of a caller through its command to the timers and effects. Default: no traces. */
  readonly tracer?: Tracer | undefined;
}

/** A `traceparent`, and after a space its `tracestate`, if any. Requests, entries and tasks have this form. */
export type Trace = string;

const PARENT_LENGTH = 55;
const TRACE = /^[\da-f]{2}-[\da-f]{32}-[\da-f]{16}-[\da-f]{2}( [ -~]{1,512})?$/;

/** As W3C Trace Context requires, an invalid one is ignored. */
export function validTrace(value: unknown): Trace | undefined {
  return typeof value === 'string' && TRACE.test(value) ? value : undefined;
}

export function traceOf({ traceparent, tracestate = '' }: TraceContext): Trace | undefined {
  return traceparent === undefined
    ? undefined
    : (validTrace(`${traceparent} ${tracestate}`) ?? validTrace(traceparent));
}

function contextOf(trace: Trace): TraceContext {
  if (trace.length === PARENT_LENGTH) return { traceparent: trace };
  return { traceparent: trace.slice(0, PARENT_LENGTH), tracestate: trace.slice(PARENT_LENGTH + 1) };
}

/** Calls the app's tracer so that no fault of it can fail, skip or repeat work. */
export class Tracing {
  readonly #tracer: Tracer;
  #hasWarned = false;

  /** @throws {InvalidArgumentError} */
  constructor(tracer: Tracer) {
    const input = tracer as Partial<Tracer> | null;
    if (typeof input?.current !== 'function' || typeof input.span !== 'function')
      throw new InvalidArgumentError('tracer must have the methods current and span: see docs/reference/tracing.md');
    this.#tracer = tracer;
  }

  current(): Trace | undefined {
    return this.#call(() => traceOf(this.#tracer.current()));
  }

  /** Calls `work` exactly once, and returns or throws what that does. */
  span<T>(kind: SpanInfo['kind'], name: string, parent: Trace, work: (end: EndSpan) => T): T {
    let outcome: { readonly value: T } | { readonly error: unknown } | undefined;
    const runOnce = (end: EndSpan): NonNullable<typeof outcome> => {
      try {
        return (outcome ??= { value: work((error) => this.#call(() => end(error))) });
      } catch (error) {
        return (outcome = { error });
      }
    };
    this.#call(() => {
      this.#tracer.span({ kind, name, parent: contextOf(parent) }, (end) => void runOnce(end));
      if (outcome === undefined) throw new InvalidArgumentError('span must call run before it returns');
    });
    const result = runOnce(() => undefined);
    if ('error' in result) throw result.error;
    return result.value;
  }

  #call<T>(call: () => T): T | undefined {
    try {
      return call();
    } catch (error) {
      const message = `the tracer has failed, so traces are incomplete: ${errorStack(error)}`;
      // A client has no log.
      if (!this.#hasWarned) process.emitWarning(message, { code: 'TRACER_FAILED' });
      this.#hasWarned = true;
      return undefined;
    }
  }
}
