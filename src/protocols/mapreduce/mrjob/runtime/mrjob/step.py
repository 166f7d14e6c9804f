from __future__ import annotations

from collections.abc import Callable

from mrjob.errors import JobError, refuse_missing_names, unsupported

__getattr__ = refuse_missing_names(__name__)

ROLES = ("mapper", "combiner", "reducer")
FUNCTION_NAMES = tuple(role + suffix for role in ROLES for suffix in ("_init", "", "_final"))


class MRStep:
    """One MapReduce job of a chain."""

    def __init__(self, *positional: object, jobconf: dict[str, object] | None = None, **functions: Callable) -> None:
        if positional:
            raise JobError("MRStep needs the name of each argument, as in MRStep(mapper=self.mapper).")
        self.jobconf = jobconf or {}
        self.functions = {name: function for name, function in functions.items() if function is not None}
        for name, function in self.functions.items():
            if name not in FUNCTION_NAMES:
                raise unsupported(f"MRStep({name}=…)", f"A step can have jobconf, {', '.join(FUNCTION_NAMES)}.")
            if not callable(function):
                raise JobError(f"MRStep({name}=…) needs a method. Write its name without quotes or parentheses.")
        if not self.functions:
            raise JobError("MRStep needs a mapper, a combiner or a reducer.")

    def has(self, role: str) -> bool:
        return any(name.startswith(role) for name in self.functions)

    def has_shuffle(self) -> bool:
        return self.has("combiner") or self.has("reducer")
