interface Compression {
  readonly name: string;
  /** Its magic bytes. */
  readonly begins: readonly number[];
  /** The command that decompresses such a file. */
  readonly unpack: string;
}

const compressions: readonly Compression[] = [
  { name: 'gzip', begins: [0x1f, 0x8b], unpack: 'gunzip -c FILE > unpacked' },
  { name: 'bzip2', begins: [0x42, 0x5a, 0x68], unpack: 'bunzip2 -c FILE > unpacked' },
  { name: 'xz', begins: [0xfd, 0x37, 0x7a, 0x58, 0x5a, 0], unpack: 'xz -dc FILE > unpacked' },
  { name: 'zstd', begins: [0x28, 0xb5, 0x2f, 0xfd], unpack: 'zstd -dc FILE > unpacked' },
  { name: 'zip', begins: [0x50, 0x4b, 3, 4], unpack: 'unzip FILE' },
];

/** Detects the compression format of a file by its first bytes. */
export const compressionOf = (bytes: Uint8Array): Compression | undefined =>
  compressions.find(({ begins }) => begins.every((byte, index) => bytes[index] === byte));
