import type { Endpoint } from '../../../protocols/endpoint.ts';

/** Parses `host` or `host:port` into an endpoint. */
export function endpointAt(address: string, port: number, name = address): Endpoint {
  const [host = '', own] = address.split(':');
  return { name, address: host, port: own === undefined ? port : Number(own) };
}
