import { BUSYBOX } from './guest.ts';

/** A container may end meanwhile, so errors are ignored. */
const SCRIPT = `
seen=$(readlink /proc/1/ns/net | tr -cd 0-9)
stat -Lc '%i %n' /proc/[0-9]*/ns/net /run/netns/* 2> /dev/null | while read -r id path; do
  case " $seen " in *" $id "*) continue ;; esac
  seen="$seen $id"
  nsenter "-n$path" "$@"
done`;

/** The command for a guest that runs another in each network namespace except the guest's own. */
export const inEachContainer = (command: readonly string[]): readonly string[] => [
  BUSYBOX,
  'sh',
  '-c',
  SCRIPT,
  'sh',
  ...command,
];
