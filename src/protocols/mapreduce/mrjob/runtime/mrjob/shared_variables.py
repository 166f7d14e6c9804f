"""Finds global and class variables that one task changes and another task uses.

mrjob's default runner runs all tasks in one process, so they share these variables. The tasks of a cluster do not.
"""

from __future__ import annotations

import os
import sys
from collections.abc import Callable, Iterable, Iterator
from types import CodeType, FunctionType, ModuleType

from mrjob.compat import jobconf_from_env
from mrjob.process import warn
from mrjob.step import ROLES, MRStep

# A variable is the module or class that holds it, and its name.
Variable = tuple[object, str]


class SharedVariableCheck:
    """Create it before the task's first function runs."""

    def __init__(self, job: object, steps: list[MRStep], number: int, role: str) -> None:
        self._role = role
        tasks = [(i, other) for i in range(len(steps)) for other in ROLES]
        is_first_of_its_role = jobconf_from_env("mapreduce.task.partition", "0") == "0"
        own = find_variables(job, list_functions(steps[number], role))
        # For each variable, the first task that uses it. A variable that no other task uses needs no check.
        self._users: dict[Variable, str] = {}
        for i, other in tasks[tasks.index((number, role)) + is_first_of_its_role :] if own else ():
            used = own & find_variables(job, list_functions(steps[i], other))
            assigned = find_assigned_names(steps[i].functions.get(f"{other}_init")) if used else set()
            step = f" of step {i + 1}" if i != number else ""
            user = f"every other {role}" if (i, other) == (number, role) else f"the {other}{step}"
            for variable in used:
                # A later task is the better example, because it exists however the input is divided.
                if variable[1] not in assigned and not self._users.get(variable, "").startswith("the"):
                    self._users[variable] = user
        self._before = {variable: take_fingerprint(variable) for variable in self._users}

    def warn_of_changes(self) -> None:
        for variable, user in self._users.items():
            if take_fingerprint(variable) != self._before[variable]:
                owner, name = variable
                label = f"{owner.__name__}.{name}" if isinstance(owner, type) else name
                warn(
                    f"The {self._role} changes the variable {label}, but tasks do not share variables, so {user} does "
                    "not see the change. A cluster works the same way. mrjob’s default runner runs all tasks in one "
                    "process, so its result can differ. To pass a value to a later task, yield it."
                )


def list_functions(step: MRStep, role: str) -> list[Callable]:
    return [function for name, function in step.functions.items() if name.startswith(role)]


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


def find_variables(job: object, functions: Iterable[Callable]) -> set[Variable]:
    """Returns the variables whose names appear in the functions, or in the user's code that they name."""
    names: set[str] = set()
    visited: set[object] = set()
    variables: set[Variable] = set()
    pending: list[object] = [type(job), *functions]
    while pending:
        for item in pending:
            item = getattr(item, "__func__", item)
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


def find_assigned_names(function: Callable | None) -> set[str]:
    """A task whose `_init` function assigns a variable does not depend on its earlier value."""
    if not hasattr(function, "__code__"):
        return set()
    import dis

    return {step.argval for step in dis.get_instructions(function) if step.opname in ("STORE_GLOBAL", "STORE_ATTR")}


def take_fingerprint(variable: Variable) -> int | None:
    owner, name = variable
    value = vars(owner).get(name)
    try:
        return hash(repr(vars(value) if is_users_code(type(value)) else value))
    except Exception:
        # The user's own __repr__ can fail, and a check must not stop the job.
        return None
