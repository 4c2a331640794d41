/**
 * Whether to use colours on a stream: on a terminal or with FORCE_COLOR, unless NO_COLOR is set.
 */
export function useColour(stream: NodeJS.WriteStream): 'yes' | 'no' {
  const { NO_COLOR: noColour, FORCE_COLOR: force } = process.env;
  if (noColour) return 'no';
  return force || stream.isTTY === true ? 'yes' : 'no';
}
