/** Host-specific server options: TLS, names, addresses and ports. */
const HOST_SPECIFIC =
  /^(ssl|no-ssl|check-ssl|verify|verifyhost|ca-file|crt|crl-file|sni|check-sni|alpn|check-alpn|ciphers|ciphersuites|force-\S+|no-sslv3|no-tls\S+|resolvers|source|addr|port)$/;

/**
 * Options for name resolution and the PROXY protocol. They are the user's choice, but cannot work
 * in a run.
 */
const NOT_IN_A_RUN = /^(resolve-\S+|init-addr|(no-)?(check-)?send-proxy\S*)$/;

export const isHostSpecific = (option: string): boolean => HOST_SPECIFIC.test(option);
export const isNotInRun = (option: string): boolean => NOT_IN_A_RUN.test(option);
