# How the scripts of this folder install packages.

cache="${XDG_CACHE_HOME:-${HOME:-/tmp}/.cache}"

# Installs Debian packages, which needs root unless they are all there.
debian() {
  [ "$(dpkg-query -Wf '${db:Status-Status}\n' "$@" 2>&1 | sort -u)" = installed ] && return
  apt-get update -qq &&
    DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$@" >/dev/null
}

# Installs a package of conda-forge, given the path of one of its programs: PREFIX/bin/NAME.
conda() {
  [ -x "$1" ] || micromamba create -q -y -p "${1%/bin/*}" -c conda-forge "$2"
}

# Unpacks packages of Debian 13 without installing them. The arguments are the path of one program
# (PREFIX/usr/…), the architecture, and a command of apt-get that downloads.
debian_13() (
  [ -x "$1" ] && return
  local prefix=${1%/usr/*} architecture=$2 mirror package
  shift 2
  local apt=(apt-get -qq -o Dir::Etc::sourceparts=- -o "Dir::Etc::sourcelist=$prefix/sources.list"
    -o "Dir::State::lists=$prefix/lists" -o Dir::State::status=/dev/null
    -o "Dir::Cache=$prefix" -o "Dir::Cache::archives=$prefix"
    -o "APT::Architecture=$architecture" -o "APT::Architectures=$architecture")
  mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | sed -n 1p) &&
    mkdir -p "$prefix/lists/partial" && cd "$prefix" &&
    echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror trixie main" >sources.list &&
    "${apt[@]}" update && "${apt[@]}" "$@" || return
  for package in *.deb; do
    dpkg -x "$package" . || return
  done
)
