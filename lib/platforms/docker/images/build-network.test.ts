import { expect, test } from 'vitest';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import { buildVariables, debianMirror, proxyVariables, withoutLogin } from './build-network.ts';

const withConfig = (config: object) => ({
  DOCKER_CONFIG: temporaryFolder({ 'config.json': JSON.stringify(config) }),
});

test('the proxy of this engine in config.json wins over the default one, and over the shell', () => {
  const proxies = {
    default: { httpProxy: 'http://a' },
    'tcp://far:2376': { httpProxy: 'http://b' },
  };
  const env = { ...withConfig({ proxies }), http_proxy: 'http://c', NO_PROXY: 'localhost' };
  expect(proxyVariables(env)).toEqual({
    http_proxy: 'http://a',
    HTTP_PROXY: 'http://a',
    no_proxy: 'localhost',
    NO_PROXY: 'localhost',
  });
  expect(proxyVariables({ ...env, DOCKER_HOST: 'tcp://far:2376' })['HTTP_PROXY']).toBe('http://b');
});

test.each(['http://127.0.0.1:3128', 'localhost:8080', 'http://me:pw@[::1]:3128/'])(
  'a build cannot reach the proxy %s',
  (proxy) => {
    expect(proxyVariables({ ...withConfig({}), HTTPS_PROXY: proxy })).toEqual({});
  },
);

test('a mirror is a URL', () => {
  expect(debianMirror({ BLACKSTART_DEBIAN_MIRROR: ' https://m.example.com/debian/ ' })).toBe(
    'https://m.example.com/debian',
  );
  expect(() => debianMirror({ BLACKSTART_DEBIAN_MIRROR: 'http://m/$(id)#' })).toThrow(
    'expected an http:// or https:// URL',
  );
});

test('the login of a mirror travels apart from its URL, in an argument that no image keeps', () => {
  const url = 'https://me:made%40up@m.example.com:8443/debian';
  expect(withoutLogin(url)).toBe('https://m.example.com:8443/debian');
  expect(buildVariables({ ...withConfig({}), BLACKSTART_DEBIAN_MIRROR: url })).toEqual({
    FTP_PROXY: 'machine https://m.example.com:8443 login me password made@up',
  });
});
