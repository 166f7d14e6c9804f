"""The actions that describe the distribution of an RDD of numbers."""

from __future__ import annotations

import bisect
import functools
import math
import numbers
from typing import Any, Iterable, Iterator, Sequence

from .actions import Function, count_records
from .statcounter import StatCounter

MAX_WIDTH_DIFFERENCE_OF_EVEN_BUCKETS = 1e-10


def is_present(value: Any) -> bool:
    return value is not None and not (isinstance(value, float) and math.isnan(value))


def extremes(values: Iterable[Any]) -> list[Any]:
    present = list(filter(is_present, values))
    return present and [min(present), max(present)]


def divide_range(low: Any, high: Any, count: int) -> list[Any]:
    """Returns the bounds of `count` buckets of equal width. They stay integers if the range allows it."""
    if not isinstance(low, numbers.Number):
        raise TypeError(f'histogram can choose buckets only for numbers, not for {low!r:.60}. Pass a list of bounds.')
    width = (high - low) / count
    if math.isinf(width):
        raise ValueError('histogram cannot choose buckets, because the RDD has an infinite value.')
    step = int(width) if int(width) * count == high - low else width
    return [*(index * step + low for index in range(count)), high]


def width_of_even_buckets(bounds: Sequence[Any]) -> float | None:
    if not isinstance(bounds[0], numbers.Number):
        return None
    widths = [high - low for low, high in zip(bounds, bounds[1:])]
    is_even = max(widths) - min(widths) < MAX_WIDTH_DIFFERENCE_OF_EVEN_BUCKETS
    return (bounds[-1] - bounds[0]) / len(widths) if is_even else None


class NumericActions:
    """A part of the class RDD."""

    def _statistic(self, operation: str, read: Function) -> Any:
        merge = lambda counters: read(functools.reduce(StatCounter.mergeStats, counters, StatCounter()))
        return self._act(operation, lambda records: [StatCounter(records)], merge)

    def stats(self) -> StatCounter:
        return self._statistic('stats', StatCounter.copy)

    def mean(self) -> float:
        return self._statistic('mean', StatCounter.mean)

    def variance(self) -> float:
        return self._statistic('variance', StatCounter.variance)

    def stdev(self) -> float:
        return self._statistic('stdev', StatCounter.stdev)

    def sampleVariance(self) -> float:
        return self._statistic('sampleVariance', StatCounter.sampleVariance)

    def sampleStdev(self) -> float:
        return self._statistic('sampleStdev', StatCounter.sampleStdev)

    def histogram(self, buckets: int | Sequence[Any]) -> tuple[Sequence[Any], list[int]]:
        if isinstance(buckets, int):
            return self._histogram_of_range(buckets)
        if not isinstance(buckets, (list, tuple)):
            raise TypeError('histogram needs a number of buckets, or a list of their bounds.')
        neighbors = list(zip(buckets, buckets[1:]))
        if not neighbors or not all(map(is_present, buckets)) or not all(low < high for low, high in neighbors):
            raise ValueError('histogram needs at least two bounds, each larger than the previous bound.')
        return self._count_buckets(buckets, width_of_even_buckets(buckets))

    def _histogram_of_range(self, count: int) -> tuple[Sequence[Any], list[int]]:
        if count < 1:
            raise ValueError('histogram needs at least one bucket.')
        ends = self._act('histogram', extremes, extremes, purpose='range')
        if not ends:
            raise ValueError('histogram cannot choose buckets, because the RDD has no values.')
        if count == 1 or ends[0] == ends[1]:
            in_task = lambda records: count_records(filter(is_present, records))
            return self._act('histogram', in_task, lambda counts: (ends, [sum(counts)]))
        return self._count_buckets(divide_range(*ends, count), (ends[1] - ends[0]) / count)

    def _count_buckets(self, bounds: Sequence[Any], width: float | None) -> tuple[Sequence[Any], list[int]]:
        size = len(bounds) - 1

        def in_task(records: Iterator[Any]) -> list[list[int]]:
            counts = [0] * size
            for value in filter(is_present, records):
                if bounds[0] <= value <= bounds[-1]:
                    # Near a bound, the division can round to another bucket than the search. PySpark divides.
                    index = int((value - bounds[0]) / width) if width else bisect.bisect_right(bounds, value) - 1
                    counts[min(index, size - 1)] += 1
            return [counts]

        return self._act('histogram', in_task, lambda parts: (bounds, list(map(sum, zip([0] * size, *parts)))))
