#!/bin/sh
# Makes a container image: `build.sh ARCHIVE IMAGE` turns synod-VERSION.tar.gz into a file that `docker load`
# and `podman load` take. It needs neither a daemon, nor root, nor an image registry.
#
# The image holds a few packages of Debian, a Java runtime of the JDK that runs here, and Synod, each in a layer
# of its own. The same packages, JDK and archive give the same bytes in these layers. A fourth one has the
# classes and profiles of a short run. The file is not compressed, since the podman of Debian 12 refuses gzip.
#
# Exit codes: 3 if this machine lacks what makes an image, so that Maven can go on without one.
set -eu
umask 022
export LC_ALL=C

# What Java needs, and the tools of a shell.
packages="base-files libc6 libgcc-s1 libstdc++6 zlib1g busybox"
# What Synod, its console and keytool use of the JDK.
modules=java.base,java.logging,java.management,java.naming,java.xml,jdk.jfr,jdk.management,jdk.net,jdk.unsupported,jdk.zipfs

# The date of all files.
: "${SOURCE_DATE_EPOCH:=1767225600}"

die() {
  printf 'no container image: %s\n' "$1" >&2
  exit 3
}

[ $# = 2 ] || { echo "usage: build.sh ARCHIVE IMAGE" >&2 && exit 2; }
here=$(CDPATH='' cd "$(dirname "$0")" && pwd)
for tool in apt-get dpkg-deb; do
  command -v $tool >/dev/null || die "$tool is missing: it is built on Debian or Ubuntu, with a JDK"
done
source=$(realpath "$1")
image=$(realpath "$2")
jdk=$(dirname "$(dirname "$(realpath "$(command -v "${JAVA_HOME:+$JAVA_HOME/bin/}java")")")")
# Without jmods, jlink may take the modules from the JDK that it runs in (JEP 493).
[ -d "$jdk/jmods" ] || "$jdk/bin/jlink" --help 2>/dev/null | grep -q 'run-time image enabled' ||
  die "$jdk has no jmods: install a JDK, and not only a JRE (Debian: openjdk-25-jdk-headless)"

work=$(mktemp -d)
trap 'chmod -R u+w "$work"; rm -rf "$work"' EXIT
debian=$work/debian java=$work/java synod=$work/synod

# ---------------------------------------------------------------- Debian

# The licence of libgcc and libstdc++ is in a package whose name has the version of GCC.
packages="$packages $(apt-cache depends libgcc-s1 2>/dev/null | sed -n 's/.*Depends: \(gcc-.*-base\)$/\1/p')"
mkdir -p "$work/packages" "$debian/usr/bin" "$debian/usr/lib" "$debian/usr/lib64" "$debian/usr/sbin"
for directory in bin lib lib64 sbin; do ln -s usr/$directory "$debian/$directory"; done
# shellcheck disable=SC2086 # several words
(cd "$work/packages" && apt-get download -qq -o APT::Sandbox::User=root $packages) ||
  die "apt-get cannot download $packages: is there a network, and has 'apt-get update' run?"
mkdir -p "$debian/var/lib/dpkg/status.d"
for package in "$work"/packages/*.deb; do
  dpkg-deb --fsys-tarfile "$package" | tar -x -C "$debian" --keep-directory-symlink --no-same-owner
  # From these files, scanners for vulnerabilities know the versions.
  dpkg-deb --field "$package" >"$debian/var/lib/dpkg/status.d/$(dpkg-deb --field "$package" Package)"
done
architecture=$(dpkg-deb --field "$(ls "$work"/packages/libc6_*.deb)" Architecture)
find "$debian/usr/share/doc" -type f ! -name copyright -delete
rm -rf "$debian/usr/share/man" "$debian/usr/share/lintian" "$debian/usr/share/info" \
  "$debian"/usr/lib/*/gconv "$debian/usr/share/gcc" "$debian/usr/share/gdb" "$debian/usr/share/locale"
"$debian/usr/bin/busybox" --list | while read -r name; do
  [ -e "$debian/usr/bin/$name" ] || ln -s busybox "$debian/usr/bin/$name"
done
mkdir -p "$debian/etc" "$debian/tmp" "$debian/var/lib/synod" "$debian/var/backups/synod"
chmod 1777 "$debian/tmp"
printf 'root:x:0:0:root:/root:/bin/sh\nsynod:x:10001:10001:Synod:/var/lib/synod:/bin/sh\n' >"$debian/etc/passwd"
printf 'root:x:0:\nsynod:x:10001:\n' >"$debian/etc/group"
printf 'passwd: files\ngroup: files\nhosts: files dns\n' >"$debian/etc/nsswitch.conf"

# ---------------------------------------------------------------- Java

mkdir -p "$java/usr/lib/jvm" "$java/usr/bin"
"$jdk/bin/jlink" --add-modules $modules --strip-debug --no-man-pages --no-header-files \
  --output "$java/usr/lib/jvm/java"
ln -s ../lib/jvm/java/bin/java "$java/usr/bin/java"

# ---------------------------------------------------------------- Synod

mkdir -p "$synod/opt" "$synod/usr/bin"
tar -x -C "$synod/opt" --no-same-owner -f "$source"
version=$(basename "$synod"/opt/synod-*)
version=${version#synod-}
mv "$synod/opt/synod-$version" "$synod/opt/synod"
rm -rf "$synod/opt/synod/docs" "$synod/opt/synod/lib/sim"
ln -s /opt/synod/bin/synod "$synod/usr/bin/synod"
cp "$here/synod-ready" "$synod/usr/bin/synod-ready"
chmod 755 "$synod/usr/bin/synod-ready"

# ---------------------------------------------------------------- class-data archives

parts='debian java synod'
# The JVM refuses an archive if a jar has another date, or the heap another size of references.
find "$java" "$synod" -type f -exec touch -d "@$SOURCE_DATE_EPOCH" {} +
if env -i PATH="$PATH" JAVA_HOME="$java/usr/lib/jvm/java" JAVA_TOOL_OPTIONS=-Xmx3g SYNOD_RUN="$work/run" \
  "$synod/opt/synod/bin/synod" archives >&2 && ls "$work"/run/archives/*.jsa >/dev/null 2>&1; then
  install -D -m 644 -t "$work/archives/opt/synod/lib/archives" \
    "$work"/run/archives/*.jsa "$work/run/archives/fits"
  parts="$parts archives"
else
  echo "the training run has failed: the image has no class-data archives, and starts more slowly" >&2
fi

# ---------------------------------------------------------------- the image

archive() { # more arguments of tar
  tar --sort=name --mtime="@$SOURCE_DATE_EPOCH" --numeric-owner --format=gnu "$@"
}

digest() { sha256sum "$1" | cut -d ' ' -f 1; }

out=$work/image
mkdir "$out"
ids=
layers=
files=
history=
created=$(date -u -d "@$SOURCE_DATE_EPOCH" +%Y-%m-%dT%H:%M:%SZ)
for layer in $parts; do
  archive --owner=0 --group=0 --exclude=./var/lib/synod --exclude=./var/backups/synod \
    -C "$work/$layer" -cf "$work/$layer.tar" .
  # A new volume gets the owner of its mount point, which has to be the user of the replica.
  [ $layer != debian ] ||
    archive --owner=10001 --group=10001 -C "$work/$layer" -rf "$work/$layer.tar" ./var/lib/synod ./var/backups/synod
  id=$(digest "$work/$layer.tar")
  mv "$work/$layer.tar" "$out/$id.tar"
  ids="$ids${ids:+, }\"sha256:$id\""
  layers="$layers${layers:+, }\"$id.tar\""
  files="$files $id.tar"
  history="$history${history:+, }{\"created\": \"$created\", \"created_by\": \"$layer\"}"
done
cat >"$work/config.json" <<END
{
  "architecture": "$architecture", "os": "linux", "created": "$created",
  "config": {
    "User": "10001:10001",
    "Env": ["PATH=/usr/bin", "LC_ALL=C.UTF-8", "SYNOD_DATA=/var/lib/synod/data", "SYNOD_RUN=/run/synod", "SYNOD_NO_ARCHIVE=1"],
    "Entrypoint": ["synod"], "Cmd": ["help"], "WorkingDir": "/var/lib/synod",
    "Volumes": {"/var/lib/synod": {}},
    "Labels": {"org.opencontainers.image.title": "Synod", "org.opencontainers.image.version": "$version"}
  },
  "rootfs": {"type": "layers", "diff_ids": [$ids]},
  "history": [$history]
}
END
config=$(digest "$work/config.json")
mv "$work/config.json" "$out/$config.json"
printf '[{"Config": "%s.json", "RepoTags": ["synod:%s"], "Layers": [%s]}]\n' "$config" "$version" "$layers" \
  >"$out/manifest.json"
# shellcheck disable=SC2086 # several words
archive --owner=0 --group=0 -C "$out" -cf "$image" manifest.json "$config.json" $files
(cd "$(dirname "$image")" && sha256sum "$(basename "$image")") >>"$(dirname "$image")/SHA256SUMS"
