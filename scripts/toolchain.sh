# Finds the JDK and Maven that the build needs. Sourced by the scripts beside it.
# shellcheck shell=bash

readonly JDK_MIN=25
readonly JDK_PACKAGE=openjdk-$JDK_MIN-jdk-headless
readonly JDK_ARCHIVE=https://api.adoptium.net/v3/binary/latest/$JDK_MIN/ga/linux/x64/jdk/hotspot/normal/eclipse

# The major version of the JDK in a directory; empty if there is none.
jdk_version() {
  [ -x "$1/bin/javac" ] && sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$1/release" 2> /dev/null
}

# Prints the home of a JDK of at least the given version, or fails.
jdk_home() {
  local home version
  for home in "${JAVA_HOME:-}" "${JDK_HOME:-}" /usr/lib/jvm/* "$HOME"/.jdks/* "$HOME"/.sdkman/candidates/java/*; do
    version=$(jdk_version "$home" || true)
    if [ -n "$version" ] && [ "$version" -ge "$1" ]; then
      printf '%s\n' "$home"
      return
    fi
  done
  return 1
}

# Whether apt has a package, as far as can be told without fetching its lists anew. A new machine may have none yet.
apt_may_have() {
  command -v apt-get > /dev/null &&
    { apt-cache show "$1" > /dev/null 2>&1 || [ -z "$(find /var/lib/apt/lists -name '*_Packages*' -print -quit)" ]; }
}

# Installs Debian packages, if this is root on such a machine. What cannot be had is left out.
install_packages() {
  local package said
  if [ $# -eq 0 ] || [ "$(id -u)" -ne 0 ] || ! command -v apt-get > /dev/null; then
    return 0
  fi
  echo "installing $*" >&2
  apt-get update -q > /dev/null 2>&1 || true # what is known already may do
  # One by one: that one is missing must not cost the others.
  for package in "$@"; do
    said=$(DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends "$package" 2>&1) ||
      printf '%s cannot be installed:\n%s\n' "$package" "$(grep '^E:' <<< "$said")" >&2
  done
}

# Formats (fmt) or lints (lint) the scripts of the web page.
page_scripts() {
  if command -v npm > /dev/null; then
    (cd swarmdns-server && npm ci --silent --no-audit --no-fund && npm run --silent "$1")
  else
    echo "SKIPPED: the page's scripts are not looked at: apt-get install npm" >&2
  fi
}

advise_jdk() {
  cat >&2 << ADVICE
A JDK $JDK_MIN or newer is needed, and there is none in JAVA_HOME or /usr/lib/jvm. To get one, as root:
  Debian 13, Ubuntu 25.10 and newer:
    apt update && apt install $JDK_PACKAGE maven
  Debian 12 and others, which have no package of it (on arm64, write aarch64 for x64):
    apt install curl maven
    mkdir -p /usr/lib/jvm
    curl -fL $JDK_ARCHIVE | tar -xz -C /usr/lib/jvm
ADVICE
}

advise_maven() {
  cat >&2 << ADVICE
Maven 3.8 or newer is needed. To get it:
  apt install maven
  elsewhere:  https://maven.apache.org/download.cgi
ADVICE
}

# Installs the JDK and Maven where that can be done; ends with advice unless they are here then. Maven
# itself may run on an older Java: the build finds the JDK by its toolchain plugin.
require_build_tools() {
  if ! jdk_home "$JDK_MIN" > /dev/null && apt_may_have "$JDK_PACKAGE"; then
    install_packages "$JDK_PACKAGE"
  fi
  jdk_home "$JDK_MIN" > /dev/null || { advise_jdk && exit 1; }
  command -v mvn > /dev/null || install_packages maven
  command -v mvn > /dev/null || { advise_maven && exit 1; }
}
