"""Finds global and class variables that one task changes and another task uses.

mrjob's default runner runs all tasks in one process, so they share these variables. The tasks of a cluster do not.
"""

from __future__ import annotations

from collections.abc import Callable

from mrjob.compat import jobconf_from_env
from mrjob.process import warn
from mrjob.step import ROLES, MRStep
from program_variables import Variable, find_variables, format_variable, take_fingerprint


class SharedVariableCheck:
    """Create it before the task's first function runs."""

    def __init__(self, job: object, steps: list[MRStep], number: int, role: str) -> None:
        self._role = role
        tasks = [(i, other) for i in range(len(steps)) for other in ROLES]
        is_first_of_its_role = jobconf_from_env("mapreduce.task.partition", "0") == "0"
        own = find_variables([type(job), *list_functions(steps[number], role)])
        # For each variable, the first task that uses it. A variable that no other task uses needs no check.
        self._users: dict[Variable, str] = {}
        for i, other in tasks[tasks.index((number, role)) + is_first_of_its_role :] if own else ():
            used = own & find_variables([type(job), *list_functions(steps[i], other)])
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
                label = format_variable(variable)
                warn(
                    f"The {self._role} changes the variable {label}, but tasks do not share variables, so {user} does "
                    "not see the change. A cluster works the same way. mrjob’s default runner runs all tasks in one "
                    "process, so its result can differ. To pass a value to a later task, yield it."
                )


def list_functions(step: MRStep, role: str) -> list[Callable]:
    return [function for name, function in step.functions.items() if name.startswith(role)]


def find_assigned_names(function: Callable | None) -> set[str]:
    """A task whose `_init` function assigns a variable does not depend on its earlier value."""
    if not hasattr(function, "__code__"):
        return set()
    import dis

    return {step.argval for step in dis.get_instructions(function) if step.opname in ("STORE_GLOBAL", "STORE_ATTR")}
