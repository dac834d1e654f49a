#!/bin/bash
set -euo pipefail
folder="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
exec java -cp "$folder" Node "$@"
