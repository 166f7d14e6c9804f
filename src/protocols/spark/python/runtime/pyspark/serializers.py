"""A program may pass a serializer to SparkContext. The lab always uses pickle."""

from __future__ import annotations

from .refusals import PartialApi, refuse_missing_names


class Serializer(PartialApi):
    def __init__(self, *_settings: object, **_options: object) -> None:
        pass


MarshalSerializer = CPickleSerializer = PickleSerializer = CloudPickleSerializer = Serializer
AutoBatchedSerializer = BatchedSerializer = CompressedSerializer = Serializer

__getattr__ = refuse_missing_names(__name__)
