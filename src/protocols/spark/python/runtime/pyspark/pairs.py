"""The transformations of an RDD that group or join records by key."""

from __future__ import annotations

import copy
import itertools
from typing import TYPE_CHECKING, Any, Callable, Iterable, Iterator, NamedTuple

from .actions import Function
from .hashing import portable_hash
from .refusals import LabError
from .resultiterable import ResultIterable

if TYPE_CHECKING:
    # Python 3.10 does not have this type.
    from typing import Self

Pairs = Iterable[Any]


class Partitioner(NamedTuple):
    numPartitions: int
    partitionFunc: Function
    is_range: bool = False

    def __call__(self, key: Any) -> int:
        return self.partitionFunc(key) % self.numPartitions

    @property
    def kind(self) -> str:
        return 'range' if self.is_range else 'hash' if self.partitionFunc is portable_hash else 'custom'


def identity(value: Any) -> Any:
    return value


def unpack_pairs(records: Iterable[Any]) -> Iterator[tuple[Any, Any]]:
    for record in records:
        try:
            key, value = record
        except (TypeError, ValueError):
            raise LabError(f'This operation needs (key, value) pairs, but one record is {record!r:.60}.') from None
        yield key, value


def combine(pairs: Pairs, create: Function, add: Function) -> Pairs:
    combined: dict[Any, Any] = {}
    for key, value in unpack_pairs(pairs):
        combined[key] = add(combined[key], value) if key in combined else create(value)
    return combined.items()


def group(pairs: Pairs) -> Pairs:
    groups: dict[Any, list[Any]] = {}
    for key, value in unpack_pairs(pairs):
        groups.setdefault(key, []).append(value)
    return groups.items()


def merge_groups(groups: Pairs) -> Pairs:
    return ((key, ResultIterable(itertools.chain(*lists))) for key, lists in group(groups))


def join_values(keeps_left: bool, keeps_right: bool) -> Function:
    def pair_up(key: Any, left: Iterable[Any], right: Iterable[Any]) -> Pairs:
        sides = (left or [None] * keeps_right, right or [None] * keeps_left)
        return ((key, values) for values in itertools.product(*sides))

    return pair_up


class PairTransformations:
    """A part of the class RDD."""

    def _by_key(
        self,
        operation: str,
        partitioner: Partitioner,
        before: Callable[[Pairs], Pairs],
        after: Callable[[Pairs], Iterable[Any]],
        keeps_keys: bool = True,
    ) -> Self:
        """Applies `before`, moves each pair to the partition of its key, and applies `after`."""
        if self.partitioner == partitioner and keeps_keys:
            return self._pipe(operation, lambda _, records: after(before(records)), True)
        count, function, _ = partitioner

        def divide(_index: int, records: Iterator[Any]) -> list[list[Any]]:
            buckets: list[list[Any]] = [[] for _ in range(count)]
            for key, value in unpack_pairs(before(records)):
                buckets[function(key) % count].append((key, value))
            return buckets

        return self._shuffle(operation, count, divide, after, partitioner if keeps_keys else None)

    def _partitioner(self, count: int | None, function: Function = portable_hash) -> Partitioner:
        if count is None:
            count = self.context._configured_parallelism or self.getNumPartitions() or 1
        return Partitioner(self.context._check_partitions(count), function)

    def partitionBy(self, numPartitions: int | None, partitionFunc: Function = portable_hash) -> Self:
        partitioner = self._partitioner(numPartitions, partitionFunc)
        return self if self.partitioner == partitioner else self._by_key('partitionBy', partitioner, iter, iter)

    def _combine(
        self, operation: str, partitioner: Partitioner, create: Function, add: Function, merge: Function
    ) -> Self:
        return self._by_key(
            operation,
            partitioner,
            lambda pairs: combine(pairs, create, add),
            lambda pairs: combine(pairs, identity, merge),
        )

    def combineByKey(
        self,
        createCombiner: Function,
        mergeValue: Function,
        mergeCombiners: Function,
        numPartitions: int | None = None,
        partitionFunc: Function = portable_hash,
    ) -> Self:
        partitioner = self._partitioner(numPartitions, partitionFunc)
        return self._combine('combineByKey', partitioner, createCombiner, mergeValue, mergeCombiners)

    def reduceByKey(
        self, func: Function, numPartitions: int | None = None, partitionFunc: Function = portable_hash
    ) -> Self:
        return self._combine('reduceByKey', self._partitioner(numPartitions, partitionFunc), identity, func, func)

    def reduceByKeyLocally(self, func: Function) -> dict[Any, Any]:
        reduce_values = lambda pairs: combine(pairs, identity, func)
        return self._act('reduceByKeyLocally', reduce_values, lambda pairs: dict(reduce_values(pairs)))

    def aggregateByKey(
        self,
        zeroValue: Any,
        seqFunc: Function,
        combFunc: Function,
        numPartitions: int | None = None,
        partitionFunc: Function = portable_hash,
    ) -> Self:
        create = lambda value: seqFunc(copy.deepcopy(zeroValue), value)
        return self._combine(
            'aggregateByKey', self._partitioner(numPartitions, partitionFunc), create, seqFunc, combFunc
        )

    def foldByKey(
        self, zeroValue: Any, func: Function, numPartitions: int | None = None, partitionFunc: Function = portable_hash
    ) -> Self:
        create = lambda value: func(copy.deepcopy(zeroValue), value)
        return self._combine('foldByKey', self._partitioner(numPartitions, partitionFunc), create, func, func)

    def groupByKey(self, numPartitions: int | None = None, partitionFunc: Function = portable_hash) -> Self:
        return self._by_key('groupByKey', self._partitioner(numPartitions, partitionFunc), group, merge_groups)

    def groupBy(self, f: Function, numPartitions: int | None = None, partitionFunc: Function = portable_hash) -> Self:
        keyed = self._pipe('keyBy', lambda _, records: ((f(record), record) for record in records), isInternal=True)
        return keyed._by_key('groupBy', self._partitioner(numPartitions, partitionFunc), group, merge_groups)

    def distinct(self, numPartitions: int | None = None) -> Self:
        return self._by_key(
            'distinct',
            self._partitioner(numPartitions),
            lambda records: dict.fromkeys(records).items(),
            lambda pairs: list(dict(pairs)),
            keeps_keys=False,
        )

    def _cogroup(
        self, operation: str, others: list[Self], count: int | None, emit: Function, is_keyed: bool = True
    ) -> Self:
        """PySpark marks each value with its side, from 1, and groups the union. So one stage reads all inputs."""
        side_numbers = range(1, len(others) + 2)

        def mark(_index: int, *sides: Iterator[Any]) -> Pairs:
            for side, records in enumerate(sides, 1):
                yield from (
                    (record[0], (side, record[1])) if is_keyed else (record, (side, None)) for record in records
                )

        def after(groups: Pairs) -> Iterator[Any]:
            for key, marked in merge_groups(groups):
                yield from emit(
                    key, *(ResultIterable(value for side, value in marked if side == own) for own in side_numbers)
                )

        inputs, partitions, shared = self.context._union_inputs([self, *others], is_keyed, lambda rdd: rdd._plan())
        partitioner = self._partitioner(
            count if count is not None else self.context._configured_parallelism or partitions or 1
        )
        create = self.context._create_rdd
        if shared == partitioner:
            return create(operation, partitions, lambda *arguments: after(group(mark(*arguments))), inputs, shared)
        union = create('union', partitions, mark, inputs, shared, isInternal=True)
        return union._by_key(operation, partitioner, group, after, is_keyed)

    def cogroup(self, other: Self, numPartitions: int | None = None) -> Self:
        return self._cogroup('cogroup', [other], numPartitions, lambda key, left, right: [(key, (left, right))])

    def groupWith(self, other: Self, *others: Self) -> Self:
        return self._cogroup('groupWith', [other, *others], None, lambda key, *sides: [(key, sides)])

    def join(self, other: Self, numPartitions: int | None = None) -> Self:
        return self._cogroup('join', [other], numPartitions, join_values(False, False))

    def leftOuterJoin(self, other: Self, numPartitions: int | None = None) -> Self:
        return self._cogroup('leftOuterJoin', [other], numPartitions, join_values(True, False))

    def rightOuterJoin(self, other: Self, numPartitions: int | None = None) -> Self:
        return self._cogroup('rightOuterJoin', [other], numPartitions, join_values(False, True))

    def fullOuterJoin(self, other: Self, numPartitions: int | None = None) -> Self:
        return self._cogroup('fullOuterJoin', [other], numPartitions, join_values(True, True))

    def subtractByKey(self, other: Self, numPartitions: int | None = None) -> Self:
        unmatched = lambda key, left, right: [(key, value) for value in left if not right]
        return self._cogroup('subtractByKey', [other], numPartitions, unmatched)

    def subtract(self, other: Self, numPartitions: int | None = None) -> Self:
        unmatched = lambda record, left, right: [record for _ in left if not right]
        return self._cogroup('subtract', [other], numPartitions, unmatched, is_keyed=False)

    def intersection(self, other: Self) -> Self:
        matched = lambda record, left, right: [record] if left and right else []
        return self._cogroup('intersection', [other], None, matched, is_keyed=False)
