/**
 * A command for the holder of a machine. It ends with its input, so with the harness at the latest. The image has no
 * account `tcpdump`, without which Debian's build does not start unless it is told another one.
 */
export const tcpdump = (words: readonly string[]): readonly string[] => [
  ...['sh', '-c', '"$0" "$@" & cat > /dev/null; kill -INT $!; wait'],
  ...['tcpdump', '-Z', 'nobody', '--immediate-mode', ...words],
];
