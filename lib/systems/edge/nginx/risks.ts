import type { Risks } from '../../../core/product/file-kind.ts';

/** In a run, nginx has no application behind it, so a missing header goes unnoticed. */
export const nginxRisks: Risks = (settings) => ({
  'the application is not sent X-Forwarded-Proto': !settings.some(
    ({ name, value }) => name === 'proxy_set_header' && /^X-Forwarded-Proto /i.test(value),
  ),
});
