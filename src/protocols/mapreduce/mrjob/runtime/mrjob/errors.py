from __future__ import annotations

from collections.abc import Callable


class JobError(Exception):
    """A mistake in the job or in its arguments, or a feature of mrjob that Clusterscope lacks."""


def unsupported(feature: str, advice: str = "") -> JobError:
    return JobError(f"Clusterscope’s mrjob does not support {feature}. {advice}".strip())


def add_refusing_method(owner: type, name: str, message: str) -> None:
    """Unlike `__getattr__`, a method is also found through the class and through super()."""

    def refuse(*arguments: object, **settings: object) -> object:
        raise JobError(message)

    setattr(owner, name, refuse)


class UnsupportedName(type):
    """The type of a placeholder that a program can import and catch as an exception, but cannot use otherwise."""

    def __call__(cls, *arguments: object, **settings: object) -> object:
        raise unsupported(cls.__name__)

    def __getattr__(cls, name: str) -> object:
        raise AttributeError(name) if name.startswith("_") else unsupported(f"{cls.__name__}.{name}")

    __getitem__ = __iter__ = __bool__ = __call__


def refuse_missing_names(module: str) -> Callable[[str], object]:
    """Returns a `__getattr__` function for a module. A name is refused when it is used, so an unused import is harmless."""

    def create_placeholder(name: str) -> object:
        if name.startswith("__"):
            raise AttributeError(name)
        return UnsupportedName(f"{module}.{name}", (Exception,), {})

    return create_placeholder
