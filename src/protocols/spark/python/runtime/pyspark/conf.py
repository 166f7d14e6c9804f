from __future__ import annotations

from typing import Iterable

from .refusals import DriverObject


class SparkConf(DriverObject):
    """Accepts every setting. Only spark.master and spark.default.parallelism have an effect."""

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

    def get(self, key: str, defaultValue: str | None = None) -> str | None:
        return self._settings.get(key, defaultValue)

    def getAll(self) -> list[tuple[str, str]]:
        return list(self._settings.items())
