"""In Spark, tasks run in another process, which imports the program's modules again. Here the two take turns."""

from __future__ import annotations

import contextlib
import functools
import importlib
import io
import os
import random
import sys
from types import ModuleType
from typing import Any, Iterator

# The standard library, and the folder of this package.
LIBRARY_FOLDERS = (os.path.dirname(functools.__file__) + os.sep, os.path.dirname(os.path.dirname(__file__)) + os.sep)


@functools.lru_cache(maxsize=5000)
def is_program_file(path: str) -> bool:
    is_installed = path.startswith(LIBRARY_FOLDERS) or 'site-packages' in path or 'dist-packages' in path
    return path.endswith('.py') and not is_installed


def is_program_module(module: object) -> bool:
    """Whether the module is one of the user's files, other than the program itself."""
    names = vars(module) if type(module) is ModuleType else {}
    return names.get('__name__') != '__main__' and is_program_file(names.get('__file__') or '')


def import_from_program(module: str, name: str) -> Any:
    """Returns a module, or a definition in it, as the driver or the running task has imported it."""
    if module not in sys.modules:
        # The driver's import has already printed the same text.
        with contextlib.redirect_stdout(io.StringIO()):
            importlib.import_module(module)
    return functools.reduce(getattr, filter(None, name.split('.')), sys.modules[module])


class ExecutorProcess:
    """The program's modules, the state of `random` and the environment variables, as the tasks see them."""

    def __init__(self) -> None:
        self.environment: dict[str, str] = {}
        self._modules: dict[str, ModuleType] = {}
        self._random_state = random.Random().getstate()

    def _switch(self) -> None:
        """Exchanges the active state with the state in this object."""
        modules = {name: sys.modules.pop(name) for name, item in list(sys.modules.items()) if is_program_module(item)}
        random_state = random.getstate()
        sys.modules.update(self._modules)
        random.setstate(self._random_state)
        self._modules, self._random_state = modules, random_state

    @contextlib.contextmanager
    def activate(self) -> Iterator[None]:
        driver_environment = dict(os.environ)
        os.environ.update(self.environment)
        self._switch()
        try:
            yield
        finally:
            self._switch()
            for name in os.environ.keys() - driver_environment.keys():
                del os.environ[name]
            os.environ.update(driver_environment.items() - os.environ.items())
