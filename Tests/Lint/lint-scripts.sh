#!/bin/bash
# Checks every shell and Python file that exempt.txt does not list. `make lint` installs the tools and runs this.
set -euo pipefail
cd "$(dirname "$0")/../.."

files=$(git ls-files --cached --others --exclude-standard | grep -v '\.swift$' | grep -vxFf Tests/Lint/exempt.txt)
shell=() scenarios=() python=() typed=()
while read -r file; do
  [[ -f $file ]] || continue
  shebang=$(LC_ALL=C sed -n '/^#!/p;q' "$file")
  if [[ $file == Tests/Scenarios/*/*.sh && $file != */steps/* || $file == Tests/Benchmarks/*.sh ]]; then
    scenarios+=("$file")
  elif [[ $file == *.sh || $shebang =~ [/\ ](ba|da)?sh($|\ ) ]]; then
    shell+=("$file")
  elif [[ $file == *.py || $shebang == *python* ]]; then
    python+=("$file")
    [[ $file == */test_*.py || $file == Tests/AddOns/* ]] || typed+=("$file")
  fi
done <<<"$files"

shellcheck --external-sources --source-path=SCRIPTDIR "${shell[@]}"
# Following the steps again for each scenario would take minutes. Without them, a state's variables seem unused.
shellcheck --exclude=SC1091,SC2034 "${scenarios[@]}"
ruff check --quiet --no-cache --config Tests/Lint/ruff.toml "${python[@]}"
mypy --strict --scripts-are-modules --no-error-summary --cache-dir .build/mypy "${typed[@]}"
echo "scripts: $((${#shell[@]} + ${#scenarios[@]})) shell and ${#python[@]} Python files are clean"
