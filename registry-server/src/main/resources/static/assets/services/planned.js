// Tells planned work from a fault.

import { takenOutBy } from '../shared/author.js';

/**
 * Returns whether an endpoint from endpointsOf() gets no requests on purpose: it is draining, or an
 * operator has taken it out of service.
 */
export function isPlanned(endpoint) {
  return endpoint.state === 'DRAINING' || Boolean(takenOutBy(endpoint));
}
