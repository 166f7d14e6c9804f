"""The transformations of an RDD that sort records."""

from __future__ import annotations

import bisect
from typing import TYPE_CHECKING, Any

from .actions import Function, count_records
from .application import Application
from .hashing import portable_hash
from .pairs import Pairs, Partitioner, identity
from .sampling import draw_copies, sample_partition

if TYPE_CHECKING:
    from typing import Self

SAMPLES_PER_PARTITION = 20
SORT_SAMPLE_SEED = 1


class Sorting:
    """A part of the class RDD."""

    def repartitionAndSortWithinPartitions(
        self,
        numPartitions: int | None = None,
        partitionFunc: Function = portable_hash,
        ascending: bool = True,
        keyfunc: Function = identity,
    ) -> Self:
        sort = lambda pairs: sorted(pairs, key=lambda pair: keyfunc(pair[0]), reverse=not ascending)
        partitioner = self._partitioner(numPartitions, partitionFunc)
        return self._by_key('repartitionAndSortWithinPartitions', partitioner, iter, sort)

    def sortByKey(self, ascending: bool = True, numPartitions: int | None = None, keyfunc: Function = identity) -> Self:
        return self._sort('sortByKey', ascending, numPartitions, keyfunc)

    def sortBy(self, keyfunc: Function, ascending: bool = True, numPartitions: int | None = None) -> Self:
        keyed = self._pipe(
            'keyBy', lambda _, records: ((keyfunc(record), record) for record in records), isInternal=True
        )
        return keyed._sort('sortBy', ascending, numPartitions, identity)

    def _sort(self, operation: str, ascending: bool, count: int | None, order_of: Function) -> Self:
        """Runs two jobs at once, to count and to sample the keys. The sample gives each partition its key range."""
        count = self._partitioner(count).numPartitions
        keeps_keys = operation == 'sortByKey'

        def sort(pairs: Pairs) -> list[Any]:
            ordered = sorted(pairs, key=lambda pair: order_of(pair[0]), reverse=not ascending)
            return ordered if keeps_keys else [value for _, value in ordered]

        if count == 1:
            single = self._merge_partitions(1, isInternal=True) if self.getNumPartitions() > 1 else self
            return single._pipe(operation, lambda _, pairs: sort(pairs), keeps_keys)
        size = self._act(operation, count_records, sum, sortPreparation='count')
        if size == 0:
            return self
        fraction = SAMPLES_PER_PARTITION * count / size

        def sample(pairs: Pairs) -> list[Any]:
            count_copies = lambda generator, _: draw_copies(generator, False, fraction)
            index = Application.current.task.partition
            return [pair[0] for pair in sample_partition(SORT_SAMPLE_SEED, index, pairs, count_copies)]

        keys = sorted(map(order_of, self._act(operation, sample, list, sortPreparation='sample')))
        bounds = [keys[len(keys) * i // count] for i in range(1, count)]

        def range_of(key: Any) -> int:
            index = bisect.bisect_left(bounds, order_of(key))
            return index if ascending else count - 1 - index

        return self._by_key(operation, Partitioner(count, range_of, True), iter, sort, keeps_keys)
