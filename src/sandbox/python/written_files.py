"""Collects the files that a program writes. engine/scenario/writtenFiles.ts describes the format and the limits."""

from __future__ import annotations

import binascii
import gc
import io
import os
import sys
from typing import Any


class WrittenFiles:
    """Notes each file that is opened for writing or renamed inside a `with` block, in whichever folder it is."""

    _active: WrittenFiles | None = None
    _has_hook = False

    def __init__(self) -> None:
        self._paths: set[str] = set()

    def __enter__(self) -> WrittenFiles:
        # An audit hook cannot be removed, so all instances share one.
        if not WrittenFiles._has_hook:
            sys.addaudithook(note_written_path)
        WrittenFiles._active, WrittenFiles._has_hook = self, True
        return self

    def __exit__(self, *_error: object) -> None:
        WrittenFiles._active = None

    def add(self, path: object) -> None:
        if isinstance(path, (str, bytes, os.PathLike)):
            self._paths.add(os.path.realpath(os.fsdecode(path)))

    def collect(self, folder: str, limits: dict[str, int]) -> dict[str, Any] | None:
        """Returns None if there are no files. The name of a file inside `folder` is relative to it."""
        paths = sorted(path for path in self._paths if os.path.isfile(path) and '__pycache__' not in path)
        if not paths:
            return None
        flush_open_files()
        prefix = os.path.join(os.path.realpath(folder), '')
        files, remaining = {}, limits['bytes']
        # Small files come first, so that a large file cannot displace them.
        for path in sorted(paths[: limits['files']], key=os.path.getsize):
            size = os.path.getsize(path)
            files[path] = {'name': path.removeprefix(prefix)[-limits['nameCharacters'] :], 'bytes': size}
            if size <= remaining:
                files[path].update(read_content(path))
                remaining -= size
        return {'files': [files[path] for path in sorted(files)], 'omittedCount': len(paths) - len(files)}


def note_written_path(event: str, arguments: tuple[Any, ...]) -> None:
    if event == 'open' and WrittenFiles._active and arguments[2] & (os.O_WRONLY | os.O_RDWR):
        WrittenFiles._active.add(arguments[0])
    elif event == 'os.rename' and WrittenFiles._active:
        # The event comes before the renaming, so a folder still has its files at the old path.
        source, target = map(os.fsdecode, arguments[:2])
        WrittenFiles._active.add(target)
        for parent, _, names in os.walk(source):
            for name in names:
                WrittenFiles._active.add(os.path.join(target, os.path.relpath(parent, source), name))


def flush_open_files() -> None:
    """Many programs never close their files, because Python does that when it exits."""
    for item in gc.get_objects():
        if type(item) in (io.TextIOWrapper, io.BufferedWriter, io.BufferedRandom):
            try:
                item.flush()
            except (OSError, ValueError):
                pass  # The file is already closed.


def read_content(path: str) -> dict[str, str]:
    with open(path, 'rb') as file:
        content = file.read()
    try:
        if b'\0' not in content:
            return {'text': content.decode()}
    except UnicodeDecodeError:
        pass
    return {'base64': binascii.b2a_base64(content, newline=False).decode()}
