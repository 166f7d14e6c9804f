"""Keeps the changes of a task to variables and class attributes away from the driver."""

from __future__ import annotations

from typing import Any, Iterator

from .closures import Contents, Payload, StoredRecords


class TaskMemory:
    def __init__(self) -> None:
        self._received: dict[Payload, Contents] = {}
        # For each class that has the task's attributes: the driver's attributes, and the payload with the copies.
        self._replaced: dict[type, tuple[dict[str, Any], Payload]] = {}

    def receive(self, payload: Payload) -> Any:
        """Returns the task's one copy of a function or a broadcast value."""
        if payload not in self._received:
            contents = self._received[payload] = payload.load()
            for kind, attributes in contents.class_attributes.items():
                if kind not in self._replaced:
                    self._replaced[kind] = dict(vars(kind)), payload
                    for name, value in attributes.items():
                        type.__setattr__(kind, name, value)
        return self._received[payload].value

    def receive_records(self, stored: StoredRecords) -> Iterator[Any]:
        self.receive(stored.classes)
        return iter(stored.records.load().value)

    def changed_variables(self) -> Iterator[tuple[str, int | None]]:
        """Yields the name of each variable whose copy has changed, and the line of a function that uses it."""
        for payload, contents in self._received.items():
            for index, (namespace, name, line) in enumerate(contents.variables):
                if has_changed(payload.original.variables[index].namespace.get(name), namespace.get(name)):
                    yield name, line
        for kind, (_, payload) in self._replaced.items():
            for name, original in payload.original.class_attributes[kind].items():
                if has_changed(original, vars(kind).get(name)):
                    yield f'{kind.__name__}.{name}', None

    def restore_classes(self) -> None:
        for kind, (attributes, _) in self._replaced.items():
            for name in vars(kind).keys() - attributes.keys():
                type.__delattr__(kind, name)
            for name, value in attributes.items():
                if name not in vars(kind) or vars(kind)[name] is not value:
                    type.__setattr__(kind, name, value)


def has_changed(original: Any, current: Any) -> bool:
    """Looks only at plain data, because the copy of another object need not be equal to its original."""
    if isinstance(original, (list, set, dict)) and type(current) is type(original):
        if len(original) != len(current):
            return True
        if isinstance(original, dict):
            return any(has_changed(value, current.get(key)) for key, value in original.items())
        return isinstance(original, list) and any(map(has_changed, original, current))
    return isinstance(original, (int, float, str)) and original is not current and repr(original) != repr(current)
