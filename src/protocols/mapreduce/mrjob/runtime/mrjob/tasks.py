"""Runs the mapper, combiner or reducer of one step as a Hadoop Streaming command."""

from __future__ import annotations

import sys
from collections.abc import Callable, Iterable, Iterator
from itertools import groupby
from operator import itemgetter

from mrjob.compat import jobconf_from_env
from mrjob.errors import JobError
from mrjob.protocol import _ValueProtocol
from mrjob.step import MRStep

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import BinaryIO

    from mrjob.job import MRJob

MAX_QUOTE_LENGTH = 200


class Process:
    """The state of one run of the program. In the page, all tasks share an interpreter, so the launcher replaces it."""

    def __init__(self, output: BinaryIO | None = None) -> None:
        self.output = output
        self.has_run_job = False


process = Process()


def has_mapper(steps: list[MRStep], number: int) -> bool:
    """The first step always has a mapper, which decodes the input."""
    return number == 0 or steps[number].has("mapper") or steps[number].has("combiner")


def choose_protocols(job: MRJob, steps: list[MRStep], number: int, role: str) -> tuple[object, object]:
    """Returns the protocols with which a task reads and writes."""
    final = job.output_protocol() if number == len(steps) - 1 else job.internal_protocol()
    shuffled = job.internal_protocol() if steps[number].has("reducer") else final
    if role == "mapper":
        return job.input_protocol() if number == 0 else job.internal_protocol(), shuffled
    return shuffled, final if role == "reducer" else shuffled


def run_task(job: MRJob, steps: list[MRStep], number: int, role: str, output: BinaryIO) -> None:
    reader, writer = choose_protocols(job, steps, number, role)
    functions = steps[number].functions
    sorts_values = job.sort_values()
    combined: list[bytes] = []
    write = combined.append if role == "combiner" else output.write

    def call(function: Callable | None, *arguments: object) -> None:
        if function is not None:
            write_pairs(function, function(*arguments), writer, write)

    lines = (line.rstrip(b"\r\n") for line in sys.stdin.buffer)
    if role != "mapper" and isinstance(reader, _ValueProtocol) and not sorts_values:
        # The shuffle adds a tab to a line that has none.
        lines = (line[:-1] if line.find(b"\t") == len(line) - 1 else line for line in lines)
    pairs = (read_pair(reader, line) for line in lines)
    call(functions.get(f"{role}_init"))
    if role == "mapper" or role not in functions:
        function = functions.get(role, pass_on)
        for key, value in pairs:
            call(function, key, value)
    else:
        for key, group in groupby(pairs, itemgetter(0)):
            call(functions[role], key, (value for _, value in group))
    call(functions.get(f"{role}_final"))
    # mrjob sorts the combiner's output again before the reducer reads it. Hadoop's shuffle only merges it.
    # Sorting by bytes would destroy the order of the job's own comparator.
    if jobconf_from_env("mapreduce.job.output.key.comparator.class") is None:
        combined.sort(key=lambda line: line[:-1] if sorts_values else line.partition(b"\t")[0])
    output.writelines(combined)


def pass_on(key: object, value: object) -> Iterator[tuple[object, object]]:
    yield key, value


def quote(value: object) -> str:
    text = repr(value)
    return text if len(text) <= MAX_QUOTE_LENGTH else text[:MAX_QUOTE_LENGTH] + "…"


def read_pair(protocol: object, line: bytes) -> tuple[object, object]:
    try:
        return protocol.read(line)
    except (ValueError, SyntaxError) as error:
        text = quote(line.decode(errors="replace"))
        raise JobError(f"{type(protocol).__name__} cannot read the line {text}: {error}") from None


def write_pairs(function: Callable, pairs: Iterable | None, protocol: object, write: Callable[[bytes], object]) -> None:
    for pair in pairs or ():
        try:
            key, value = pair
        except (TypeError, ValueError):
            fail(function, pairs, f"must yield a key and a value, but it gave {quote(pair)}.")
        try:
            line = protocol.write(key, value)
        except (TypeError, ValueError) as error:
            fail(function, pairs, f"gave {quote(pair)}, which {type(protocol).__name__} cannot write: {error}.")
        write(line + b"\n")


def fail(function: Callable, pairs: Iterable, problem: str) -> None:
    error = JobError(f"{getattr(function, '__name__', 'The function')}() {problem}")
    if hasattr(pairs, "throw"):
        # This adds the line of the `yield` to the traceback. The generator may catch the error, so it is raised again.
        try:
            pairs.throw(error)
        except StopIteration:
            pass
    raise error from None
