from __future__ import annotations

import functools
import tempfile
from typing import Any

from .executor_process import ExecutorProcess
from .files import TextFiles
from .recorder import Recorder


class Application:
    """The state of one run of a program. The page runs many programs in the same interpreter."""

    current: Application

    def __init__(self, recorder: Recorder, parallelism: int, scenario_files: list[str] | None) -> None:
        self.recorder = recorder
        self.parallelism = parallelism
        self.files = TextFiles(scenario_files, recorder.warn)
        # The active SparkContext and the running Task. Their modules import this module.
        self.context: Any = None
        self.task: Any = None
        self.shuffle_count = 0
        self.task_count = 0
        self.executor = ExecutorProcess()
        self.local_properties: dict[str, str | None] = {}
        self.system_properties: dict[str, str] = {}

    @functools.cached_property
    def added_files_folder(self) -> tempfile.TemporaryDirectory[str]:
        """Python deletes the folder together with this object."""
        return tempfile.TemporaryDirectory(prefix='clusterscope-added-')

    @classmethod
    def start(cls, recorder: Recorder, parallelism: int, scenario_files: list[str] | None) -> Application:
        cls.current = cls(recorder, parallelism, scenario_files)
        return cls.current
