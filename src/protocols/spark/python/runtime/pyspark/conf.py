from __future__ import annotations

from typing import Iterable

from .refusals import DriverObject

EXECUTOR_VARIABLE_PREFIX = 'spark.executorEnv.'


class SparkConf(DriverObject):
    """Accepts every setting. Only spark.master, spark.default.parallelism and spark.executorEnv.* have an effect."""

    def __init__(self, loadDefaults: bool = True) -> None:
        self._settings: dict[str, str] = {}

    def set(self, key: str, value: object) -> SparkConf:
        self._settings[key] = str(value)
        return self

    def setIfMissing(self, key: str, value: object) -> SparkConf:
        return self if self.contains(key) else self.set(key, value)

    def contains(self, key: str) -> bool:
        return key in self._settings

    def setAll(self, pairs: Iterable[tuple[str, object]]) -> SparkConf:
        for key, value in pairs:
            self.set(key, value)
        return self

    def setMaster(self, value: str) -> SparkConf:
        return self.set('spark.master', value)

    def setAppName(self, value: str) -> SparkConf:
        return self.set('spark.app.name', value)

    def setSparkHome(self, value: str) -> SparkConf:
        return self.set('spark.home', value)

    def setExecutorEnv(
        self, key: str | None = None, value: str | None = None, pairs: Iterable[tuple[str, str]] | None = None
    ) -> SparkConf:
        variables = [(key, value)] if pairs is None else pairs
        return self.setAll((EXECUTOR_VARIABLE_PREFIX + name, text) for name, text in variables)

    def toDebugString(self) -> str:
        return '\n'.join(f'{key}={value}' for key, value in self.getAll())

    def get(self, key: str, defaultValue: str | None = None) -> str | None:
        return self._settings.get(key, defaultValue)

    def getAll(self) -> list[tuple[str, str]]:
        return list(self._settings.items())
