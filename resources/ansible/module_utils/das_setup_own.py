# -*- coding: utf-8 -*-
"""Whose memory a home holds: it comes along where somebody copies the home for another cluster."""

from __future__ import absolute_import, division, print_function

__metaclass__ = type


def is_at(node, other):
    return [node.get('address'), node.get('home')] == [other.get('address'), other.get('home')]


def is_own(wrote, own):
    """A cluster may change its domain, or its addresses and folders, and remains the same."""
    return wrote.get('domain') == own['domain'] or is_at(wrote, own)
