# Finds or installs the JDK, Maven, Node.js, and packages of Debian and conda-forge. Sourced by the other scripts.
# shellcheck shell=bash

readonly JDK_MIN=25
readonly JDK_PACKAGE=openjdk-$JDK_MIN-jdk-headless
readonly MAVEN_MIN=3.10
readonly MAVEN_VERSION=3.10.3 # the version to download
readonly NODE_MIN=26
readonly APT_LOCK_SECONDS_MAX=600

# The directory for tools that are not installed as system packages.
readonly TOOL_CACHE=${SWARM_TOOL_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/swarmdns}
# The SWARM_* variables select a download mirror, or a different directory of installed JDKs.
readonly ADOPTIUM_API=${SWARM_ADOPTIUM_API:-https://api.adoptium.net}
readonly APACHE_MIRROR=${SWARM_APACHE_ARCHIVE:-}
readonly SYSTEM_JDKS=${SWARM_SYSTEM_JDKS:-/usr/lib/jvm}

has_command() { command -v "$1" > /dev/null; }

# Prints the home directory of an installed JDK that is new enough. Fails if there is none.
jdk_home() {
  local home version javac
  javac=$(readlink -f "$(command -v javac)" 2> /dev/null || true)
  for home in "${JAVA_HOME:-}" "${JDK_HOME:-}" "${javac%/bin/javac}" "$SYSTEM_JDKS"/* "$HOME"/.jdks/* \
    "$HOME"/.sdkman/candidates/java/* "$TOOL_CACHE/conda-openjdk/lib/jvm" "$TOOL_CACHE/temurin"; do
    if [ -x "$home/bin/javac" ] && [ -r "$home/release" ]; then
      version=$(sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$home/release")
      if [ "${version:-0}" -ge $JDK_MIN ]; then
        printf '%s\n' "$home"
        return
      fi
    fi
  done
  return 1
}

# Runs apt-get, and prints its output only if it fails. Waits while another package manager is running, as
# unattended upgrades do on a new machine. The option DPkg::Lock::Timeout does not cover apt's own locks.
apt_get() {
  local output deadline=$((SECONDS + APT_LOCK_SECONDS_MAX)) announced=''
  until output=$(LC_ALL=C DEBIAN_FRONTEND=noninteractive apt-get "$@" 2>&1); do
    if [[ $output != *'Could not get lock'* ]] || [ $SECONDS -ge $deadline ]; then
      printf 'apt-get %s failed:\n%s\n' "$1" "$(tail -n 10 <<< "$output")" >&2
      return 1
    fi
    [ -n "$announced" ] || echo "waiting up to $APT_LOCK_SECONDS_MAX s for another package manager to finish" >&2
    announced=1
    sleep 1
  done
}

# Succeeds if this user can install Debian packages. The first call updates the package lists.
can_use_apt() {
  [ "$(id -u)" -eq 0 ] && has_command apt-get || return 1
  if [ -z "${apt_updated:-}" ]; then
    apt_updated=1
    apt_get update -q || echo "using the existing package lists" >&2
  fi
}

# Installs the given Debian packages if this user is allowed to, skipping unknown packages. Never fails, so
# callers must check the result.
install_packages() {
  local package available=()
  [ $# -gt 0 ] && can_use_apt || return 0
  for package in "$@"; do
    if apt-cache show "$package" 2> /dev/null | grep '^Version:' > /dev/null; then
      available+=("$package")
    else
      echo "this distribution has no package $package" >&2
    fi
  done
  [ "${#available[@]}" -gt 0 ] || return 0
  echo "installing system packages with apt-get: ${available[*]}" >&2
  apt_get install -q -y --no-install-recommends "${available[@]}" || true
}

# require_command COMMAND: installs the Debian package of the same name if necessary, or fails.
require_command() {
  has_command "$1" || install_packages "$1"
  has_command "$1" || { echo "$1 is required; install it with: apt-get install $1" >&2 && return 1; }
}

has_downloader() { has_command curl || has_command wget; }

require_downloader() {
  has_downloader || install_packages curl ca-certificates
  if ! has_downloader; then
    echo "curl or wget is required to download the build tools; install one with: apt-get install curl" >&2
    return 1
  fi
}

# download URL FILE
download() {
  if has_command curl; then
    curl -fL --progress-bar -o "$2" "$1"
  else
    wget --no-verbose -O "$2" "$1"
  fi
}

# Prints the URL to which the given URL redirects.
redirect_target() {
  local response target
  if has_command curl; then
    curl -fsS -o /dev/null -w '%{redirect_url}' "$1"
    return
  fi
  # wget reports an error for a redirect that it does not follow.
  response=$(wget --no-verbose --server-response --max-redirect=0 -O /dev/null "$1" 2>&1) || true
  target=$(sed -n 's/^ *[Ll]ocation: *\([^[:space:]]*\).*/\1/p' <<< "$response" | tail -n 1)
  case $target in
    '') printf '%s did not redirect to a download:\n%s\n' "$1" "$response" >&2 && return 1 ;;
    /*) echo "$(grep -Eo '^[a-z]+://[^/]+' <<< "$1")$target" ;;
    *) echo "$target" ;;
  esac
}

# install_archive URL CHECKSUM-URL CHECKSUM-PROGRAM DIRECTORY
# Downloads and verifies a .tar.gz file, and installs its top-level directory as DIRECTORY. Removes all
# temporary files, even after a failure.
install_archive() (
  local url=$1 checksum_url=$2 program=$3 directory=$4 work expected actual
  mkdir -p "$TOOL_CACHE" && work=$(mktemp -d "$TOOL_CACHE/download.XXXXXX") || return 1
  trap 'rm -rf "$work"' EXIT
  if ! download "$checksum_url" "$work/checksum" || ! download "$url" "$work/archive"; then
    echo "could not download $url and its checksum" >&2
    return 1
  fi
  read -r expected _ < "$work/checksum"
  actual=$("$program" < "$work/archive")
  if [ "${actual%% *}" != "$expected" ]; then
    echo "checksum mismatch for $url: expected '$expected', got '${actual%% *}'; the file was discarded" >&2
    return 1
  fi
  mkdir "$work/unpacked" && tar -xzf "$work/archive" -C "$work/unpacked" --strip-components=1 --no-same-owner &&
    rm -rf "$directory" && mv "$work/unpacked" "$directory"
)

install_conda_jdk() {
  local conda prefix=$TOOL_CACHE/conda-openjdk output
  conda=$(command -v micromamba || command -v conda) || return 0
  echo "installing OpenJDK $JDK_MIN from conda-forge in $prefix" >&2
  rm -rf "$prefix"
  if ! output=$("$conda" create -q -y -p "$prefix" --override-channels -c conda-forge "openjdk=$JDK_MIN" 2>&1); then
    printf '%s failed:\n%s\n' "${conda##*/}" "$(tail -n 10 <<< "$output")" >&2
    rm -rf "$prefix"
  fi
}

# The Adoptium API redirects to the latest release. The checksum is at the same URL plus ".sha256.txt".
install_temurin() {
  local machine url
  machine=$(uname -m)
  echo "installing Eclipse Temurin $JDK_MIN in $TOOL_CACHE/temurin" >&2
  require_downloader &&
    url=$(redirect_target \
      "$ADOPTIUM_API/v3/binary/latest/$JDK_MIN/ga/linux/${machine/x86_64/x64}/jdk/hotspot/normal/eclipse") &&
    install_archive "$url" "$url.sha256.txt" sha256sum "$TOOL_CACHE/temurin"
}

# Sets JAVA_HOME, after installing a JDK if necessary.
require_jdk() {
  jdk_home > /dev/null || install_packages $JDK_PACKAGE
  jdk_home > /dev/null || install_conda_jdk
  jdk_home > /dev/null || install_temurin || true
  if ! JAVA_HOME=$(jdk_home); then
    echo "no JDK $JDK_MIN or newer was found, and none could be installed. Install one, for example from" >&2
    echo "https://adoptium.net/temurin/releases/?version=$JDK_MIN, and set JAVA_HOME to its directory." >&2
    exit 1
  fi
  export JAVA_HOME
}

# is_at_least VERSION MINIMUM
is_at_least() { printf '%s\n' "$2" "$1" | sort --version-sort --check=quiet; }

has_maven() { is_at_least "$(mvn --version 2> /dev/null | sed -n 's/.*Apache Maven \([0-9.]*\).*/\1/p')" $MAVEN_MIN; }

# The default is Maven Central, which the build must be able to reach anyway.
maven_download_directory() {
  if [ -n "$APACHE_MIRROR" ]; then
    echo "$APACHE_MIRROR/maven/maven-3/$MAVEN_VERSION/binaries"
  else
    echo "https://repo.maven.apache.org/maven2/org/apache/maven/apache-maven/$MAVEN_VERSION"
  fi
}

# Puts mvn on PATH, after downloading Maven if necessary. The Debian packages are too old.
require_maven() {
  local url
  ! has_maven || return 0
  export PATH=$TOOL_CACHE/maven/bin:$PATH
  ! has_maven || return 0
  echo "installing Apache Maven $MAVEN_VERSION in $TOOL_CACHE/maven" >&2
  url=$(maven_download_directory)/apache-maven-$MAVEN_VERSION-bin.tar.gz
  if ! require_downloader || ! install_archive "$url" "$url.sha512" sha512sum "$TOOL_CACHE/maven"; then
    echo "Maven could not be installed. Put Maven $MAVEN_MIN or newer on PATH: https://maven.apache.org/download.cgi" >&2
    exit 1
  fi
  hash -r # the shell may have remembered the location of an older Maven
}

# Checks the tools once in each script, because asking Maven for its version starts a JVM.
require_build_tools() {
  [ -z "${has_build_tools:-}" ] || return 0
  require_jdk
  require_maven
  has_build_tools=1
}

# require_conda_packages NAME PACKAGE...: installs conda-forge packages in $TOOL_CACHE/NAME if necessary, and
# puts their programs on PATH.
require_conda_packages() {
  local prefix=$TOOL_CACHE/$1 conda output
  shift
  mkdir -p "$TOOL_CACHE"
  (
    flock 9
    [ "$(cat "$prefix/packages" 2> /dev/null)" != "$*" ] || exit 0
    if ! conda=$(command -v micromamba || command -v conda); then
      echo "micromamba or conda is required to install $*; see https://mamba.readthedocs.io" >&2
      exit 1
    fi
    echo "installing $* from conda-forge in $prefix" >&2
    rm -rf "$prefix"
    if ! output=$("$conda" create -q -y -p "$prefix" --override-channels -c conda-forge "$@" 2>&1); then
      printf '%s failed:\n%s\n' "${conda##*/}" "$(tail -n 10 <<< "$output")" >&2
      exit 1
    fi
    echo "$*" > "$prefix/packages"
  ) 9> "$prefix.lock" || return 1
  export PATH=$prefix/bin:$PATH
}

# Puts node and npm on PATH, after installing them if necessary. The Debian packages are too old.
require_node() {
  if ! has_command npm || ! is_at_least "$(node --version)" v$NODE_MIN; then
    require_conda_packages nodejs nodejs=$NODE_MIN
  fi
}

# Installs Node.js, and the npm packages that check the web page.
require_page_tools() {
  require_node && (
    cd swarmdns-admin || exit
    npm ls --silent > /dev/null || npm ci --loglevel error --no-audit --no-fund > /dev/null
  )
}
