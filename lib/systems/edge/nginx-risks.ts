import type { Risks } from '../../core/file-kind.ts';

/** No application is behind the nginx of a run, so no run misses a header. */
export const nginxRisks: Risks = (settings) => ({
  'the application is not sent X-Forwarded-Proto': !settings.some(
    ({ name, value }) => name === 'proxy_set_header' && /^X-Forwarded-Proto /i.test(value),
  ),
});
