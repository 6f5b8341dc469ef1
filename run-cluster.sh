#!/bin/sh
# Runs Synod's replicas on this machine: `help` says how.
#
# This script finds Java and builds Synod if need be. The commands are in synod.tools.launcher, and
# `java -jar target/synod.jar` knows the same ones. What people install has this file as bin/synod,
# with synod.jar beside bin; there it builds nothing.
set -eu

die() {
  printf '%s: %s\n' "${0##*/}" "$1" >&2
  exit 2
}

# Prints the file that a chain of symbolic links leads to.
target_of() (
  file=$1
  while [ -h "$file" ]; do
    link=$(readlink "$file")
    case $link in /*) file=$link ;; *) file=$(dirname "$file")/$link ;; esac
  done
  printf '%s/%s' "$(CDPATH='' cd "$(dirname "$file")" && pwd -P)" "${file##*/}"
)

find_java() {
  java=$(command -v "${JAVA_HOME:+$JAVA_HOME/bin/}java") ||
    die "no Java found: install a JDK 25 or newer (Debian: apt install openjdk-25-jdk-headless), or set JAVA_HOME"
  release=$(target_of "$java")
  release=${release%/bin/*}/release
  if [ -r "$release" ]; then
    version=$(sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$release")
  else
    version=$("$java" -version 2>&1 | sed -n 's/.* version "\([0-9]*\).*/\1/p')
  fi
  [ -n "$version" ] || die "cannot tell the version of $java: install a JDK 25 or newer, or set JAVA_HOME"
  [ "$version" -ge 25 ] || die "$java is Java $version; Synod needs 25 or newer: set JAVA_HOME"
}

is_there() {
  [ -d "${jar%/*}/lib" ] && [ -s "$jar" ]
}

is_new() {
  is_there && { [ ! -d "$here/src" ] ||
    [ -z "$(find "$here"/src/*/src/main "$here"/src/*/pom.xml "$here/pom.xml" -newer "$jar")" ]; }
}

# Not while replicas run: a JVM whose jar is replaced fails at the next class that it loads.
build() {
  if is_there && (launch runs); then
    say "the sources are newer than target/synod.jar, which runs: '${0##*/} restart' builds and takes the new one"
    return
  fi
  if ! mkdir -p "$here/target" 2>/dev/null || [ ! -w "$here/target" ]; then
    is_there || die "$here is not built, and $(id -un) may not write there: its owner runs 'mvn package'"
    say "the sources are newer than target/synod.jar, and $(id -un) may not build there: goes on with the old one"
    return
  fi
  exec 8>>"$here/target/build.lock"
  ! command -v flock >/dev/null || flock 8
  if ! is_new; then
    command -v mvn >/dev/null || die "Maven is needed to build Synod: install version 3.10 or newer"
    "$java" --list-modules | grep -q '^jdk.compiler@' || die "$java has no compiler: install a JDK, not a JRE"
    say "building target/synod.jar (a first time takes minutes: Maven fetches what it needs) ..."
    (cd "$here" && mvn -B -Pquick -Dlean -pl src/dist -am package && echo 'exit code 0') |
      show_progress >&2 || die "the build failed: what Maven says stands above"
    # Maven leaves the jar alone if only its contents' dates changed.
    touch "$jar"
    # The launcher builds a fitting simulator when a command needs it.
    rm -f "$here/target/lib/sim/synod-sim.jar"
  fi
  exec 8>&-
}

# Prints a line for each module, and Maven's errors. Fails unless the output ends with the exit code
# 0, which a pipe would lose.
show_progress() {
  shown=true
  while IFS= read -r line; do
    case $line in
      *'exit code 0') return 0 ;;
      *'[INFO] Building '*/*']') printf '  %s\n' "${line#*Building }" && shown= ;;
      *'[INFO]'* | *'[WARNING]'*) shown= ;;
      *'[ERROR]'* | *'[FATAL]'*) shown=true ;;
    esac
    [ -z "$shown" ] || printf '%s\n' "$line"
  done
  return 1
}

say() { printf '%s\n' "$1" >&2; }

# The JVM crashes on a class-data archive that is cut short or changed, and runs the old classes of one
# that was made from another jar. ArchiveIndex records both checksums.
is_usable() {
  [ -s "$1" ] || return 1
  # The image has no cksum. Its layers are read-only, and were verified by their digests.
  [ "${1%/*}" != "$here/lib/archives" ] || command -v cksum >/dev/null || return 0
  for file in "$jar" "$1"; do
    grep -qsxF "cksum ${file##*/} $(cksum 2>/dev/null <"$file")" "${1%/*}/fits" || return 1
  done
}

# Becomes the JVM that does a command. Its heap begins small, and grows for the large values of a
# backup, an import or an export. Most commands end before early compiling would pay off.
launch() {
  set -- -XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=10 -Xms96m -XX:-UsePerfData -Xlog:disable \
    --enable-native-access=ALL-UNNAMED "-Dsynod.script=$script" "-Dsynod.called=$called" \
    -cp "$jar:${jar%/*}/lib/*" synod.tools.launcher.Main "$@"
  # Two collectors would stop the JVM.
  case "${JDK_JAVA_OPTIONS:-} ${JAVA_TOOL_OPTIONS:-}" in *GC*) ;; *) set -- -XX:+UseSerialGC "$@" ;; esac
  archive=$here/target
  [ -w "$archive" ] || archive=${SYNOD_RUN:-$here/run}/archives
  [ ! -d "$here/lib/archives" ] || archive=$here/lib/archives
  archive=$archive/console.jsa
  case "${JDK_JAVA_OPTIONS:-} ${JAVA_TOOL_OPTIONS:-}" in
    *-Xshare* | *SharedArchiveFile*) ;; # it would refuse both
    *) ! is_usable "$archive" || set -- "-XX:AOTCache=$archive" "$@" ;;
  esac
  [ ! -t 0 ] || set -- -Dsynod.input=terminal "$@"
  if [ -t 1 ]; then
    size=$({ stty size </dev/tty; } 2>/dev/null) || size=
    set -- "-Dsynod.width=${size#* }" "$@"
  fi
  exec "$java" "$@"
}

# In Debian's package, run leads to the data of the system's units, which belong to the user synod. What
# root starts there is this user's as well. Nothing else of root may use what this user can change.
become_owner() {
  if [ -z "${SYNOD_RUN:-}" ] && [ -h "$here/run" ] && [ "$(id -u)" = 0 ]; then
    owner=$(stat -L -c %U "$here/run")
    case ${1:-} in
      '' | start | join | bootstrap | preflight | stop | restart | kill | pause | resume | logs | clean | replica | restore | recover | demo | bench)
        [ "$owner" = root ] || exec runuser -u "$owner" -- "$0" "$@"
        ;;
      *) [ "$owner" = root ] || SYNOD_RUN=/root/.local/state/synod && export SYNOD_RUN ;;
    esac
  fi
}

# As long as the units have no data, `synod start` is a trial, and keeps its own apart: a unit would
# take it for that of its cluster.
find_trial() {
  if [ -z "${SYNOD_RUN:-}" ] && [ -h "$here/run" ] && [ -w "$here/run" ] &&
    { [ ! -d "$here/run/data" ] || [ -d "$here/run/trial/pids" ]; }; then
    case ${1:-} in
      bootstrap | preflight | replica | restore | recover | migrate) ;;
      *) export SYNOD_RUN="$here/run/trial" ;;
    esac
  fi
}

# Where nobody but the owner may write, each user has data and logs of its own.
find_run() {
  if [ -z "${SYNOD_RUN:-}" ] && [ ! -w "$here/run" ] && { [ -e "$here/run" ] || [ ! -w "$here" ]; }; then
    export SYNOD_RUN="${XDG_STATE_HOME:-${HOME:-}/.local/state}/synod"
  fi
}

# A checkout gives help without Java or a build: the paragraph of a command, or else the overview.
show_help() {
  [ -z "$1" ] || ! paragraph "$1" || exit 0
  exec sed '/^----/,$d' "$help"
}

paragraph() {
  case $1 in *[!a-z]*) return 1 ;; esac
  sed -n "1,/^----/d; /^$1\( .*\)*\$/,/^\$/p" "$help" | grep .
}

# The launcher parses the line, but it is missing or out of date. Nothing is built or stopped for a
# request for help or an unknown command.
build_for() {
  if [ -r "$help" ]; then
    case ${1:--} in
      -* | archives) ;;
      *) paragraph "$1" >/dev/null || die "there is no such command: '${0##*/} help' names them all" ;;
    esac
    for word; do [ "$word" != --help ] || show_help "$1"; done
    [ "${word:-}" != -h ] || show_help "$1"
  fi
  case "$#:$*" in
    1:restart | '2:restart --no-wait')
      ! is_there || (launch stop)
      build
      shift
      launch start "$@"
      ;;
  esac
  build
}

main() {
  script=$(target_of "$0")
  called=$0
  [ "$(command -v "${0##*/}")" != "$0" ] || called=${0##*/}
  here=${script%/*}
  jar=$here/target/synod.jar
  if [ "${here##*/}" = bin ] && [ -f "${here%/*}/synod.jar" ]; then
    here=${here%/*}
    jar=$here/synod.jar
    become_owner "$@"
    find_trial "$@"
    find_run
  fi
  help=$here/src/console/src/main/resources/synod/tools/console/shell/help.txt
  if [ -r "$help" ] && [ $# -le 2 ]; then
    case ${1:-} in help | -h | --help) show_help "${2:-}" ;; esac
    [ "${2:-}" != --help ] || show_help "$1"
  fi
  # Under C, Java takes no letter but those of ASCII from a command line.
  case ${LC_ALL:-${LC_CTYPE:-${LANG:-C}}} in C | POSIX) export LC_ALL=C.UTF-8 ;; esac
  find_java
  case "${1:-} ${2:-}" in
    'restart --rolling') is_there || build_for "$@" ;;
    ' ' | 'start '* | 'restart '* | 'join '* | 'preflight '* | 'certificates '* | 'simulate '* | 'compare '* | 'check '* | 'migrate '*)
      is_new || build_for "$@"
      ;;
    *) is_there || build_for "$@" ;;
  esac
  if [ "${1:-}" = replica ]; then
    command=$(launch "$@")
    # Options in the environment can make the JVM print lines of its own before the command.
    case $command in *\'env\'\ *) eval "exec env ${command#*\'env\' }" ;; esac
    printf '%s\n' "$command" # the help
    exit
  fi
  launch "$@"
}

# On one line with its end: a shell reads a script as it goes, and this file may change meanwhile.
main "$@"; exit
