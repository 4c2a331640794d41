import { loginsOf, PADDING } from '../discovery.ts';
import { credentialLines, portInFiles, variableOf } from '../hints.ts';
import { http } from '../http/protocol.ts';
import { httpRequest } from '../http/web-load.ts';
import type { WireProtocol } from '../protocol.ts';
import { USUAL_LOAD } from './objects.ts';
import { type S3Options, s3Options } from './options.ts';
import { s3System } from './system.ts';

const MINIO_PORT = 9000;

export const s3 = {
  name: 's3',
  options: s3Options,
  usualPorts: { plain: MINIO_PORT, tls: MINIO_PORT },
  storesData: true,
  systemName: 'store',
  workload: 'objects',
  load: USUAL_LOAD,
  system: s3System,
  remedyIn: (lines) =>
    lines.some((line) => /part of root (drive|disk)|use the drive .*: drive not found/.test(line))
      ? 'MinIO refuses drives on the root file system. If yours are other disks in production, set MINIO_ROOTDRIVE_THRESHOLD_SIZE=1 for the test (docs/reference/protocols/s3.md).'
      : undefined,
  servers: 'replicating',
  signature: {
    product: /minio(?!n)/,
    // Many other products use MinIO's port.
    ports: [],
    answers: (bytes) =>
      http.signature.answers(bytes) && /^x-amz-request-id:|<Error>\s*<Code>/im.test(bytes),
    logins: ({ users, passwords }) => [
      ...loginsOf([...users, undefined], passwords).filter(({ password }) => password),
      {},
    ],
  },
  hints: {
    commands: { client: /\bmc +(alias|config|mb|admin)\b/, server: /\bminio +server\b/ },
    guess: ({ nodes, through }) => {
      const { port, lines } = portInFiles(nodes, MINIO_PORT, { flag: /--address[= ]\S*:(\d+)/ });
      const login = credentialLines({
        user: variableOf(nodes, /^MINIO_(ROOT_USER|ACCESS_KEY)$/),
        password: variableOf(nodes, /^MINIO_(ROOT_PASSWORD|SECRET_KEY)$/),
      });
      return { lines: [...lines, ...through(port), ...login] };
    },
  },
  discovery: {
    hello: http.discovery.hello,
    // A node rejects this request without contacting its peers.
    largeMessage: ({ server }) =>
      httpRequest(`${server.host}:${server.port}`, '/', `X-Padding: ${PADDING}\r\n`),
  },
} satisfies WireProtocol<S3Options>;
