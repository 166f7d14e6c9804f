"""Runs a program in the style of MapReduce.py as one task of a Streaming job.

Courses change their MapReduce.py: it may pass raw lines instead of JSON records, or print CSV. So the user's own file
still reads the records and prints the results. This module only carries the intermediate pairs between the tasks.
"""

import ast
import io
import json
import os
import re
import sys
import types
from collections.abc import Callable, Iterable

from program_variables import Variable, find_variables, format_variable, take_fingerprint

PICKLE_PREFIX = "pickle:"


class JobError(Exception):
    """The page shows only the message of this error."""


class DefaultLibrary:
    """Stands in if the job has no MapReduce.py. Each input line is a JSON record, and each result is printed as JSON."""

    def __init__(self) -> None:
        self.intermediate: dict[object, list] = {}
        self.result: list = []

    def emit_intermediate(self, key: object, value: object) -> None:
        self.intermediate.setdefault(key, []).append(value)

    def emit(self, value: object) -> None:
        self.result.append(value)

    def execute(self, data: Iterable[str], mapper: Callable, reducer: Callable) -> None:
        for text in data:
            try:
                record = json.loads(text)
            except ValueError:
                raise JobError("This input line is not JSON. To read another format, add your MapReduce.py.") from None
            mapper(record)
        for key, values in self.intermediate.items():
            reducer(key, values)
        sys.stdout.writelines(json.dumps(value) + "\n" for value in self.result)


def encode(value: object) -> str:
    """Unlike JSON, a Python literal keeps tuples, sets and the keys of dictionaries as they are."""
    text = repr(value)
    try:
        copy = ast.literal_eval(text)
        if type(copy) is type(value) and copy == value and text.isprintable():
            return text
    except (ValueError, SyntaxError):
        pass
    import pickle

    return PICKLE_PREFIX + pickle.dumps(value).hex()


def decode(text: str) -> object:
    if not text.startswith(PICKLE_PREFIX):
        return ast.literal_eval(text)
    import pickle

    return pickle.loads(bytes.fromhex(text.removeprefix(PICKLE_PREFIX)))


def compile_library(path: str) -> types.CodeType:
    """The original MapReduce.py is written in Python 2. Its print statements and `encoding` arguments are converted."""
    with open(path, encoding="utf-8-sig") as file:
        source = re.sub(r"(JSONEncoder\(|json\.loads\(\w+, *)encoding *= *['\"][\w-]+['\"]", r"\1", file.read())
    try:
        return compile(source, path, "exec")
    except SyntaxError:
        source = re.sub(r"(?m)^[ \t]+", lambda indent: indent[0].expandtabs(), source)
        return compile(re.sub(r"(?m)^((?:.*: *)? *)print +([^>\s].*[^,\s]|\w) *$", r"\1print(\2)", source), path, "exec")


def load_library() -> types.ModuleType:
    library = sys.modules["MapReduce"] = types.ModuleType("MapReduce")
    library.__file__ = os.path.abspath("MapReduce.py")
    if os.path.exists(library.__file__):
        exec(compile_library(library.__file__), library.__dict__)
    else:
        library.MapReduce = DefaultLibrary
    return library


def records_of_split(data: object) -> object:
    """Returns the part of the program's data that belongs to this map task."""
    try:
        is_unread_file = os.path.basename(data.name) in os.environ["INPUT_NAMES"].split() and data.tell() == 0
    except (AttributeError, OSError, TypeError):
        is_unread_file = False
    if not is_unread_file:
        print("execute() did not get an unread input file, so the first map task reads all records.", file=sys.stderr)
        return data if os.environ["mapreduce_task_partition"] == "0" else without_records(data)
    name, split_name = os.path.basename(data.name), os.path.basename(os.environ["mapreduce_map_input_file"])
    if name == split_name:
        return sys.stdin if isinstance(data, io.TextIOBase) else sys.stdin.buffer
    print(f"execute() reads {name}, so the mapper gets no records from {split_name}.", file=sys.stderr)
    return without_records(data)


def without_records(data: object) -> object:
    # Some versions of execute() take the name of a file.
    return os.devnull if isinstance(data, str) else io.StringIO()


def find_shared_variables(library: object, functions: list[object]) -> set[Variable]:
    """`functions` starts with the mapper and the reducer. Both use the library's object, which carries the pairs."""
    shared = find_variables(functions[:1]) & find_variables(functions[1:2])
    return {(owner, name) for owner, name in shared if vars(owner)[name] is not library}


def warn_of_changes(fingerprints: dict[Variable, object]) -> None:
    for variable, before in fingerprints.items():
        if take_fingerprint(variable) != before:
            print(
                f"reporter:clusterscope-warning:The mapper changes the variable {format_variable(variable)}, but tasks "
                "do not share variables, so the reducer does not see the change. To pass a value on, emit it.",
                file=sys.stderr,
            )


def create_task_class(base: type, is_map: bool, output: io.TextIOBase) -> type:
    class Task(base):
        has_executed = False

        def emit_intermediate(self, key: object, value: object) -> None:
            hash(key)  # The library would refuse a list as a key.
            if is_map:
                output.write(f"{encode(key)}\t{encode(value)}\n")
            else:
                super().emit_intermediate(key, value)

        def execute(self, data: object, *arguments: object, **options: object) -> object:
            if Task.has_executed:
                raise JobError("The page runs one job, but the program calls execute() a second time.")
            Task.has_executed = True
            if is_map:
                shared = find_shared_variables(self, [*arguments, options.get("mapper"), options.get("reducer")])
                fingerprints = {variable: take_fingerprint(variable) for variable in shared}
                super().execute(records_of_split(data), *arguments, **options)
                warn_of_changes(fingerprints)
                sys.exit()
            for line in sys.stdin:
                self.emit_intermediate(*map(decode, line.rstrip("\n").split("\t")))
            return super().execute(without_records(data), *arguments, **options)

    return Task


def main() -> None:
    """The arguments are `mapper`, `reducer` or `whole`, the program, and the program's own arguments."""
    _, role, *sys.argv = sys.argv
    library, output = load_library(), sys.stdout
    if role != "whole":
        library.MapReduce = create_task_class(library.MapReduce, role == "mapper", output)
    if role == "mapper":
        # The standard output of a map task carries its pairs.
        sys.stdout = sys.stderr
    program = sys.modules["__main__"] = types.ModuleType("__main__")
    program.__file__ = os.path.abspath(sys.argv[0])
    with open(program.__file__, "rb") as source:
        exec(compile(source.read(), program.__file__, "exec"), program.__dict__)
    if role != "whole" and not library.MapReduce.has_executed:
        raise JobError("The program ended without calling execute(), so no job ran.")


if __name__ == "__main__":
    main()
