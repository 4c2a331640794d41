import { isLess, whyBeyondRuns } from '../../core/beyond-runs.ts';
import { amountOf, NGINX_SIZES } from './units.ts';

export const beyondNginxRuns: typeof inBytes = (name, values, section) =>
  inBytes(
    name,
    values.map((value) => String(amountOf(value, NGINX_SIZES, ''))),
    section,
  );

/** A run's server answers by `return`, in a phase before limits and upstreams (nginx.org/en/docs/dev/development_guide.html). */
const inBytes = whyBeyondRuns([
  {
    names: /^limit_(req|conn)(_zone|_dry_run)?$/,
    why: 'no run has a site’s traffic: beyond the limit requests are refused',
  },
  {
    names: /^(proxy|uwsgi|fastcgi|scgi|grpc)_((connect|read|send)_timeout|next_upstream\w*)$/,
    why: 'nothing is behind the nginx of a run: these say when it is given up',
  },
  {
    names: /^client_max_body_size$/,
    isRisky: (after, before) => after > 0 && (before === 0 || isLess(after, before)),
    why: 'no request of a run has a body: larger ones are refused',
  },
]);
