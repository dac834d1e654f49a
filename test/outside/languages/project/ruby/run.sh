#!/bin/sh
# Without exec, the shell stays and Ruby is its child.
ruby "$(dirname "$0")/node.rb" "$@"
