# shellcheck shell=bash
# Provides the builds that the long tests run. Requires scripts/lib/build.sh.

# shellcheck source=scripts/lib/test-tools.sh
. scripts/lib/test-tools.sh

# shellcheck disable=SC2034 # used by the scripts that source this file
readonly LAST_RELEASE=791feb86 # 0.4.0
# shellcheck disable=SC2034
readonly RELEASED_CLUSTERS=$PWD/swarmdns-server/src/test/resources/released/clusters
readonly THIS_BUILD=$PWD/target/soak/this
readonly OTHER_BUILD=$PWD/target/soak/other

release_archive() { echo "$PWD/target/released-$1.tar.gz"; }

# build_release COMMIT: builds the release_archive of a commit from the Git history, unless it exists. Uses the
# quick build, and calls Maven directly, because the layout of scripts/ differs between releases.
build_release() {
  local commit=$1 worktree=target/released-$1 archive
  archive=$(release_archive "$commit")
  require_build_tools
  [ ! -e "$archive" ] || return 0
  if ! git cat-file -e "$commit^{commit}" 2> /dev/null; then
    echo "this clone does not contain commit $commit; run git fetch --unshallow, or pass an archive" >&2
    exit 1
  fi
  echo "building commit $commit in $worktree ..." >&2
  rm -rf "$worktree"
  git worktree prune
  git worktree add --detach "$worktree" "$commit" > /dev/null
  # Releases below feature level 10 have no quick build: they always run the static analysis, and produce an archive.
  sed -i '/<arg>-Xplugin:ErrorProne/d' "$worktree/pom.xml"
  (cd "$worktree" && maven -q -Dquick -pl swarmdns-dist -am package -Dmaven.test.skip=true)
  if [ -d "$worktree/$DISTRIBUTION" ]; then
    tar -C "$worktree/${DISTRIBUTION%/*}" -czf "$archive.new" "${DISTRIBUTION##*/}"
  else
    cp "$worktree"/swarmdns-dist/target/swarmdns-*.tar.gz "$archive.new"
  fi
  mv "$archive.new" "$archive"
  git worktree remove --force "$worktree"
}

# unpack_build ARCHIVE DIRECTORY
unpack_build() {
  rm -rf "$2"
  mkdir -p "$2"
  tar -xzf "$1" -C "$2" --strip-components=1 --no-same-owner
}

unpack_other_build() { unpack_build "$1" "$OTHER_BUILD"; }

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
