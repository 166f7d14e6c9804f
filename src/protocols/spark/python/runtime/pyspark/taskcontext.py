from __future__ import annotations

from .application import Application
from .refusals import PartialApi


class TaskContext(PartialApi):
    """Describes the running task. Each task runs once, before the lab numbers the stages, so `stageId` is refused."""

    @classmethod
    def get(cls) -> TaskContext | None:
        return cls() if Application.current.task else None

    def partitionId(self) -> int:
        return Application.current.task.partition

    def attemptNumber(self) -> int:
        return 0

    def taskAttemptId(self) -> int:
        return Application.current.task_count - 1

    def cpus(self) -> int:
        return 1

    def resources(self) -> dict[str, object]:
        return {}

    def getLocalProperty(self, key: str) -> str | None:
        return Application.current.local_properties.get(key)
