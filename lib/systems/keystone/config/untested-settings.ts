import { isLess, whyUntestable } from '../../../configuration/text/untestable-settings.ts';

/**
 * Settings whose effect no run tests. Sources: Keystone's option help (keystone/conf) and
 * rotate_keys (keystone/common/fernet_utils.py).
 */
export const untestedKeystoneSettings = whyUntestable([
  {
    names: /^max_active_keys$/,
    isRisky: isLess,
    why: 'a run does not rotate keys: a token becomes invalid after as many rotations as there are keys, so with 1 key after the next rotation',
  },
  {
    names: /^allow_expired_window$/,
    isRisky: isLess,
    why: 'no operation in a run outlives its token: services accept an expired token for this long',
  },
  // Rules for new passwords do not lock any user out.
  {
    names: /^(?!password_regex|unique_last_password_count|minimum_password_age)/,
    sections: /^security_compliance$/,
    why: 'no user in a run has a wrong or expired password',
  },
  {
    names: /./,
    sections: /^(ldap|federation|saml|mapped|openid|oauth1|oauth2)$/,
    why: 'all users in a run are local Keystone users',
  },
  {
    names: /^domain_(specific_drivers_enabled|config_dir|configurations_from_database)$/,
    why: 'all users in a run are in one domain',
  },
]);
