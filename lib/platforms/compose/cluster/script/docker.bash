#!/bin/bash
# Replaces docker and docker-compose while a user's script runs. It passes its arguments to
# Blackstart on descriptor 198, and reads the answer from 199. See run-script.ts.
[[ $0 = *compose ]] && set -- compose "$@"
words=$(printf '%s\0' "$@" | base64 -w0)
ask() { (flock 9 && echo "$1" >&198 && head -n1 <&199) 9>/tmp/.docker-lock; }

IFS=: read -r code output errors <<<"$(ask "$words")"
if [[ $code = input ]]; then
  input=$(base64 -w0 -- "$(base64 -d <<<"$output")") || exit 1
  IFS=: read -r code output errors <<<"$(ask "$words:$input")"
fi
base64 -d <<<"$output"
base64 -d <<<"$errors" >&2
exit "${code:-1}"
