"""Finds the global and class variables that a user's functions use. The page also uses it for MapReduce.py."""

from __future__ import annotations

import os
import sys
from collections.abc import Iterable, Iterator
from types import CodeType, FunctionType, MethodType, ModuleType

# A variable is the module or class that holds it, and its name.
Variable = tuple[object, str]


def format_variable(variable: Variable) -> str:
    owner, name = variable
    return f"{owner.__name__}.{name}" if isinstance(owner, type) else name


def is_users_code(value: object) -> bool:
    """Tells whether a module, class or function comes from the program's folder or from the task's folder."""
    module = value if isinstance(value, ModuleType) else sys.modules.get(value.__module__)
    path = vars(module).get("__file__") if module else None
    return path is not None and os.path.dirname(path) in (os.path.dirname(sys.argv[0]), os.getcwd())


def walk_code(code: CodeType) -> Iterator[CodeType]:
    yield code
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from walk_code(constant)


def find_variables(roots: Iterable[object]) -> set[Variable]:
    """Returns the variables whose names appear in the functions among `roots`, or in the user's code that they name."""
    names: set[str] = set()
    visited: set[object] = set()
    variables: set[Variable] = set()
    pending: list[object] = list(roots)
    while pending:
        for item in pending:
            if isinstance(item, (MethodType, classmethod, staticmethod)):
                item = item.__func__
            if not isinstance(item, (FunctionType, type, ModuleType)) or item in visited or not is_users_code(item):
                continue
            visited.add(item)
            if isinstance(item, FunctionType):
                names.update(name for code in walk_code(item.__code__) for name in code.co_names)
                pending.append(sys.modules[item.__module__])
            elif isinstance(item, type):
                pending.extend(item.__bases__)
        owners = [item for item in visited if not isinstance(item, FunctionType)]
        found = {(owner, name) for owner in owners for name in names & vars(owner).keys()} - variables
        variables |= found
        pending = [vars(owner)[name] for owner, name in found]
        pending += [type(value) for value in pending]
    return variables


def take_fingerprint(variable: Variable) -> int | None:
    owner, name = variable
    value = vars(owner).get(name)
    try:
        return hash(repr(vars(value) if is_users_code(type(value)) else value))
    except Exception:
        # The user's own __repr__ can fail, and a check must not stop the job.
        return None
