from __future__ import annotations

from collections.abc import Callable


class JobError(Exception):
    """A mistake in the job or in its arguments, or a feature of mrjob that Clusterscope lacks."""


def unsupported(feature: str, advice: str = "") -> JobError:
    return JobError(f"Clusterscope’s mrjob does not support {feature}. {advice}".strip())


def refuse_missing_names(module: str) -> Callable[[str], object]:
    """Returns a `__getattr__` function for a module."""

    def refuse(name: str) -> object:
        raise AttributeError(name) if name.startswith("__") else unsupported(f"{module}.{name}")

    return refuse
