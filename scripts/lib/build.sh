# Functions for incremental builds without static analysis. The output goes to target/quick in each module.
# Other scripts source this file from the project root. scripts/dev check and scripts/test --all run the analysis.
# shellcheck shell=bash

# shellcheck source=scripts/lib/toolchain.sh
. scripts/lib/toolchain.sh

readonly QUICK=target/quick
readonly BUILD_LOG=$QUICK/build.log
# Lists the source files as of the last call of track_changes. Its modification time is the start of that
# call.
readonly BUILD_STAMP=$QUICK/stamp
# The unpacked distribution, without AOT caches.
readonly DISTRIBUTION=swarmdns-dist/$QUICK/install

# javac runs inside Maven, and Error Prone is reloaded for each module. The optimizing JIT compiler therefore
# costs more time than it saves, and bytecode verification of the plugins would take much of the build time.
readonly MAVEN_JVM_OPTIONS="-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=256m -XX:+UseSerialGC -Xms512m
  -XX:+UseTransparentHugePages -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -Xlog:disable
  --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED"

maven() { MAVEN_OPTS="$MAVEN_JVM_OPTIONS ${MAVEN_OPTS:-}" mvn -B "$@"; }

# Compiles only the sources that are newer than their classes; track_changes deletes other outdated classes.
# By default, Maven recompiles a module whenever its dependencies change between jars and directories, so that
# the concurrent jobs of scripts/test would delete each other's classes.
quick_maven() { maven -Dquick -Dmaven.compiler.useIncrementalCompilation=false "$@"; }

# Prints the Maven modules in dependency order.
modules() { sed -n 's|.*<module>\(.*\)</module>.*|\1|p' pom.xml; }

# Prints the non-private declarations and constants that were compiled from the given source files.
declarations() {
  local source class classes=()
  for source in "$@"; do
    class=${source/src\/main\/java/$QUICK/classes}
    class=${class/src\/test\/java/$QUICK/test-classes}
    for class in "${class%.java}"{.class,\$*.class}; do
      [ ! -e "$class" ] || classes+=("$class")
    done
  done
  [ "${#classes[@]}" -eq 0 ] || "$JAVA_HOME/bin/javap" -constants "${classes[@]}"
}

# Recompiles only the given source files. Fails if other classes may have to be recompiled too.
recompile_alone() {
  local before options=()
  before=$(declarations "$@")
  [[ $* == */src/test/* ]] || options+=(-Dmaven.test.skip=true)
  [ -n "$before" ] && quick_maven -q "${options[@]}" \
    -pl "$(printf '%s\n' "${@%%/*}" | sort -u | paste -sd,)" -am test-compile > $BUILD_LOG 2>&1 &&
    [ "$before" = "$(declarations "$@")" ]
}

# Prepares an incremental build. Compiles the edited files separately if only method bodies changed. After
# any other edit, deletes all classes that may depend on it.
track_changes() {
  local all=() edited=() deleted=() structural='' module stale='' stale_tests=''
  mkdir -p $QUICK
  mapfile -t all < <(modules)
  find "${all[@]/%//src}" -name '*.java' | sort > $BUILD_STAMP.new
  if [ -e $BUILD_STAMP ]; then
    mapfile -t edited < <(find "${all[@]/%//src}" -name '*.java' -newer $BUILD_STAMP)
    structural=$(find pom.xml "${all[@]/%//pom.xml}" proto/src -type f -newer $BUILD_STAMP)
    mapfile -t deleted < <(comm -23 $BUILD_STAMP $BUILD_STAMP.new)
    if [ -n "$structural${deleted[*]}" ] || { [ "${#edited[@]}" -gt 0 ] && ! recompile_alone "${edited[@]}"; }; then
      for module in "${all[@]}"; do
        [[ -z $structural && " ${edited[*]} ${deleted[*]}" != *" $module/src/main/"* ]] || stale=1
        [[ " ${edited[*]} ${deleted[*]}" != *" $module/src/test/"* ]] || stale_tests=1
        [ -z "$stale" ] || rm -rf "$module/$QUICK/classes"
        [ -z "$stale$stale_tests" ] || rm -rf "$module/$QUICK/test-classes"
      done
    fi
  else # any existing classes come from unknown sources
    rm -rf ./*/$QUICK/{classes,test-classes}
  fi
  mv $BUILD_STAMP.new $BUILD_STAMP
}

# build MAVEN-ARGUMENT...: runs a quick build and prints progress for each module and for downloads.
build() {
  require_build_tools
  track_changes
  if ! quick_maven -T 2 "$@" 2>&1 | tee $BUILD_LOG | show_progress >&2; then
    grep -E '^\[ERROR\]' $BUILD_LOG | head -n 20 >&2
    echo "the build failed; the full log is in $BUILD_LOG" >&2
    return 1
  fi
}

show_progress() {
  local line downloads=0
  while IFS= read -r line; do
    case $line in
      '[INFO] Building '*']') printf '  %s\n' "$(sed -E 's/.*Building (.*) [0-9.]+ +(\[.*\])/\2 \1/' <<< "$line")" ;;
      '[INFO] Downloaded from '*) ((++downloads % 100)) || echo "  downloaded $downloads files" ;;
    esac
  done
}

# Succeeds if the file is missing, or older than any source file of the programs.
is_outdated() {
  local all
  mapfile -t all < <(modules)
  [ ! -e "$1" ] || [ -n "$(find pom.xml config docs "${all[@]/%//pom.xml}" "${all[@]/%//src}" \
    -path '*/src/test' -prune -o -newer "$1" -print -quit)" ]
}

# build_distribution [MAVEN-ARGUMENT...]: builds DISTRIBUTION.
build_distribution() {
  rm -rf $DISTRIBUTION # Maven would leave the jars of former dependencies there
  build -pl swarmdns-dist -am package "$@" || { rm -rf $DISTRIBUTION && return 1; }
  # For reproducible builds, Maven sets a fixed modification time, which is_outdated would always consider too old.
  touch -r $BUILD_STAMP $DISTRIBUTION
}

# install_distribution DIRECTORY PROGRAM: copies the distribution to DIRECTORY, links the current JDK as its
# runtime, and runs "PROGRAM prepare". Does nothing if the directory is up to date.
install_distribution() {
  local directory=$1 program=$2 version
  version=$(cat "$JAVA_HOME/release" && cd $DISTRIBUTION && find . -type f -print0 | sort -z | xargs -0 cksum)
  if [ "$version" != "$(cat "$directory/version" 2> /dev/null)" ] || [ ! -e "$directory/runtime" ]; then
    rm -rf "$directory" # running nodes keep their open files
    mkdir -p "$directory"
    cp -a $DISTRIBUTION/. "$directory"
    ln -s "$JAVA_HOME" "$directory/runtime"
    echo "creating an AOT cache, which makes $program start faster" >&2
    "$directory/bin/$program" prepare > "$directory/prepare.log" 2>&1 ||
      echo "could not create the AOT cache, so $program will start more slowly; see $directory/prepare.log" >&2
    printf '%s\n' "$version" > "$directory/version"
  fi
}

# run_tests MODULE CLASS[#METHOD] [MAVEN-ARGUMENT...]: runs tests of one module, including tests tagged
# "long". CLASS may contain wildcards.
run_tests() {
  local module=$1 class=${2%%#*} method=${2#"${2%%#*}"} tests output=$QUICK/test.log
  shift 2
  tests=$(find "$module/src/test/java" -name "$class.java" -printf '%P\n' 2> /dev/null |
    sed "s/\.java\$/$method/" | paste -sd,) || true
  if [ -z "$tests" ]; then
    echo "$module has no test class $class" >&2
    return 2
  fi
  require_build_tools
  track_changes
  quick_maven -pl "$module" -am test -Dtest="$tests" -Dsurefire.failIfNoSpecifiedTests=false "$@" 2>&1 |
    tee $output | sed -un '/T E S T S\|ERROR/,${/Reactor Summary/,/BUILD /!p}' || return 1
  if ! grep -q 'Tests run: [1-9]' $output; then
    echo "no test matches $class$method" >&2
    return 2
  fi
}
