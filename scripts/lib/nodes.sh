# The nodes of a checkout's demo cluster. Other scripts source this file from the project root.
# shellcheck shell=bash

readonly RUN=run
readonly INSTALL=$RUN/install
# shellcheck source=swarmdns-dist/src/libexec/demo-nodes.sh
. swarmdns-dist/src/libexec/demo-nodes.sh
