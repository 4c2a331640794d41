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
} from '../lib/index.ts';

/** A token that is in the cache is not decrypted: wrong keys show only when that is lost. */
const withoutCache = {
  workloads: [heldTokens({ heldFor: seconds(5) })],
  schedule: [at(seconds(5), kill({ downFor: seconds(5) }), service('memcached', all()))],
  expect: [noRefusedTokens],
  timing: { observeEveryMs: 500, recoverWithinMs: seconds(10) },
};

/** Ground truth: it must be red. */
export const keystoneKeysDiffer = chaos('keystone-keys-differ', {
  ...withoutCache,
  title: 'Each Keystone has Fernet keys of its own, and the cache is lost',
  topology: controlPlane({ keys: 'per-node' }),
});

const rotateKeysEvery = seconds(2);

/** Ground truth: of three keys, the one that signed a token is gone after two rotations. It must be red. */
export const keystoneKeysTooFew = chaos('keystone-keys-too-few', {
  ...withoutCache,
  title: 'Three Fernet keys are rotated every 2 s under tokens of 5 s, and the cache is lost',
  topology: controlPlane({ rotateKeysEvery }),
});

export const keystoneKeysEnough = chaos('keystone-keys-enough', {
  ...withoutCache,
  title: 'Twelve Fernet keys are rotated every 2 s under tokens of 5 s, and the cache is lost',
  topology: controlPlane({
    rotateKeysEvery,
    overlays: { keystone: [fixtureFolder('variants/keystone-enough-keys')] },
  }),
});
