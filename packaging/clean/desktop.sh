#!/bin/sh
# Checks the desktop integration of both packages. It must run in its own network namespace, so that display :1 is free.
set -eu
cd "$HOME"
type=application/vnd.das-setup.plan+json
plan=$HOME/sample/sample.dasplan
export DISPLAY=:1 XDG_CURRENT_DESKTOP=GNOME

# expect_equal DESCRIPTION ACTUAL EXPECTED: exits with an error message if ACTUAL differs from EXPECTED.
expect_equal() { [ "$2" = "$3" ] || { echo "$1 is '$2' instead of '$3'." >&2; exit 1; }; }

expect_equal "The type of a plan" "$(xdg-mime query filetype "$plan")" "$type"
expect_equal "The program for plans" "$(xdg-mime query default "$type")" das-setup-wizard.desktop
for program in das-setup das-setup-wizard; do
    expect_equal "The manual page" "$(man -w "$program")" "/usr/share/man/man1/$program.1.gz"
done
bash /mnt/completion.bash

Xvfb "$DISPLAY" -screen 0 1280x900x24 -noreset >/dev/null 2>&1 &
timeout 20 sh -c 'until xprop -root >/dev/null 2>&1; do sleep 0.1; done'

# expect_window TITLE COMMAND...: runs COMMAND, waits for a wizard window with that title, checks it and closes it.
expect_window() {
    title=$1
    shift
    "$@"
    id=$(timeout 60 xdotool search --sync --onlyvisible --name "^$title\$" | head -n 1)
    [ -n "$id" ] || { echo "No window '$title' after: $*" >&2; exit 1; }
    xprop -id "$id" WM_CLASS | grep '"das-setup-wizard"$' || { echo "The window's class does not match its menu entry." >&2; exit 1; }
    # The wizard sets its window icon only after it has shown its first page, so wait for the icon.
    # shellcheck disable=SC2016 # The inner shell expands the variables.
    timeout 20 sh -c 'until xprop -id "$1" -notype 32c _NET_WM_ICON | grep -q " = [1-9]"; do sleep 0.1; done' sh "$id" ||
        { echo "The window has no icon." >&2; exit 1; }
    kill "$(xdotool getwindowpid "$id")"
}
expect_window 'sample - DAS Setup' gio open "$plan" # A file manager does this on a double click.
expect_window 'sample - DAS Setup' xdg-open "$plan"
expect_window '.* - DAS Setup' gio launch /usr/share/applications/das-setup-wizard.desktop
