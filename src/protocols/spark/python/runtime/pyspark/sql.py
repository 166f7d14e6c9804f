"""SparkSession, only as a way to get the Spark context."""

from __future__ import annotations

import sys

from .conf import SparkConf
from .context import SparkContext
from .refusals import DataFrameName, DriverObject

# Many RDD programs import these names at the top, and use them late or never.
Row, DataFrame, SQLContext, Window, functions, types, window = (
    DataFrameName(f'{__name__}.{name}') for name in 'Row DataFrame SQLContext Window functions types window'.split()
)
sys.modules.update({module.__name__: module for module in (functions, types, window)})


class Builder(DriverObject):
    def __init__(self, settings: tuple[tuple[str, object], ...] = ()) -> None:
        self._settings = settings

    def config(self, key: str | None = None, value: object = None, conf: SparkConf | None = None) -> Builder:
        return Builder((*self._settings, *(conf.getAll() if conf else [(key, value)])))

    def appName(self, name: str) -> Builder:
        return self.config('spark.app.name', name)

    def master(self, master: str) -> Builder:
        return self.config('spark.master', master)

    def getOrCreate(self) -> SparkSession:
        return SparkSession(SparkContext.getOrCreate(SparkConf().setAll(self._settings)))


class SparkSession(DriverObject):
    builder = Builder()
    version = SparkContext.version

    def __init__(self, sparkContext: SparkContext) -> None:
        self._context = sparkContext

    @property
    def sparkContext(self) -> SparkContext:
        return self._context

    def stop(self) -> None:
        self._context.stop()

    def __enter__(self) -> SparkSession:
        return self

    def __exit__(self, *_error: object) -> None:
        self.stop()
