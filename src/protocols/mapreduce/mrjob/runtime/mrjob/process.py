"""The state of one run of the program."""

from __future__ import annotations

import os
import sys

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import BinaryIO


class Process:
    def __init__(self, output: BinaryIO | None = None, task_flags: list[str] | None = None) -> None:
        self.output = output
        # The launcher keeps flags such as --mapper out of sys.argv, where the program expects only its own arguments.
        self.task_flags = task_flags or []
        self.has_run_job = False
        self._task_folder: str | None = None
        self._paths_read_at_start: list[str] = []

    def enter_start_folder(self, folder: str) -> None:
        """mrjob's default runner runs the top level of a program in the user's folder, and each task in its own."""
        self._task_folder = os.getcwd()
        os.chdir(folder)
        sys.addaudithook(self._remember_opened_file)

    def enter_task_folder(self) -> None:
        folder, self._task_folder = self._task_folder, None
        if folder is None:
            return
        paths = [path for path in self._paths_read_at_start if os.path.isfile(path)]
        os.chdir(folder)
        for path in paths:
            if not os.path.exists(path):
                warn(
                    f"The program opens {path} before its job starts. That works with mrjob’s default runner, but a "
                    "task on a cluster would not find the file. Declare it with FILES."
                )

    def _remember_opened_file(self, event: str, arguments: tuple[object, ...]) -> None:
        if event == "open" and self._task_folder is not None:
            path, mode, _ = arguments
            if isinstance(path, (str, os.PathLike)) and mode == "r":
                self._paths_read_at_start.append(os.fspath(path))


# In the page, all tasks share an interpreter, so the launcher replaces this object.
current = Process()


def report(kind: str, text: str) -> None:
    """Writes a line for `readReporterLine` in jobReport.ts."""
    print(f"reporter:{kind}:{' '.join(text.splitlines())}", file=sys.stderr)


def warn(text: str) -> None:
    report("clusterscope-warning", text)
