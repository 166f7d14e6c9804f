from __future__ import annotations

import copy
import math
from typing import Iterable

# If one side has this many times more values, a merge only corrects that side's mean, which rounds less.
LOPSIDED_RATIO = 10


class StatCounter:
    """The result of `stats`. It uses Welford's running mean and variance, and so has PySpark's rounding errors."""

    def __init__(self, values: Iterable[float] | None = None) -> None:
        self._count = 0
        self._mean = 0.0
        self._squared_deviations = 0.0
        self._min, self._max = math.inf, -math.inf
        for value in () if values is None else values:
            self.merge(value)

    def merge(self, value: float) -> StatCounter:
        deviation = value - self._mean
        self._count += 1
        self._mean += deviation / self._count
        self._squared_deviations += deviation * (value - self._mean)
        # PySpark compares with NumPy, if it is installed, and NumPy returns floats.
        self._min, self._max = min(self._min, float(value)), max(self._max, float(value))
        return self

    def mergeStats(self, other: StatCounter) -> StatCounter:
        if self._count == 0:
            vars(self).update(vars(other))
        elif other._count > 0:
            total, gap = self._count + other._count, other._mean - self._mean
            (few, minor), (many, major) = sorted([(self._count, self._mean), (other._count, other._mean)])
            is_lopsided = LOPSIDED_RATIO * few < many
            self._mean = major + (minor - major) * few / total if is_lopsided else (major * many + minor * few) / total
            self._squared_deviations += other._squared_deviations + gap * gap * self._count * other._count / total
            self._count, self._min, self._max = total, min(self._min, other._min), max(self._max, other._max)
        return self

    def copy(self) -> StatCounter:
        return copy.copy(self)

    def count(self) -> int:
        return self._count

    def mean(self) -> float:
        return self._mean

    def sum(self) -> float:
        return self._count * self._mean

    def min(self) -> float:
        return self._min

    def max(self) -> float:
        return self._max

    def variance(self) -> float:
        return self._squared_deviations / self._count if self._count > 0 else math.nan

    def sampleVariance(self) -> float:
        return self._squared_deviations / (self._count - 1) if self._count > 1 else math.nan

    def stdev(self) -> float:
        return math.sqrt(self.variance())

    def sampleStdev(self) -> float:
        return math.sqrt(self.sampleVariance())

    def asDict(self, sample: bool = False) -> dict[str, float]:
        # In PySpark too, sample=True gives the variance of the population.
        variance = self.variance() if sample else self.sampleVariance()
        basics = {name: getattr(self, name)() for name in ('count', 'mean', 'sum', 'min', 'max')}
        return {**basics, 'stdev': math.sqrt(variance), 'variance': variance}

    def __repr__(self) -> str:
        fields = (f'{name}: {getattr(self, name)()}' for name in ('count', 'mean', 'stdev', 'max', 'min'))
        return f'({", ".join(fields)})'
