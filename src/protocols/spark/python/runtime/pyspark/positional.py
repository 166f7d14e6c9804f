"""The transformations that pair records by their position, without a shuffle."""

from __future__ import annotations

import itertools
from _pickle import PicklingError, dumps
from typing import TYPE_CHECKING, Any, Iterator

from .actions import count_records
from .execution import Narrow
from .refusals import LabError

if TYPE_CHECKING:
    from typing import Self

TARGET_BATCH_BYTES = 2**16
PICKLE_PROTOCOL = 5


def read_batches(records: Iterator[Any], fixed_size: int | None) -> Iterator[list[Any]]:
    """Groups records as PySpark does to serialize them. Without a fixed size, the batches grow to about 64 KB."""
    size = fixed_size or 1
    while batch := list(itertools.islice(records, size)):
        if fixed_size is None:
            try:
                length = len(dumps(batch, PICKLE_PROTOCOL))
            except (PicklingError, AttributeError):
                # Pickle cannot find a class that a function defines.
                length = 0
            if length < TARGET_BATCH_BYTES:
                size *= 2
            elif length > 10 * TARGET_BATCH_BYTES:
                size = max(1, size // 2)
        yield batch


def zip_partition(index: int, left: Iterator[Any], right: Iterator[Any]) -> Iterator[tuple[Any, Any]]:
    missing = object()
    for pair in itertools.zip_longest(left, right, fillvalue=missing):
        if any(record is missing for record in pair):
            raise LabError(
                f'zip needs the same number of records in partition {index} of both RDDs. '
                'Use zipWithIndex and join instead.'
            )
        yield pair


class PositionalTransformations:
    """A part of the class RDD."""

    def cartesian(self, other: Self) -> Self:
        self.context._check_rdds([other])
        sources = list(itertools.product(range(self.getNumPartitions()), range(other.getNumPartitions())))
        inputs = [
            Narrow(rdd._fixed_plan(), [[pair[side]] for pair in sources]) for side, rdd in enumerate((self, other))
        ]
        left_size, right_size = self._batch_size, other._batch_size

        # PySpark pairs whole batches, which decides the order of the pairs.
        def pair_up(_index: int, left: Iterator[Any], right: Iterator[Any]) -> Iterator[tuple[Any, Any]]:
            right_batches = list(read_batches(right, right_size))
            for left_batch in read_batches(left, left_size):
                for right_batch in right_batches:
                    yield from itertools.product(left_batch, right_batch)

        return self.context._create_rdd('cartesian', len(sources), pair_up, inputs)

    def zip(self, other: Self) -> Self:
        self.context._check_rdds([other])
        count, other_count = self.getNumPartitions(), other.getNumPartitions()
        if count != other_count:
            raise ValueError(f'zip needs the same number of partitions in both RDDs, not {count} and {other_count}.')
        inputs = [Narrow(rdd._fixed_plan(), [[index] for index in range(count)]) for rdd in (self, other)]
        return self.context._create_rdd('zip', count, zip_partition, inputs)

    def zipWithIndex(self) -> Self:
        sizes = self._act('zipWithIndex', count_records, list, purpose='count') if self.getNumPartitions() > 1 else []
        return self._pipe('zipWithIndex', lambda index, records: zip(records, itertools.count(sum(sizes[:index]))))

    def zipWithUniqueId(self) -> Self:
        step = self.getNumPartitions()
        return self._pipe('zipWithUniqueId', lambda index, records: zip(records, itertools.count(index, step)))
