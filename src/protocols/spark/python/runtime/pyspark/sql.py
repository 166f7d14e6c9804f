"""SparkSession, only as a way to get the Spark context."""

from __future__ import annotations

import sys

from .conf import SparkConf
from .context import SparkContext
from .refusals import DriverObject, MissingName, refuse_missing_names

# Many RDD programs import names and submodules of pyspark.sql at the top, and use them late or never.
__path__: list[str] = []
__getattr__ = refuse_missing_names(__name__)
Row, DataFrame, Window = (MissingName(f'{__name__}.{name}') for name in ('Row', 'DataFrame', 'Window'))


class SQLContext(DriverObject):
    """Older programs create this object even if they use only RDDs."""

    def __init__(self, sparkContext: SparkContext, sparkSession: SparkSession | None = None) -> None:
        pass

    @classmethod
    def getOrCreate(cls, sc: SparkContext) -> SQLContext:
        return cls(sc)

    def setConf(self, key: str, value: object) -> None:
        pass


HiveContext = SQLContext


class Builder(DriverObject):
    def __init__(self, settings: tuple[tuple[str, object], ...] = ()) -> None:
        self._settings = settings

    def config(
        self,
        key: str | None = None,
        value: object = None,
        conf: SparkConf | None = None,
        *,
        map: dict[str, object] | None = None,
    ) -> Builder:
        added = conf.getAll() if conf else [(key, value)] if map is None else map.items()
        return Builder((*self._settings, *added))

    def enableHiveSupport(self) -> Builder:
        return self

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
        self.conf = SparkConf().setAll(sparkContext.getConf().getAll())

    @property
    def sparkContext(self) -> SparkContext:
        return self._context

    def stop(self) -> None:
        self._context.stop()

    def __enter__(self) -> SparkSession:
        return self

    def __exit__(self, *_error: object) -> None:
        self.stop()


# PySpark defines the two classes in these modules.
sys.modules.update(dict.fromkeys([f'{__name__}.session', f'{__name__}.context'], sys.modules[__name__]))
