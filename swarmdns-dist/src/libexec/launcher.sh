#!/bin/sh
# Shared functions of the launchers in bin: finding Java and creating AOT caches. Before sourcing this file,
# set $program to the program's name and $home to the installation directory.
#
# JAVA_HOME      a JDK or JRE 25 or newer; otherwise java on PATH, then /usr/lib/jvm. Ignored if
#                the installation includes a Java runtime in its "runtime" directory
# SWARMDNS_HOME  the installation directory; by default, derived from the launcher's path

readonly JAVA_MIN=25
program=${program:?must be set to the name of the program}
home=${home:?must be set to the installation directory}

# Prints the major version of a java binary, or nothing if the version cannot be determined. Prefers the
# "release" file, because running the binary takes a fifth of a second.
java_version() {
  binary=$(readlink -f "$1")
  release=${binary%/bin/*}/release
  if [ -r "$release" ]; then
    # Parse a line such as JAVA_VERSION="25.0.1" with shell builtins, because starting an external program
    # would take as long as the rest of this function.
    while IFS='="' read -r key _ value _; do
      if [ "$key" = JAVA_VERSION ]; then
        printf '%s\n' "${value%%.*}"
      fi
    done < "$release"
  else
    "$1" -version 2>&1 | sed -n 's/^[a-z]* version "\([0-9]*\).*/\1/p' | head -n 1
  fi
}

new_enough() {
  [ -x "$1" ] || return 1
  version=$(java_version "$1")
  [ -n "$version" ] && [ "$version" -ge "$JAVA_MIN" ]
}

# Prints the path of the java binary to use. A bundled runtime takes precedence.
find_java() {
  if [ -x "$home/runtime/bin/java" ]; then
    printf '%s\n' "$home/runtime/bin/java"
    return
  fi
  for java in "${JAVA_HOME:+$JAVA_HOME/bin/java}" "$(command -v java || true)" /usr/lib/jvm/*/bin/java; do
    if new_enough "$java"; then
      printf '%s\n' "$java"
      return
    fi
  done
  cat >&2 << MISSING
$program: Java $JAVA_MIN or newer is required, but was not found in JAVA_HOME, on PATH or in /usr/lib/jvm.
  Debian 13, Ubuntu 25.10 and newer:  apt install openjdk-25-jre-headless
  Other systems: download it from https://adoptium.net/temurin/releases/?version=25 and set JAVA_HOME
MISSING
  exit 1
}

# find_memory_limit PROC_FILE MOUNT: sets $cgroup to the directory of the control group (version 1 or 2) with the
# lowest memory limit that applies to this process, and $limit_bytes to that limit. Without a limit, $cgroup is
# empty. Among equal limits, the outermost group is chosen, because its usage includes the others. A container
# may see its own group at the mount point, so missing directories are skipped.
# shellcheck disable=SC2034 # used by the scripts that source this file
find_memory_limit() {
  cgroup=
  limit_bytes=$((1 << 60))
  [ -r "$1" ] || return 0
  while IFS=: read -r _ controllers group; do
    case ,$controllers, in
      ,,) directory=$2${group%/} ;;
      *,memory,*) directory=$2/memory${group%/} ;;
      *) continue ;;
    esac
    while true; do
      bytes=max
      if [ -r "$directory/memory.max" ]; then
        read -r bytes < "$directory/memory.max"
      elif [ -r "$directory/memory.stat" ]; then
        while read -r key value; do
          [ "$key" != hierarchical_memory_limit ] || bytes=$value
        done < "$directory/memory.stat"
      fi
      if [ "$bytes" != max ] && [ "$bytes" -le "$limit_bytes" ]; then
        cgroup=$directory
        limit_bytes=$bytes
      fi
      [ ${#directory} -gt ${#2} ] || break
      directory=${directory%/*}
    done
  done < "$1"
}

# Java encodes file names in the locale's character set. Without a locale, as under systemd, that is ASCII,
# and paths with other characters cannot be opened.
case "${LC_ALL:-${LC_CTYPE:-${LANG:-C}}}" in
  C | POSIX) export LC_ALL=C.UTF-8 ;;
esac

# The native libraries of Netty and zstd. Without this directory, they would be extracted from their jars into
# the temporary directory at each start, and hardened systems mount that directory with noexec.
# shellcheck disable=SC2034 # used by the scripts that source this file
native=$home/lib/native/$(uname -m)

# The Git commit of this build, for --version.
commit=unknown
# shellcheck disable=SC2034 # used by the scripts that source this file
[ ! -s "$home/libexec/commit" ] || read -r commit < "$home/libexec/commit"

# The JVM options for creating an AOT cache without machine code. The JVM would run cached machine code without
# checking the CPU, and would crash on a CPU that is older than the one that created the cache.
# shellcheck disable=SC2034 # used by the scripts that source this file
readonly PORTABLE_CACHE="-XX:+IgnoreUnrecognizedVMOptions -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching
  -XX:-AOTStubCaching"

# record FILE COMMAND...: creates the AOT cache FILE. The command receives a temporary path as its last
# argument, and its JVM writes the cache there on exit. FILE is then replaced atomically, so programs that
# start in the meantime see a complete cache.
record() {
  recording_file=$1
  shift
  mkdir -p "$(dirname "$recording_file")"
  new=$(mktemp -d "$(dirname "$recording_file")/new.XXXXXX")
  trap 'rm -rf "$new"' EXIT
  echo "creating the AOT cache for $program; this can take a minute ..."
  if ! "$@" "$new/recording" > "$new/log" 2>&1 || [ ! -s "$new/recording" ]; then
    cat "$new/log" >&2
    echo "$program: could not create the AOT cache; the program still works without it, but starts more slowly" >&2
    exit 1
  fi
  chmod 0644 "$new/recording"
  mv "$new/recording" "$recording_file"
  echo "done: $recording_file"
  rm -rf "$new"
}
