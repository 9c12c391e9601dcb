#!/bin/sh
# Starts tepui, or the kubectl plugin if it is called as kubectl-tepui. Link to this file; do not copy it.
# TEPUI_JAVA_OPTIONS adds JVM flags, separated by spaces.
set -euf

fail() {
  echo "tepui: $1" >&2
  exit 69
}

# Older versions of macOS have no `readlink -f`.
script=$0
while [ -h "$script" ]; do
  link=$(readlink "$script")
  case $link in
    /*) script=$link ;;
    *) script=$(dirname "$script")/$link ;;
  esac
done
home=$(CDPATH='' cd -P "$(dirname "$script")/.." && pwd)
lib=$home/lib
[ -f "$lib/tepui.jar" ] || fail "$lib/tepui.jar is missing. Link to bin/tepui in the unpacked archive; do not copy it."

if [ -d "$home/runtime" ]; then
  java=$home/runtime/bin/java
else
  java=${JAVA_HOME:+$JAVA_HOME/bin/}java
  command -v "$java" >/dev/null || fail "$java was not found. Install Java 25 or newer, or set JAVA_HOME."
  # The release file saves starting a JVM, but only JAVA_HOME locates it.
  if [ -n "${JAVA_HOME:-}" ] && [ -r "$JAVA_HOME/release" ]; then
    release=$(sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$JAVA_HOME/release")
  else
    release=$("$java" -version 2>&1 | sed -n 's/.* version "\([0-9]*\).*/\1/p')
  fi
  [ "${release:-0}" -ge 25 ] || fail "$java is not Java 25 or newer. Install a newer one, or set JAVA_HOME."
fi

command=${1:-}
# The following lines prepend JVM flags, and the JVM uses the last value of a flag.
# shellcheck disable=SC2086
set -- ${TEPUI_JAVA_OPTIONS:-} -jar "$lib/tepui.jar" "$@"
# By default, the JVM logs its warnings to standard output, which scripts parse.
set -- -Xlog:disable '-Xlog:all=warning,cds*=off:stderr' "$@"

if [ "$command" != serve ]; then
  exec "$java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC "$@"
fi

if [ "$(uname)" = Linux ]; then
  set -a
  # shellcheck disable=SC1091
  . "$lib/serve.environment"
  set +a
fi
if [ -d "$home/runtime" ]; then
  # Otherwise RocksDB starts other processes to detect the C library.
  export ROCKSDB_MUSL_LIBC=false
  if [ -f "$lib/serve.aot" ]; then set -- "-XX:AOTCache=$lib/serve.aot" "$@"; fi
  # Cached adapters are machine code for the CPU of the build machine, and can crash on another one.
  set -- "-Djava.library.path=$lib/native" -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching "$@"
else
  cache=${XDG_CACHE_HOME:-${HOME:-}/.cache}/tepui
  if [ -n "${XDG_CACHE_HOME:-${HOME:-}}" ] && mkdir -p "$cache" 2>/dev/null && [ -w "$cache" ]; then
    set -- -XX:+AutoCreateSharedArchive "-XX:SharedArchiveFile=$cache/serve-$(cat "$lib/version")-java$release.jsa" "$@"
  fi
fi
exec "$java" "@$lib/serve.options" "$@"
