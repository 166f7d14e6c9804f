"""Notices when a task changes something outside itself, such as a file."""

from __future__ import annotations

import os
import sys
from typing import Any

from .application import Application

WRITE_FLAGS = os.O_WRONLY | os.O_RDWR | os.O_CREAT
# Names from Python's table of audit events.
EVENTS = frozenset(
    'open os.mkdir os.remove os.rename os.rmdir os.truncate os.link os.symlink os.system subprocess.Popen '
    'socket.connect socket.sendto sqlite3.connect'.split()
)


class SideEffectRefused(Exception):
    """Ends a call that only the figure needs, before the call changes anything."""


def report_to_task(event: str, arguments: tuple[Any, ...]) -> None:
    if event not in EVENTS or (event == 'open' and not arguments[2] & WRITE_FLAGS):
        return
    task = getattr(getattr(Application, 'current', None), 'task', None)
    # An import writes its bytecode only the first time, which must not make two runs differ.
    if task and '__pycache__' not in str(arguments[0]):
        task.note_side_effect()


sys.addaudithook(report_to_task)
