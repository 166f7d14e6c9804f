"""Divides the records of a partition as `repartition` does in PySpark."""

from __future__ import annotations

from typing import Any, Iterator

# PySpark deals out batches of records, so a small RDD can leave partitions empty.
BATCH_SIZE = 10
SCALA_ARRAY_HASH_SEED = 0x3C074A61
MASK_32, MASK_64 = 2**32 - 1, 2**64 - 1


def rotate(word: int, bits: int) -> int:
    word &= MASK_32
    return (word << bits | word >> 32 - bits) & MASK_32


def murmur_hash_of_long(value: int, seed: int) -> int:
    data, state = value.to_bytes(8, 'big'), seed
    for half in (data[:4], data[4:]):
        word = rotate(int.from_bytes(half, 'little') * 0xCC9E2D51, 15) * 0x1B873593
        state = rotate(state ^ word, 13) * 5 + 0xE6546B64 & MASK_32
    state ^= len(data)
    state = (state ^ state >> 16) * 0x85EBCA6B & MASK_32
    state = (state ^ state >> 13) * 0xC2B2AE35 & MASK_32
    return state ^ state >> 16


def round_robin_start(source: int, count: int) -> int:
    """Spark's `new XORShiftRandom(source).nextInt(count)`. ../../../program/partitioner.ts has it for JavaScript."""
    low = murmur_hash_of_long(source, SCALA_ARRAY_HASH_SEED)
    seed = murmur_hash_of_long(source, low) << 32 | low
    seed = (seed ^ seed << 21) & MASK_64
    seed ^= seed >> 35
    bits = (seed ^ seed << 4) % 2**31
    return bits * count >> 31 if count & count - 1 == 0 else bits % count


def deal_batches(source: int, records: Iterator[Any], count: int) -> list[list[Any]]:
    buckets: list[list[Any]] = [[] for _ in range(count)]
    first = round_robin_start(source, count) + 1
    for position, record in enumerate(records):
        buckets[(first + position // BATCH_SIZE) % count].append(record)
    return buckets
