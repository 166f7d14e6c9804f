"""Runs the mapper, combiner or reducer of one step as a Hadoop Streaming command."""

from __future__ import annotations

import sys
from collections.abc import Callable, Iterable, Iterator
from itertools import groupby
from operator import itemgetter

from mrjob.compat import jobconf_from_env
from mrjob.definition import JobDefinition
from mrjob.description import has_mapper, list_properties
from mrjob.errors import JobError
from mrjob.process import warn
from mrjob.protocol import _TextPairProtocol
from mrjob.shared_variables import SharedVariableCheck
from mrjob.step import MRStep

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import BinaryIO

MAX_QUOTE_LENGTH = 200


def choose_protocols(job: JobDefinition, steps: list[MRStep], number: int, role: str) -> tuple[object, object]:
    """Returns the protocols with which a task reads and writes."""
    final = job.output_protocol() if number == len(steps) - 1 else job.internal_protocol()
    shuffled = job.internal_protocol() if steps[number].has("reducer") else final
    if role == "mapper":
        return job.input_protocol() if number == 0 else job.internal_protocol(), shuffled
    return shuffled, final if role == "reducer" else shuffled


def shuffle_adds_tab(job: JobDefinition, step: MRStep) -> bool:
    """The shuffle puts a tab after every key, unless the whole line is the key. See `planStep` in mrjobSteps.ts."""
    properties = dict(text.partition("=")[::2] for text in list_properties(job, step))
    is_value_in_key = job.sort_values() or int(properties.get("stream.num.map.output.key.fields", 1)) > 1
    return step.has_shuffle() and not is_value_in_key


def find_next_shuffle(steps: list[MRStep], number: int, role: str) -> MRStep | None:
    """Returns the step whose shuffle receives the task's output lines unchanged."""
    if role != "reducer" and steps[number].has_shuffle():
        return steps[number]
    return steps[number + 1] if number + 1 < len(steps) and not has_mapper(steps, number + 1) else None


def has_blank_value(line: bytes) -> bool:
    """After the shuffle, "key" would look like "key<tab>". So a line with a blank value travels with one more tab."""
    return line.endswith(b"\t") and not line.partition(b"\t")[2].strip(b"\t")


def run_task(job: JobDefinition, steps: list[MRStep], number: int, role: str, output: BinaryIO) -> None:
    reader, writer = choose_protocols(job, steps, number, role)
    functions = steps[number].functions
    sorts_values = job.sort_values()
    combined: list[bytes] = []
    write_line = combined.append if role == "combiner" else output.write
    next_shuffle = find_next_shuffle(steps, number, role)
    marks_blank_values = next_shuffle is not None and shuffle_adds_tab(job, next_shuffle)

    def write(line: bytes) -> None:
        write_line(line + (b"\t\n" if marks_blank_values and has_blank_value(line) else b"\n"))

    def call(function: Callable | None, *arguments: object) -> None:
        if function is not None:
            write_pairs(function, function(*arguments), writer, write)

    lines = (line.rstrip(b"\r\n") for line in sys.stdin.buffer)
    if role != "mapper" and shuffle_adds_tab(job, steps[number]):
        lines = (line[:-1] if has_blank_value(line) else line for line in lines)
    pairs = (read_pair(reader, line) for line in lines)
    if role == "reducer" and isinstance(reader, _TextPairProtocol):
        pairs = warn_of_missing_values(pairs)
    shared_variables = SharedVariableCheck(job, steps, number, role)
    call(functions.get(f"{role}_init"))
    if role == "mapper" or role not in functions:
        function = functions.get(role, pass_on)
        for key, value in pairs:
            call(function, key, value)
    else:
        for key, group in groupby(pairs, itemgetter(0)):
            call(functions[role], key, (value for _, value in group))
    call(functions.get(f"{role}_final"))
    shared_variables.warn_of_changes()
    # mrjob sorts the combiner's output again before the reducer reads it. Hadoop's shuffle only merges it.
    # Sorting by bytes would destroy the order of the job's own comparator.
    if jobconf_from_env("mapreduce.job.output.key.comparator.class") is None:
        combined.sort(key=lambda line: line[:-1] if sorts_values else line.partition(b"\t")[0])
    output.writelines(combined)


def warn_of_missing_values(pairs: Iterator[tuple[object, object]]) -> Iterator[tuple[object, object]]:
    for key, value in pairs:
        if value is None:
            warn(
                "A line without a tab reaches the reducer with the value None, as with mrjob’s local runners. "
                "On a cluster, Hadoop adds a tab, so the value is an empty string."
            )
            yield key, value
            yield from pairs
        else:
            yield key, value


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
        write(line)


def fail(function: Callable, pairs: Iterable, problem: str) -> None:
    error = JobError(f"{getattr(function, '__name__', 'The function')}() {problem}")
    if hasattr(pairs, "throw"):
        # This adds the line of the `yield` to the traceback. The generator may catch the error, so it is raised again.
        try:
            pairs.throw(error)
        except StopIteration:
            pass
    raise error from None
