"""Messages for the parts of PySpark that the lab does not have."""

from __future__ import annotations

from importlib.machinery import ModuleSpec
from types import ModuleType
from typing import Callable, NoReturn

RDD_ONLY = 'Clusterscope runs only RDD programs, without DataFrames, SQL, streaming or MLlib.'
SEE_MANUAL = 'The manual lists the supported methods.'
OTHER_LIBRARIES = ('sql', 'ml', 'mllib', 'streaming', 'pandas', 'pipelines')
DATAFRAME_METHODS = ('toDF', 'read', 'readStream', 'sql', 'createDataFrame', 'range', 'table', 'show')


class LabError(Exception):
    """An error whose message is complete without the name of its class."""


class UnsupportedAttributeError(LabError, AttributeError):
    pass


class PartialApi:
    """An object that refuses unknown attributes with advice."""

    def __getattr__(self, name: str) -> NoReturn:
        if name.startswith('_'):
            raise AttributeError(name)
        # Pyodide compiles each module that it imports, which is slow.
        import difflib

        known = {other.lower(): other for other in dir(type(self)) if not other.startswith('_')}
        similar = difflib.get_close_matches(name.lower(), known, 1, 0.85)
        if name in DATAFRAME_METHODS or type(self).__name__ == 'SQLContext':
            advice = RDD_ONLY
        else:
            advice = f'Did you mean {known[similar[0]]}?' if similar else SEE_MANUAL
        raise UnsupportedAttributeError(f'Clusterscope does not support {type(self).__name__}.{name}. {advice}')


class DriverObject(PartialApi):
    """An object that only the driver can use."""

    def __reduce__(self) -> NoReturn:
        raise LabError(
            'A function that runs in a task cannot use an RDD or the Spark context. '
            'Use join, or collect the data first and broadcast it.'
        )


class MissingName(ModuleType):
    """A module, class or function that the lab lacks. Only its use is refused, so an unused import does no harm."""

    __all__: list[str] = []
    __path__: list[str] = []

    def __getattr__(self, name: str) -> MissingName:
        if name.startswith('_'):
            raise AttributeError(name)
        return MissingName(f'{self.__name__}.{name}')

    def __call__(self, *_arguments: object, **_options: object) -> NoReturn:
        advice = RDD_ONLY if self.__name__.split('.')[1] in OTHER_LIBRARIES else SEE_MANUAL
        raise LabError(f'Clusterscope does not support {self.__name__}. {advice}')

    # Otherwise, a placeholder could be printed or tested as if it were the real value.
    __mro_entries__ = __getitem__ = __iter__ = __str__ = __call__


def refuse_missing_names(module: str) -> Callable[[str], MissingName]:
    """Returns the `__getattr__` for a module that has only some of the names of PySpark's module."""
    return MissingName(module).__getattr__


class MissingModuleFinder:
    """Python asks this finder last, so it gets only the modules that the package lacks."""

    def find_spec(self, name: str, _path: object, _target: object = None) -> ModuleSpec | None:
        return ModuleSpec(name, self, is_package=True) if name.startswith('pyspark.') else None

    def create_module(self, spec: ModuleSpec) -> MissingName:
        return MissingName(spec.name)

    def exec_module(self, _module: ModuleType) -> None:
        pass


def explain_failed_import(error: ImportError) -> str | None:
    if (error.name or '').partition('.')[0] != 'pyspark':
        return None
    # The message ends with the package's location, which means nothing to the user.
    return f'{str(error).partition(" (")[0].partition(";")[0]}. {SEE_MANUAL}'
