#!/bin/sh
# Makes what people install, after `mvn package`: build.sh VERSION [DIRECTORY], by default target/dist.
#
# The same commit gives the same bytes: files are sorted, and have its date and no owner.
set -eu
umask 022
export LC_ALL=C

for tool in tar date; do
  $tool --version 2>/dev/null | grep -qE 'GNU|coreutils' ||
    { echo "${0##*/}: a release needs GNU $tool: put it first in PATH" >&2 && exit 1; }
done

here=$(cd "$(dirname "$0")/../.." && pwd)
cd "$here"
version=$1
dist=${2:-target/dist}
case $dist in /*) ;; *) dist=$here/$dist ;; esac
name=synod-$version
root=$dist/$name
jar=${JAVA_HOME:+$JAVA_HOME/bin/}jar
java=${JAVA_HOME:+$JAVA_HOME/bin/}java

commit=
SOURCE_DATE_EPOCH=1767225600 # 2026-01-01, as the jars, where the sources come without their history
if git rev-parse -q --verify HEAD >/dev/null 2>&1; then
  commit=$(git rev-parse --short=12 HEAD)
  SOURCE_DATE_EPOCH=$(git log -1 --format=%ct)
  [ -z "$(git status --porcelain -uno)" ] || commit="$commit and changes"
fi
export SOURCE_DATE_EPOCH

# Prints the libraries that the jar names: target/lib may also have those of earlier builds.
libraries() (
  mkdir "$dist/manifest" && cd "$dist/manifest"
  "$jar" --extract --file "$here/target/synod.jar" META-INF/MANIFEST.MF >&2 # a JVM warns on stdout
  tr -d '\r' <META-INF/MANIFEST.MF |
    awk '/^ / { line = line substr($0, 2); next } { print line; line = $0 } END { print line }' |
    sed -n 's/^Class-Path: //p' | tr ' ' '\n'
)

# Prints the launcher's commands for another reader: see commands.awk.
commands() {
  sed 's/run-cluster\.sh/synod/g' src/console/src/main/resources/synod/tools/console/shell/help.txt |
    awk -v as="$1" -f src/dist/commands.awk
}

# Fills in a template. What stands in a line of its own may have several lines.
fill() {
  awk -v commands="$2" -v version="$version" -v date="$(date -u -d "@$SOURCE_DATE_EPOCH" +%Y-%m-%d)" -v size="${3:-}" '
    function put(mark, text, at) {
      while ((at = index($0, mark)) > 0)
        $0 = substr($0, 1, at - 1) text substr($0, at + length(mark))
    }
    BEGIN { while ((getline line <commands) > 0) all = all (all == "" ? "" : "\n") line }
    { put("@COMMANDS@", all); put("@VERSION@", version); put("@DATE@", date); put("@SIZE@", size); print }
  ' "$1"
}

normalize() {
  find "$1" -type d -exec chmod 755 {} +
  find "$1" -type f -exec chmod 644 {} +
  chmod 755 "$2"
}

# Copies a jar without the permissions of its files, which Maven takes from the umask of the builder.
repack() (
  mkdir "$dist/jar" && cd "$dist/jar"
  "$jar" --extract --file "$here/$1"
  { echo META-INF/MANIFEST.MF && find . -type f ! -name MANIFEST.MF | cut -c3- | sort; } >../entries
  "$jar" --create --no-manifest --date=2026-01-01T00:00:00Z --file "$2/${1##*/}" @../entries
  cd .. && rm -r jar entries
)

pack() {
  tar -C "$dist" --sort=name --mtime="@$SOURCE_DATE_EPOCH" --owner=0 --group=0 --numeric-owner \
    --format=gnu -cf - "$1" | gzip -1n
}

archive() {
  mkdir -p "$root/bin" "$root/lib/sim" "$root/lib/native"
  cp run-cluster.sh "$root/bin/synod"
  repack target/synod.jar "$root"
  jars=$(libraries)
  [ -n "$jars" ] || { echo "${0##*/}: target/synod.jar names no libraries: build it with Maven" >&2 && exit 1; }
  for library in $jars; do cp "target/$library" "$root/lib"; done
  cp target/lib/native/*.so "$root/lib/native"
  "$java" src/dist/notices/Notices.java src/dist/notices/libraries.txt "$root/lib" "$root/THIRD-PARTY-NOTICES" >&2
  repack target/lib/sim/synod-sim.jar "$root/lib/sim"
  cp -R conf src/dist/monitoring "$root"
  src/dist/manual.sh "$root"
  cp src/dist/chart/synod-alarms.yml "$root/monitoring"
  printf 'VERSION=%s\nCOMMIT=%s\n' "$version" "$commit" >"$root/release"

  share=$root/share
  mkdir -p "$share/man/man1" "$share/bash-completion/completions" "$share/zsh/site-functions"
  commands man >"$dist/commands"
  fill src/dist/synod.1 "$dist/commands" >"$share/man/man1/synod.1"
  commands words | cut -f1 | paste -sd' ' >"$dist/commands"
  fill src/dist/completion.bash "$dist/commands" >"$share/bash-completion/completions/synod"
  commands words | sed "s/'/'\\\\''/g; s/^\([a-z]*\).\(.*\)/    '\1:\2'/" >"$dist/commands"
  fill src/dist/completion.zsh "$dist/commands" >"$share/zsh/site-functions/_synod"

  normalize "$root" "$root/bin/synod"
  pack "$name" >"$dist/$name.tar.gz"
}

# A packaged chart is an archive of its directory, so the build needs no Helm.
chart() {
  cp -R src/dist/chart "$dist/synod"
  sed -E "s/^(version|appVersion): .*/\1: $version/" src/dist/chart/Chart.yaml >"$dist/synod/Chart.yaml"
  normalize "$dist/synod" "$dist/synod"
  pack synod >"$dist/$name-chart.tgz"
  rm -r "$dist/synod"
}

# The same files, where Debian has them.
package() {
  tree=$dist/debian
  mkdir -p "$tree/DEBIAN" "$tree/etc" "$tree/usr/bin" "$tree/usr/lib/systemd/system" \
    "$tree/usr/share/doc/synod" "$tree/usr/share/zsh" "$tree/var/lib/synod" "$tree/var/log/synod"
  cp src/dist/debian/control src/dist/debian/p* "$tree/DEBIAN"
  cp src/dist/debian/synod@.service "$tree/usr/lib/systemd/system"
  cp src/dist/debian/copyright "$tree/usr/share/doc/synod"
  install -D src/dist/debian/lintian-overrides "$tree/usr/share/lintian/overrides/synod"

  printf 'synod (%s) stable; urgency=medium\n\n  * Built from commit %s.\n\n -- %s  %s\n' "$version" \
    "${commit:-unknown}" "$(sed -n 's/^Maintainer: //p' src/dist/debian/control)" "$(date -uRd "@$SOURCE_DATE_EPOCH")" |
    gzip -9n >"$tree/usr/share/doc/synod/changelog.gz"

  home=$tree/usr/share/synod
  mv "$root" "$home"
  mv "$home/conf" "$tree/etc/synod"
  mkdir "$home/defaults"
  mv "$tree/etc/synod/synod.conf" "$home/defaults"
  cp src/dist/debian/default "$home/defaults/synod"
  sed -i 's/](LICENSE)/](copyright)/' "$home/README.md"
  mv "$home/docs" "$home/README.md" "$tree/usr/share/doc/synod"
  mv "$home/share/man" "$home/share/bash-completion" "$tree/usr/share"
  mv "$home/share/zsh/site-functions" "$tree/usr/share/zsh/vendor-completions"
  # Beside the jars: minimal systems leave out /usr/share/doc.
  ln -s ../../synod/THIRD-PARTY-NOTICES "$tree/usr/share/doc/synod"
  rm -r "$home/share" "$home/LICENSE"
  gzip -9n "$tree/usr/share/man/man1/synod.1"
  ln -s /etc/synod "$home/conf"
  ln -s /var/lib/synod "$home/run"
  ln -s ../../log/synod "$tree/var/lib/synod/logs"
  ln -s ../share/synod/bin/synod "$tree/usr/bin/synod"

  fill src/dist/debian/control /dev/null "$(du -sk --apparent-size "$tree" | cut -f1)" >"$tree/DEBIAN/control"
  (cd "$tree" && find usr -type f | sort | xargs -d '\n' md5sum >DEBIAN/md5sums)
  normalize "$tree" "$home/bin/synod"
  chmod 755 "$tree"/DEBIAN/p*
  dpkg-deb --root-owner-group -Zgzip -z1 --build "$tree" "$dist/synod_${version}_all.deb" >/dev/null
}

rm -rf "$dist"
mkdir -p "$dist"
archive
chart
if command -v dpkg-deb >/dev/null; then
  package
else
  echo "${0##*/}: no Debian package, since dpkg-deb is missing" >&2
fi
rm -rf "$root" "$dist/debian" "$dist/manifest" "$dist/commands"
(cd "$dist" && sha256sum synod* >SHA256SUMS)
