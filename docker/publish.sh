#!/usr/bin/env bash
# Usage: docker/publish.sh DIRECTORY KEY canary|stable VERSION|none
# Makes a suite of the apt repository in DIRECTORY offer a release that docker/release.sh has added, or nothing.
set -euo pipefail
umask 022

die() { echo "publish: $*" >&2; exit 1; }

if [ $# -ne 4 ] || [[ ! "$3" =~ ^(canary|stable)$ ]]; then
  sed -n '2,3s/^# //p' "$0" >&2
  exit 2
fi
key="$2"
suite="$3"
version="$4"
[ -d "$1/releases" ] || die "$1 has no releases. Run docker/release.sh first."
work="$(mktemp -d)"
trap 'rm -rf "$work"' EXIT
[ -z "${GNUPGHOME:-}" ] || GNUPGHOME="$(realpath -- "$GNUPGHOME")"
cd -- "$1"

if [ "$version" = none ]; then
  : >"$work/Packages"
else
  [ -f "releases/$version/SHA256SUMS" ] || die "there is no release $version. The releases are: $(cd releases && echo *)"
  (cd "releases/$version" && gpg --verify SHA256SUMS.asc SHA256SUMS 2>/dev/null && sha256sum --check --quiet SHA256SUMS) ||
    die "the files in releases/$version do not match their signed checksums"
  while read -r _ file; do
    [[ "$file" != *.deb ]] || apt-ftparchive packages "releases/$version/$file"
  done <"releases/$version/SHA256SUMS" >"$work/Packages"
fi
read -r hash _ < <(sha256sum "$work/Packages")

# There is no Valid-Until, because the repository must keep working while nothing is released.
gpg --local-user "$key" --digest-algo SHA256 --clearsign >"$work/InRelease" <<RELEASE
Origin: Sluice
Label: Sluice
Suite: $suite
Codename: $suite
Date: $(LC_ALL=C date -Ru)
Architectures: all amd64 arm64 armhf
Components: main
Acquire-By-Hash: yes
SHA256:
 $hash $(wc -c <"$work/Packages") main/binary-all/Packages
RELEASE

[ -s sluice.gpg ] || gpg --export -- "$key" >sluice.gpg
gpgv --keyring ./sluice.gpg "$work/InRelease" 2>/dev/null ||
  die "the edges trust the key in $PWD/sluice.gpg, which is not $key. To change it, delete that file, and give the new one to every edge."

# A client finds the index by its hash, so the rename of InRelease switches the whole suite.
install -D -m 644 "$work/Packages" "dists/$suite/main/binary-all/by-hash/SHA256/$hash"
install -m 644 "$work/Packages" "dists/$suite/main/binary-all/Packages"
install -m 644 "$work/InRelease" "dists/$suite/InRelease.new"
mv "dists/$suite/InRelease.new" "dists/$suite/InRelease"
echo "The suite $suite offers ${version/#none/nothing}."
