import { isLess, whyBeyondRuns } from '../../core/beyond-runs.ts';

/** Help of keystone's own options (keystone/conf), and rotate_keys (keystone/common/fernet_utils.py). */
export const beyondKeystoneRuns = whyBeyondRuns([
  {
    ...{ names: /^max_active_keys$/, isRisky: isLess },
    why: 'no keys of a run rotate: what was given out is invalid after as many rotations as there are keys, with 1 after the next',
  },
  {
    ...{ names: /^allow_expired_window$/, isRisky: isLess },
    why: 'no work of a run outlives its token: for so long services take it after its end',
  },
  // Rules for new passwords keep nobody out.
  {
    names: /^(?!password_regex|unique_last_password_count|minimum_password_age)/,
    sections: /^security_compliance$/,
    why: 'no user of a run has a wrong or an old password',
  },
  {
    ...{ names: /./, sections: /^(ldap|federation|saml|mapped|openid|oauth1|oauth2)$/ },
    why: 'all users of a run are Keystone’s own',
  },
  {
    names: /^domain_(specific_drivers_enabled|config_dir|configurations_from_database)$/,
    why: 'all users of a run are in one domain',
  },
]);
