import {
  all,
  at,
  chaos,
  controlPlane,
  fixtureFolder,
  heldTokens,
  kill,
  noRefusedTokens,
  seconds,
  service,
} from '../../lib/index.ts';

/** A cached token is not decrypted, so wrong keys have an effect only after the cache is lost. */
const withoutCache = {
  workloads: [heldTokens({ heldFor: seconds(5) })],
  schedule: [at(seconds(5), kill({ downFor: seconds(5) }), service('memcached', all()))],
  expect: [noRefusedTokens],
  timing: { observeEveryMs: 500, recoverWithinMs: seconds(10) },
};

/** Expected to fail: a node cannot decrypt the tokens of the others. */
export const keystoneKeysDiffer = chaos('keystone-keys-differ', {
  ...withoutCache,
  title: 'Each Keystone has its own Fernet keys, and the cache is lost',
  topology: controlPlane({ keys: 'per-node' }),
});

const rotateKeysEvery = seconds(2);

/** Expected to fail: with three keys, the key of a token is gone after two rotations. */
export const keystoneKeysTooFew = chaos('keystone-keys-too-few', {
  ...withoutCache,
  title:
    'Three Fernet keys are rotated every 2 s while tokens are held for 5 s, and the cache is lost',
  topology: controlPlane({ rotateKeysEvery }),
});

export const keystoneKeysEnough = chaos('keystone-keys-enough', {
  ...withoutCache,
  title:
    'Twelve Fernet keys are rotated every 2 s while tokens are held for 5 s, and the cache is lost',
  topology: controlPlane({
    rotateKeysEvery,
    overlays: { keystone: [fixtureFolder('variants/keystone-enough-keys')] },
  }),
});
