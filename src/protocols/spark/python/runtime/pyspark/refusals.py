"""Messages for the parts of PySpark that the lab does not have."""

from __future__ import annotations

from types import ModuleType
from typing import Any, NoReturn

RDD_ONLY = 'The lab runs only RDD programs, without DataFrames, SQL, streaming or MLlib.'


class LabError(Exception):
    """An error whose message is complete without the name of its class."""


class UnsupportedAttributeError(LabError, AttributeError):
    pass


class DriverObject:
    """An object that only the driver can use. It refuses unknown attributes with advice."""

    def __getattr__(self, name: str) -> NoReturn:
        if name.startswith('_'):
            raise AttributeError(name)
        # Pyodide compiles each module that it imports, which is slow.
        import difflib

        known = {other.lower(): other for other in dir(type(self)) if not other.startswith('_')}
        similar = difflib.get_close_matches(name.lower(), known, 1, 0.85)
        if name in ('toDF', 'read', 'readStream', 'sql', 'createDataFrame', 'range', 'table', 'show'):
            advice = RDD_ONLY
        else:
            advice = f'Did you mean {known[similar[0]]}?' if similar else 'The manual lists the supported methods.'
        raise UnsupportedAttributeError(f'The lab does not support {type(self).__name__}.{name}. {advice}')

    def __deepcopy__(self, _memo: Any) -> NoReturn:
        raise LabError(
            'A function that runs in a task cannot use an RDD or the Spark context. '
            'Use join, or collect the data first and broadcast it.'
        )


class DataFrameName(ModuleType):
    """A module, class or function of pyspark.sql. Only a call is refused, so the code before the call still runs."""

    __all__: list[str] = []

    def __getattr__(self, name: str) -> DataFrameName:
        if name.startswith('_'):
            raise AttributeError(name)
        return DataFrameName(f'{self.__name__}.{name}')

    def __call__(self, *_arguments: object, **_options: object) -> NoReturn:
        raise LabError(f'The lab does not support {self.__name__}. {RDD_ONLY}')


def explain_failed_import(error: ImportError) -> str | None:
    if (error.name or '').partition('.')[0] != 'pyspark':
        return None
    # The message ends with the package's location, which means nothing to the user.
    return f'{str(error).partition(" (")[0].partition(";")[0]}. {RDD_ONLY}'
