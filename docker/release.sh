#!/usr/bin/env bash
# Usage: docker/release.sh DIRECTORY KEY [--built TARGET]
# Builds the last commit, adds its archive, packages and checksums to the apt repository in DIRECTORY, and publishes it
# in the suite canary. KEY names a secret key of GnuPG. With --built, it takes the files of an earlier build from TARGET.
set -euo pipefail
umask 022
here="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"

die() { echo "release: $*" >&2; exit 1; }

if [ $# -ne 2 ] && { [ $# -ne 4 ] || [ "$3" != --built ]; }; then
  sed -n '2,4s/^# //p' "$0" >&2
  exit 2
fi
repository="$(realpath -m -- "$1")"
key="$2"
target="${4:-}"
work="$(mktemp -d)"
trap 'rm -rf "$work" "$repository/releases/.new"' EXIT

# A clone keeps ignored and outdated files out of the release.
build() {
  [ -z "$(git -C "$here" status --porcelain --untracked-files=no)" ] || die "the checkout has uncommitted changes. Commit them first."
  git clone -q --no-checkout "$here/.." "$work/source"
  git -C "$work/source" checkout -q "$(git -C "$here" rev-parse HEAD)"
  echo "Building $(git -C "$here" log -1 --format='%h (%s)')"
  (cd "$work/source" && mvn -B -ntp -q -DskipTests package) || die "the build has failed"
  target="$work/source/docker/target"
}

# apt identifies a package by its name and version, so an edge would never download a second file with the same ones.
add_file() {
  local name="${1##*/}" earlier
  for earlier in "$repository"/releases/*/"$name"; do
    [ -e "$earlier" ] || continue
    cmp -s "$1" "$earlier" || die "$name differs from $earlier. Raise its version, as the release checklist in CONTRIBUTING.md describes."
    ln "$earlier" "$repository/releases/.new/$name" 2>/dev/null && return
  done
  install -m 644 "$1" "$repository/releases/.new/$name"
}

# apt would keep a package of libraries that has a higher version, and the edge would then refuse the release.
check_package() {
  local name="${1##*/}" earlier
  dpkg-deb --contents "$1" >/dev/null || die "$1 is damaged"
  [[ "$name" == sluice-* ]] && [ ! -d "$repository/releases/$version" ] || return 0
  for earlier in "$repository"/releases/*/"${name%%_*}"_*.deb; do
    [ ! -e "$earlier" ] || dpkg --compare-versions "$(dpkg-deb --field "$1" Version)" ge "$(dpkg-deb --field "$earlier" Version)" ||
      die "$name has a lower version than $earlier. Give it a higher one in docker/pom.xml."
  done
}

command -v apt-ftparchive >/dev/null || die "apt-ftparchive is missing. Install the package apt-utils."
gpg --list-secret-keys -- "$key" >/dev/null || die "GnuPG has no secret key $key. docs/operate/repository.md shows how to create one."
mkdir -p "$repository/releases"
[ -e "$repository/dists/stable/InRelease" ] || "$here/publish.sh" "$repository" "$key" stable none
[ ! -e "$repository/sluice.gpg" ] || gpg --local-user "$key" --clearsign <<<test | gpgv --keyring "$repository/sluice.gpg" 2>/dev/null ||
  die "the edges trust the key in $repository/sluice.gpg, which is not $key"
[ -n "$target" ] || build
version="$(dpkg-deb --field "$target"/sluice_*_all.deb Version)"

rm -rf "$repository/releases/.new"
mkdir -p "$repository/releases/.new"
add_file "$target"/sluice-*.tar.gz
for file in "$target"/*.deb "$target"/{cloud,opcua}/*.deb; do
  check_package "$file"
  add_file "$file"
done
if [ ! -d "$repository/releases/$version" ]; then
  (
    cd "$repository/releases/.new"
    LC_ALL=C
    sha256sum sluice* >SHA256SUMS
    gpg --local-user "$key" --armor --detach-sign SHA256SUMS
  )
  mv -T "$repository/releases/.new" "$repository/releases/$version"
fi

"$here/publish.sh" "$repository" "$key" canary "$version"
echo "To offer it to all edges, run: docker/publish.sh ${1@Q} ${key@Q} stable $version"
