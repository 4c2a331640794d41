import { isIPv4, isIPv6 } from 'node:net';

/**
 * Whether a `bind` value is a syntactically valid address. listenToPort (src/server.c) treats
 * anything with a colon as IPv6, and exits if getaddrinfo fails. A leading - allows an address that
 * the machine does not have.
 */
export function isBindAddress(word: string): boolean {
  const address = word.replace(/^-/, '');
  if (/^(\*|::\*)$/.test(address)) return true;
  if (address.includes(':')) return isIPv6(address);
  return isIPv4(address) || HOST.test(address);
}

/** A host name. It must not resemble an IPv4 address: 10.0.0.300 is invalid. */
const HOST = /^(?!\d+(\.\d+){3}$)[\w-]+(\.[\w-]+)*\.?$/;
