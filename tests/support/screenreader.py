#!/usr/bin/env python3
"""Inspects the wizard through AT-SPI, like a screen reader, and prints the result as JSON.

screenreader.py pages  PAGES...  describes each named page, going back from the last one.
screenreader.py change FIELD TEXT  enters TEXT in FIELD and records the accessibility events until
a notification appears.
"""
import json
import sys
import time

import gi

gi.require_version("Atspi", "2.0")
from gi.repository import Atspi, GLib  # noqa: E402

TIMEOUT_SECONDS = 60 # Long enough for a build with sanitizers on a busy machine.
EVENTS = ("object:state-changed:showing", "object:property-change:accessible-description")


def wait_for(find):
    end = time.monotonic() + TIMEOUT_SECONDS
    while time.monotonic() < end:
        try:
            if found := find():
                return found
        except GLib.Error:
            pass # The widget was destroyed during the query, so try again.
        process_events(0.1)
    sys.exit(f"waited in vain at {[describe(node) for node in walk(window())]}")


def process_events(seconds):
    loop = GLib.MainLoop()
    GLib.timeout_add(int(seconds * 1000), loop.quit)
    loop.run()


def has_state(node, state):
    return node.get_state_set().contains(state)


def walk(node):
    """Yields the node and its visible descendants, visiting at most 60 children of each node."""
    yield node
    for i in range(min(node.get_child_count(), 60)):
        child = node.get_child_at_index(i)
        if child is not None and has_state(child, Atspi.StateType.SHOWING):
            yield from walk(child)


def role_of(node):
    """Returns the role name of a node. The name for buttons is normalized, as it changed in AT-SPI 2.53."""
    return "push button" if node.get_role() == Atspi.Role.PUSH_BUTTON else node.get_role_name()


def window():
    desktop = Atspi.get_desktop(0)
    for i in range(desktop.get_child_count()):
        program = desktop.get_child_at_index(i)
        if program.get_child_count() > 0:
            frame = program.get_child_at_index(0)
            if has_state(frame, Atspi.StateType.SHOWING):
                return frame
    return None


def describe(node):
    return {"role": role_of(node), "name": node.get_name(),
            "description": node.get_description(),
            "focusable": has_state(node, Atspi.StateType.FOCUSABLE)}


def stable_snapshot():
    """Returns the visible nodes, or None if they are still changing because the page is being computed."""
    first = [describe(node) for node in walk(window())]
    process_events(0.3)
    return first if first == [describe(node) for node in walk(window())] else None


def find_node(name, role):
    for node in walk(window()):
        if node.get_name() == name and role_of(node) == role:
            return node
    return None


def show_pages(titles):
    pages = {}
    for title in reversed(titles):
        def shown():
            return find_node(title, "filler") or find_node(title, "panel")
        wait_for(shown)
        pages[title] = wait_for(stable_snapshot)
        if title != titles[0]:
            Atspi.Action.do_action(wait_for(lambda: find_node("Back", "push button")), 0)
    return pages


def change(name, text):
    events = []

    def record_event(event):
        events.append({"event": event.type, "on": event.detail1,
                      "role": role_of(event.source), "name": event.source.get_name(),
                      "description": event.source.get_description()})

    field = wait_for(lambda: find_node(name, "text"))
    listener = Atspi.EventListener.new(record_event)
    for event in EVENTS:
        listener.register(event)
    Atspi.EditableText.set_text_contents(field, text)
    wait_for(lambda: [event for event in events if event["role"] == "notification"])
    return events


Atspi.init()
wait_for(window)
commands = {"pages": lambda: show_pages(sys.argv[2:]), "change": lambda: change(*sys.argv[2:])}
json.dump(commands[sys.argv[1]](), sys.stdout)
