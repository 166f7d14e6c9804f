"""Runs the tasks of a job, one after another."""

from __future__ import annotations

import contextlib
import io
import itertools
import sys
import traceback
from dataclasses import dataclass, field
from typing import Any, Callable, Iterable, Iterator, NamedTuple, Protocol, Union

from .application import Application
from .closures import Payload, StoredRecords, pack_records
from .executor_process import is_program_module
from .side_effects import SideEffectRefused
from .task_memory import TaskMemory

# Gets the index of a partition and one iterator for each input, and returns the partition's records.
PartitionFunction = Callable[..., Iterable[Any]]


class Dataset(Protocol):
    """The parts of an RDD that a task uses."""

    is_cached: bool
    _id: int
    _operation: str
    _line: int
    _cache: dict[int, StoredRecords]
    _checkpoint: list[list[Any]] | None

    def getNumPartitions(self) -> int: ...


@dataclass(eq=False)
class Plan:
    """Says how to compute an RDD. `function` has its own copy of the driver's variables."""

    rdd: Dataset
    function: Payload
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
    divide: Payload
    child: Dataset = field(init=False)
    files: list[list[list[Any]]] | None = None


Input = Union[Source, Narrow, Shuffle]


class Task:
    """Pulls records through a chain of iterators, so that `take` computes no more records than it needs."""

    def __init__(self, partition: int) -> None:
        self.partition = partition
        self.memory = TaskMemory()
        # The task's own sum for each accumulator.
        self.sums: dict[Any, Any] = {}
        self._recorder = Application.current.recorder
        self._streams: list[Iterator[Any]] = []
        self._has_side_effects = False
        self._has_ended = False

    def open(self, plan: Plan, partition: int) -> Iterator[Any]:
        rdd = plan.rdd
        if partition not in rdd._cache:
            if rdd._checkpoint is None:
                # The function comes first, because its class attributes are from the time at which it was captured.
                function = self.memory.receive(plan.function)
                records = self._compute(rdd, function, partition, [self._read(item, partition) for item in plan.inputs])
            else:
                records = self.memory.receive_records(StoredRecords(rdd._checkpoint[partition]))
            stream = self._recorder.observe_partition(rdd._id, partition, records, self._is_stopped)
            self._streams.append(stream)
            if not rdd.is_cached:
                # The wrapper keeps the stream open, even if its reader is closed early.
                return itertools.chain(stream)
            rdd._cache[partition] = StoredRecords(stream)
        return self.memory.receive_records(rdd._cache[partition])

    def _compute(
        self, rdd: Dataset, function: PartitionFunction, partition: int, inputs: list[Iterator[Any]]
    ) -> Iterator[Any]:
        with self.blame(rdd):
            yield from function(partition, *inputs)

    def _read(self, source: Input, partition: int) -> Iterator[Any]:
        if isinstance(source, Source):
            return iter(source.read(partition))
        if isinstance(source, Narrow):
            return itertools.chain(*(self.open(source.parent, index) for index in source.groups[partition]))
        return self.memory.receive_records(StoredRecords(record for file in source.files for record in file[partition]))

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

    def note_side_effect(self) -> None:
        self._has_side_effects = True
        if self._has_ended:
            raise SideEffectRefused

    def _is_stopped(self) -> bool:
        return self._has_ended and self._has_side_effects

    def end(self) -> None:
        for name, line in self.memory.changed_variables():
            text = f'A task changes the variable {name}, but only its own copy. The driver does not see the change.'
            self._recorder.warn('changedVariable', text, line)
        # The figure shows whole partitions. Spark would not compute the remaining records, so the program must not
        # see their output, their errors or their additions to accumulators.
        # Changes to a file or to the variables of the user's modules cannot be hidden, so such a task stops here.
        self.sums = {}
        self._has_ended = True
        self._has_side_effects |= any(map(is_program_module, list(sys.modules.values())))
        with contextlib.redirect_stdout(io.StringIO()), contextlib.redirect_stderr(io.StringIO()):
            for stream in reversed(self._streams):
                with contextlib.suppress(Exception):
                    for _ in itertools.takewhile(lambda _: self._recorder.is_active, stream):
                        pass


def run_task(plan: Plan, partition: int, function: Payload, owner: Dataset | None = None) -> list[Any]:
    application = Application.current
    task = application.task = Task(partition)
    application.task_count += 1
    try:
        with application.executor.activate():
            finish = task.memory.receive(function)
            records = task.open(plan, partition)
            with task.blame(owner) if owner else contextlib.nullcontext():
                result = pack_records(finish(partition, records))
            sums = pack_records(task.sums.items())
            task.end()
    finally:
        task.memory.restore_classes()
        application.task = None
    for accumulator, term in sums.load().value:
        accumulator.add(term)
    return result.load().value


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
    payload = Payload(lambda _, records: function(records))
    results = {index: run_task(plan, index, payload) for index in partitions}
    if results:
        Application.current.recorder.add_job(results)
    return list(results.values())
