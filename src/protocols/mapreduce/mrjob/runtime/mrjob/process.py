"""The state of one run of the program."""

from __future__ import annotations

import os
import sys
from contextlib import suppress

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import BinaryIO


class Process:
    def __init__(self, output: BinaryIO | None = None, task_flags: list[str] | None = None) -> None:
        self.output = output
        # The launcher keeps flags such as --mapper out of sys.argv, where the program expects only its own arguments.
        self.task_flags = task_flags or []
        self.has_run_job = False
        self._start_folder: str | None = None
        self._lent_files: list[str] = []

    def lend_files_of(self, folder: str) -> None:
        """Lets the top level of a program read the user's files, as it can with mrjob's default runner.

        Every task repeats the top level. It stays in the task's folder, so that it changes the user's files only once.
        """
        self._start_folder = folder
        sys.addaudithook(self._lend_opened_file)

    def take_back_files(self) -> None:
        self._start_folder = None
        for path in self._lent_files:
            # Windows cannot remove a file that is still open.
            with suppress(OSError):
                os.remove(path)
        self._lent_files = []

    def _lend_opened_file(self, event: str, arguments: tuple[object, ...]) -> None:
        if event != "open" or self._start_folder is None:
            return
        opened, mode, _ = arguments
        if not isinstance(opened, (str, os.PathLike)) or mode != "r":
            return
        path = os.path.normpath(opened)
        source = os.path.join(self._start_folder, path)
        if os.path.exists(path) or path.startswith("..") or not os.path.isfile(source):
            return
        import shutil

        copy = os.path.abspath(path)
        os.makedirs(os.path.dirname(copy), exist_ok=True)
        self._lent_files.append(shutil.copyfile(source, copy))
        warn(
            f"The program opens {path} before its job starts. That works with mrjob’s default runner, but a "
            "task on a cluster would not find the file. Declare it with FILES."
        )


# In the page, all tasks share an interpreter, so the launcher replaces this object.
current = Process()


def report(kind: str, text: str) -> None:
    """Writes a line for `readReporterLine` in jobReport.ts."""
    print(f"reporter:{kind}:{' '.join(text.splitlines())}", file=sys.stderr)


def warn(text: str) -> None:
    report("clusterscope-warning", text)
