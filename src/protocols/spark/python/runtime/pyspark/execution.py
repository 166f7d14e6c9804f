"""Runs the tasks of a job, one after another."""

from __future__ import annotations

import contextlib
import io
import itertools
import traceback
from dataclasses import dataclass, field
from typing import Any, Callable, Iterable, Iterator, NamedTuple, Protocol, Union

from .application import Application
from .closures import ClosureCopier, copy_records

# Gets the index of a partition and one iterator for each input, and returns the partition's records.
PartitionFunction = Callable[..., Iterable[Any]]


class Dataset(Protocol):
    """The parts of an RDD that a task uses."""

    is_cached: bool
    _id: int
    _operation: str
    _line: int
    _cache: dict[int, list[Any]]
    _checkpoint: list[list[Any]] | None

    def getNumPartitions(self) -> int: ...


@dataclass(eq=False)
class Plan:
    """Says how to compute an RDD. `function` has its own copy of the driver's variables."""

    rdd: Dataset
    function: PartitionFunction
    inputs: list[Input]


class Source(NamedTuple):
    read: Callable[[int], Iterable[Any]]


class Narrow(NamedTuple):
    parent: Plan
    # For each partition, the partitions of the parent that it reads.
    groups: list[list[int]]


@dataclass(eq=False)
class Shuffle:
    parent: Plan
    id: int
    # The map side: gets the index of a partition and its records, and returns one bucket for each new partition.
    divide: PartitionFunction
    child: Dataset = field(init=False)
    files: list[list[list[Any]]] | None = None


Input = Union[Source, Narrow, Shuffle]


class Task:
    """Pulls records through a chain of iterators, so that `take` computes no more records than it needs."""

    def __init__(self, partition: int) -> None:
        self.partition = partition
        self.copier = ClosureCopier()
        self.has_ended = False
        self._recorder = Application.current.recorder
        self._streams: list[Iterator[Any]] = []

    def open(self, plan: Plan, partition: int) -> Iterator[Any]:
        rdd = plan.rdd
        if partition not in rdd._cache:
            if rdd._checkpoint is None:
                records = self._compute(plan, partition, [self._read(source, partition) for source in plan.inputs])
            else:
                records = iter(copy_records(rdd._checkpoint[partition]))
            stream = self._recorder.observe_partition(rdd._id, partition, records)
            self._streams.append(stream)
            if not rdd.is_cached:
                # The wrapper keeps the stream open, even if its reader is closed early.
                return itertools.chain(stream)
            rdd._cache[partition] = copy_records(stream)
        return iter(copy_records(rdd._cache[partition]))

    def _compute(self, plan: Plan, partition: int, inputs: list[Iterator[Any]]) -> Iterator[Any]:
        with self.blame(plan.rdd):
            yield from self.copier.copy(plan.function)(partition, *inputs)

    def _read(self, source: Input, partition: int) -> Iterator[Any]:
        if isinstance(source, Source):
            return iter(source.read(partition))
        if isinstance(source, Narrow):
            return itertools.chain(*(self.open(source.parent, index) for index in source.groups[partition]))
        return iter(copy_records(record for file in source.files for record in file[partition]))

    @contextlib.contextmanager
    def blame(self, rdd: Dataset) -> Iterator[None]:
        """Notes on an error which operation raised it. The program can still catch the error by its type."""
        try:
            yield
        except Exception as error:
            if not hasattr(error, 'spark_operation'):
                frames = traceback.extract_tb(error.__traceback__)
                error.spark_is_in_program = any(frame.filename == self._recorder.program_path for frame in frames)
                error.spark_operation, error.spark_line = rdd._operation, rdd._line
            raise

    def end(self) -> None:
        for name, line in self.copier.changed_variables():
            text = f'A task changes the variable {name}, but only its own copy. The driver does not see the change.'
            self._recorder.warn('changedVariable', text, line)
        self.has_ended = True
        # The figure shows whole partitions. Spark would not compute the remaining records, so the program must not
        # see their output or their errors.
        with contextlib.redirect_stdout(io.StringIO()), contextlib.redirect_stderr(io.StringIO()):
            for stream in reversed(self._streams):
                with contextlib.suppress(Exception):
                    for _ in itertools.takewhile(lambda _: self._recorder.is_active, stream):
                        pass


def run_task(plan: Plan, partition: int, function: PartitionFunction, owner: Dataset | None = None) -> list[Any]:
    application = Application.current
    task = application.task = Task(partition)
    try:
        records = task.open(plan, partition)
        with task.blame(owner) if owner else contextlib.nullcontext():
            result = copy_records(task.copier.copy(function)(partition, records))
        task.end()
        return result
    finally:
        application.task = None


def write_missing_shuffles(plan: Plan, visited: set[Plan]) -> None:
    """Runs the stages before a plan's own stage, unless their output, a checkpoint or a cached RDD already exists."""
    if plan in visited or plan.rdd._checkpoint is not None or len(plan.rdd._cache) == plan.rdd.getNumPartitions():
        return
    visited.add(plan)
    for source in plan.inputs:
        if isinstance(source, Narrow):
            write_missing_shuffles(source.parent, visited)
        elif isinstance(source, Shuffle) and source.files is None:
            write_missing_shuffles(source.parent, visited)
            partitions = range(source.parent.rdd.getNumPartitions())
            source.files = [run_task(source.parent, index, source.divide, source.child) for index in partitions]
            Application.current.recorder.add_shuffle(source.id, source.files)


def run_job(
    plan: Plan, function: Callable[[Iterator[Any]], Iterable[Any]], partitions: Iterable[int]
) -> list[list[Any]]:
    """Returns the result of each task."""
    write_missing_shuffles(plan, set())
    results = {index: run_task(plan, index, lambda _, records: function(records)) for index in partitions}
    if results:
        Application.current.recorder.add_job(results)
    return list(results.values())
