# Installs the programs that the complete test suite needs. Source scripts/lib/toolchain.sh before this file.
# shellcheck shell=bash

# shellcheck source=scripts/lib/kubernetes/control-plane.sh
. scripts/lib/kubernetes/control-plane.sh

# The Debian packages that the tests need, each with a file or command that shows it is installed.
readonly TEST_PACKAGES=(
  "nsd /usr/sbin/nsd"
  "knot /usr/sbin/knotd"
  "bind9 /usr/sbin/named"
  "bind9-utils /usr/bin/named-checkzone"
  "bind9-dnsutils /usr/bin/dig"
  "knot-dnssecutils /usr/bin/kzonecheck"
  "pdns-backend-sqlite3 /usr/share/pdns-backend-sqlite3"
  "sqlite3 /usr/bin/sqlite3"
  "ldnsutils /usr/bin/ldns-verify-zone"
  "unbound /usr/sbin/unbound"
  "dnsdist /usr/bin/dnsdist"
  "haproxy /usr/sbin/haproxy"
  "softhsm2 /usr/bin/softhsm2-util"
  "prometheus /usr/bin/promtool"
  "curl /usr/bin/curl"
  "wget wget"
  "faketime faketime"
  "knot-dnsutils /usr/bin/kdig"
  "fstrm-bin /usr/bin/fstrm_capture"
  "lego /usr/bin/lego"
  "pebble /usr/bin/pebble"
  "python3-libcloud /usr/lib/python3/dist-packages/libcloud"
  "ddclient /usr/bin/ddclient"
  "python3-grpcio /usr/lib/python3/dist-packages/grpc"
  "python3-protobuf /usr/lib/python3/dist-packages/google/protobuf"
  "protobuf-compiler-grpc /usr/bin/grpc_python_plugin"
  "libprotobuf-dev /usr/include/google/protobuf/descriptor.proto"
  "chromium-headless-shell /usr/bin/chromium-headless-shell"
  "qemu-user qemu-x86_64"
  "jq jq"
  "iproute2 ip"
  "openssl openssl"
  "shellcheck shellcheck"
)

# The further packages for building and checking the Debian package and the container image.
readonly DEPLOYMENT_PACKAGES=(
  "debhelper dh"
  "asciidoctor asciidoctor"
  "buildah buildah"
  "systemd-standalone-sysusers systemd-sysusers"
)

# missing_packages ENTRY...: prints the names of the packages that are not installed.
missing_packages() {
  local entry
  for entry in "$@"; do
    if [ ! -e "${entry#* }" ] && ! has_command "${entry#* }"; then
      printf '%s\n' "${entry%% *}"
    fi
  done
}

# Prevents the installed DNS servers from starting as services on port 53. The tests need only their programs.
forbid_service_start() {
  if [ "$(id -u)" -eq 0 ] && [ ! -e /usr/sbin/policy-rc.d ]; then
    printf '#!/bin/sh\nexit 101\n' > /usr/sbin/policy-rc.d
    chmod +x /usr/sbin/policy-rc.d
    trap 'rm -f /usr/sbin/policy-rc.d' EXIT
  fi
}

# require_packages ENTRY...: installs the missing packages, and fails if some are still missing.
require_packages() {
  local missing
  mapfile -t missing < <(missing_packages "$@")
  [ "${#missing[@]}" -gt 0 ] || return 0
  (
    forbid_service_start
    install_packages "${missing[@]}"
  )
  mapfile -t missing < <(missing_packages "$@")
  [ "${#missing[@]}" -gt 0 ] || return 0
  echo "some packages could not be installed; as root, run: apt-get install ${missing[*]}" >&2
  return 1
}

require_test_tools() { require_packages "${TEST_PACKAGES[@]}"; }

# Puts tofu on PATH. The class OpenTofu finds the provider in the same environment.
require_opentofu() { require_conda_packages opentofu opentofu=1.11 terraform-provider-dns=3.5; }

require_ci_tools() {
  require_packages "${TEST_PACKAGES[@]}" "${DEPLOYMENT_PACKAGES[@]}"
  require_conda_packages actionlint actionlint
  require_page_tools
  require_opentofu
  require_kubernetes
}
