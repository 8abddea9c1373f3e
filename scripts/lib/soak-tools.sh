# shellcheck shell=bash
# Provides the builds that the long tests run. Requires scripts/lib/build.sh.

# shellcheck source=scripts/lib/test-tools.sh
. scripts/lib/test-tools.sh

readonly RELEASED=83b17525 # 0.2.0
readonly WORKTREE=target/released-$RELEASED
readonly THIS_BUILD=$PWD/target/soak/this
readonly OTHER_BUILD=$PWD/target/soak/other

release_archive() { find $WORKTREE/swarmdns-dist/target -name 'swarmdns-*.tar.gz' 2> /dev/null; }

# Builds the last release from the Git history, unless its archive exists.
build_release() {
  require_build_tools
  [ -z "$(release_archive)" ] || return 0
  if ! git cat-file -e "$RELEASED^{commit}" 2> /dev/null; then
    echo "this clone does not contain commit $RELEASED; run git fetch --unshallow, or pass an archive" >&2
    exit 1
  fi
  echo "building version 0.2.0 in $WORKTREE ..." >&2
  git worktree prune
  rm -rf $WORKTREE
  git worktree add --detach $WORKTREE $RELEASED > /dev/null
  (cd $WORKTREE && maven -q -pl swarmdns-dist -am package -Dmaven.test.skip=true)
}

unpack_other_build() {
  rm -rf "$OTHER_BUILD"
  mkdir -p "$OTHER_BUILD"
  tar -xzf "$1" -C "$OTHER_BUILD" --strip-components=1
}

install_this_build() {
  require_build_tools
  ! is_outdated "$DISTRIBUTION" || build_distribution -DskipTests
  install_distribution "$THIS_BUILD" swarmdnsd
}

# run_aging_test BUILD CLASS [MAVEN-ARGUMENT...]: runs an integration test whose nodes have simulated clocks.
run_aging_test() {
  require_packages "faketime faketime"
  run_tests swarmdns-server "$2" -P soak -Dtests.strict=true -Dswarmdns.install="$1" "${@:3}"
}
