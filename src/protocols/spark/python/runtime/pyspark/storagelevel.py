from __future__ import annotations

from dataclasses import astuple, dataclass


@dataclass(frozen=True, repr=False)
class StorageLevel:
    """The lab keeps every persisted partition on one executor, whatever the level."""

    useDisk: bool
    useMemory: bool
    useOffHeap: bool
    deserialized: bool
    replication: int = 1

    def __repr__(self) -> str:
        return f'StorageLevel{astuple(self)}'

    def __str__(self) -> str:
        places = ['Disk'] * self.useDisk + ['Memory'] * self.useMemory + ['OffHeap'] * self.useOffHeap
        form = 'Deserialized' if self.deserialized else 'Serialized'
        return ' '.join([*places, form, f'{self.replication}x Replicated'])


StorageLevel.NONE = StorageLevel(False, False, False, False)
StorageLevel.DISK_ONLY = StorageLevel(True, False, False, False)
StorageLevel.DISK_ONLY_2 = StorageLevel(True, False, False, False, 2)
StorageLevel.DISK_ONLY_3 = StorageLevel(True, False, False, False, 3)
StorageLevel.MEMORY_ONLY = StorageLevel(False, True, False, False)
StorageLevel.MEMORY_ONLY_2 = StorageLevel(False, True, False, False, 2)
StorageLevel.MEMORY_AND_DISK = StorageLevel(True, True, False, False)
StorageLevel.MEMORY_AND_DISK_2 = StorageLevel(True, True, False, False, 2)
StorageLevel.MEMORY_AND_DISK_DESER = StorageLevel(True, True, False, True)
StorageLevel.OFF_HEAP = StorageLevel(True, True, True, False)
