import { expect, test } from 'vitest';
import { inputsOfDockerfile } from './dockerfile.ts';

const TEXT = `ARG TAG=1
ARG BASE="shop/base:\${TAG}"
# FROM comment
from --platform=linux/amd64 \\
  $BASE as tools
FROM tools
FROM scratch
COPY --from=tools /a /a
COPY --from=shop/files /b /b
COPY --chown=1 conf/ *.sh /etc/
ADD ["with space", "/c"]
RUN --mount=type=cache,target=/d --mount=type=bind,source=src,target=/e make
`;

const inputs = inputsOfDockerfile(TEXT, new Map([['TAG', '2']]));

test('the inputs of a Dockerfile are its images after its arguments, and what it copies', () => {
  expect(inputs.images).toEqual(['shop/base:2', 'shop/files']);
  expect(inputs.sources).toEqual(['conf/', '*.sh', 'with space', 'src']);
});

test('only the named images are replaced', () => {
  expect(inputs.withImages((image) => (image.startsWith('shop/') ? 'own' : undefined))).toBe(
    TEXT.replace('$BASE as', 'own as').replace('shop/files', 'own'),
  );
});
