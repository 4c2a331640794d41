import { isLess, whyUntestable } from '../../../configuration/text/untestable-settings.ts';
import { amountOf, NGINX_SIZES } from '../units.ts';

export const untestedNginxSettings: typeof inBytes = (name, values, section) =>
  inBytes(
    name,
    values.map((value) => String(amountOf(value, NGINX_SIZES, ''))),
    section,
  );

/**
 * In a run, nginx responds with `return`, in a phase before limits and upstreams
 * (nginx.org/en/docs/dev/development_guide.html).
 */
const inBytes = whyUntestable([
  {
    names: /^limit_(req|conn)(_zone|_dry_run)?$/,
    why: 'runs do not have your production traffic, and requests above this limit are rejected',
  },
  {
    names: /^(proxy|uwsgi|fastcgi|scgi|grpc)_((connect|read|send)_timeout|next_upstream\w*)$/,
    why: 'nginx has no upstream in a run, and these settings control when it gives up on one',
  },
  {
    names: /^client_max_body_size$/,
    isRisky: (after, before) => after > 0 && (before === 0 || isLess(after, before)),
    why: 'requests in a run have no body, and this setting rejects larger bodies',
  },
]);
