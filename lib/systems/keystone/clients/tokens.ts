import type { Host } from '../../../core/cluster/machine.ts';
import type { Json } from '../../../core/history/format/values.ts';
import type { DataModel, Operation } from '../../../core/model/system.ts';
import { logIn } from './login.ts';
import { type BackendResponse, openClient, type RequestMapping } from './session.ts';

/** The value of an operation that logs in instead of validating a token. */
export const LOG_IN = '/v3/auth/tokens';

/** Two kinds of request: token validation (the read path), and a login by password. */
const words: RequestMapping = {
  needsToken: (operation) => !isLogin(operation),
  request: (operation, token) =>
    isLogin(operation)
      ? logIn('project')
      : {
          path: '/v3/auth/tokens',
          headers: { 'x-auth-token': token, 'x-subject-token': token },
        },
  good: (operation) => (isLogin(operation) ? 201 : 200),
  value: (_, answered) => backendAndStatus(answered),
};

const isLogin = ({ value }: Operation): boolean => value === LOG_IN;

const backendAndStatus = (answered: BackendResponse | undefined): Json => ({
  backend: answered?.backend ?? null,
  status: answered?.status ?? null,
});

/** Token requests. They store nothing, so there is no final read. */
export const keystoneTokens = ({
  endpoints,
}: {
  readonly endpoints: (machines: readonly Host[]) => readonly string[];
}): DataModel => ({
  refuses: ({ url }) =>
    url === undefined ? undefined : 'expected no url: url is only for attached projects',
  prepare: async () => undefined,
  open: (machines, options) => openClient(machines, options, { endpoints, words }),
});
