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
COPY --chown=1 conf/ \\
  *.sh /etc/
ADD ["with space", "/c"]
RUN --mount=type=cache,from=shop/cache,target=/d --mount=type=bind,source=src,target=/e make
`;

const SAVED = Object.entries({
  LF: TEXT,
  CRLF: TEXT.replaceAll('\n', '\r\n'),
  'a byte-order mark': `\u{feff}${TEXT}`,
  'no final line break': TEXT.trimEnd(),
  'comments and empty lines in an instruction': TEXT.replaceAll('\\\n', '\\ \n  # FROM note\n\n'),
  'an escape directive': `# syntax=docker/dockerfile:1 \n# escape=\`\n${TEXT.replaceAll('\\', '`')}`,
  'all that Windows adds': `\u{feff}# escape=\`\n${TEXT.replaceAll('\\', '`')}`.replaceAll(
    '\n',
    '\r\n',
  ),
});

test.for(SAVED)(
  'the inputs are the images after the arguments, and what is copied: with %s',
  ([, text]) => {
    expect(inputsOfDockerfile(text, new Map([['TAG', '2']]))).toMatchObject({
      images: ['shop/base:2', 'shop/files', 'shop/cache'],
      sources: ['conf/', '*.sh', 'with space', 'src'],
      lastBase: 'scratch',
      hasTriggers: false,
    });
  },
);

test.for(SAVED)('only the named images are replaced: with %s', ([, text]) => {
  expect(
    inputsOfDockerfile(text).withImages((image) => (image === 'shop/files' ? undefined : 'own')),
  ).toBe(text.replace('$BASE as', 'own as').replace('shop/cache', 'own'));
});

test.for([
  'RUN python3 <<EOF\nfrom pathlib import Path\ncopy = x\nEOF',
  "RUN python3 << 'EOF'\nfrom pathlib import Path\nEOF",
  'RUN <<-"EOF" python3\n\tfrom pathlib import Path\n\tEOF',
  'COPY <<A <<B /app/\nfrom pathlib import Path\nA\nCOPY x y\nB',
  'COPY --chmod=755 \\\n <<EOF /app/run\necho a \\\n b\nEOF',
  'RUN echo "cat <<EOF " > /x',
  "RUN echo 'cat <<END \\\n END' > /x",
  'RUN echo $((1 << 2)) && convert --from=utf8',
])('this is no input, and hides none after it: %j', (instruction) => {
  const text = `FROM python\n${instruction}\nCOPY app /app\nRUN <<EOF\ntrue\nEOF\n`;
  for (const saved of [text, text.replaceAll('\n', '\r\n')])
    expect(inputsOfDockerfile(saved)).toMatchObject({ images: ['python'], sources: ['app'] });
});

test.for([
  ['\u{feff}FROM a', '\u{feff}FROM own'],
  [
    'FROM a AS a\nCOPY --from=0 b c\nCOPY --from=b c d',
    'FROM own AS a\nCOPY --from=0 b c\nCOPY --from=own c d',
  ],
  ['RUN --mount=target=/a,\\\nfrom=b make', 'RUN --mount=target=/a,from=own make'],
  ['FROM\nCOPY --from\nARG', 'FROM\nCOPY --from\nARG'],
] as const)('%j with other images is %j', ([text, expected]) => {
  expect(inputsOfDockerfile(text).withImages(() => 'own')).toBe(expected);
});

test('the arguments of all stages and the triggers are found', () => {
  expect(inputsOfDockerfile('ARG A\nFROM a\nARG B="1 2" C=3\nonbuild COPY . .')).toMatchObject({
    args: new Map([
      ['A', ''],
      ['B', '1 2'],
      ['C', '3'],
    ]),
    hasTriggers: true,
  });
});
