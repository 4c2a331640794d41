/**
 * The tcpdump command for a machine's network container. It exits when its input closes, so at the
 * latest with the harness. It needs `-Z`, because Debian's build switches to the user `tcpdump`,
 * which the image lacks.
 */
export const tcpdump = (args: readonly string[]): readonly string[] => [
  'sh',
  '-c',
  '"$0" "$@" & cat > /dev/null; kill -INT $!; wait',
  'tcpdump',
  '-Z',
  'nobody',
  '--immediate-mode',
  ...args,
];
