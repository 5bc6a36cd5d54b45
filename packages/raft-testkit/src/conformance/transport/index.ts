import { callCases } from './cases/calls.js';
import { connectionCases } from './cases/connections.js';
import { copyCases } from './cases/copies.js';
import { duplexCases } from './cases/duplex.js';
import { lifecycleCases } from './cases/lifecycle.js';
import { linkCases } from './cases/links.js';
import { messageCases } from './cases/messages.js';
import { serviceCases } from './cases/services.js';
import { streamCases } from './cases/streams.js';
import type { ConformanceGroup } from '../case.js';
import type { TransportFactory } from './suite.js';

export type { LinkShape } from '../../link/shape.js';
export type { TransportFactory, TransportLink, TransportSettings } from './suite.js';

/**
 * The cases that every `Transport` with its `ClientTransport` passes. Runner-neutral: register each under whatever
 * runner is at hand.
 *
 * ```ts
 * for (const { title, cases } of transportConformance(factory)) {
 *   describe(title, () => {
 *     for (const { title, timeout, run } of cases) it(title, run).timeout(timeout);
 *   });
 * }
 * ```
 */
export function transportConformance(factory: TransportFactory): readonly ConformanceGroup[] {
  return [
    lifecycleCases(factory),
    connectionCases(factory),
    messageCases(factory),
    callCases(factory),
    streamCases(factory),
    serviceCases(factory),
    ...(factory.refusesCopies === true ? [copyCases(factory)] : []),
    ...(factory.duplex === true ? [duplexCases(factory)] : []),
    ...(factory.link === undefined ? [] : [linkCases(factory)]),
  ];
}
