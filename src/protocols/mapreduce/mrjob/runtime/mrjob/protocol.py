"""A protocol converts between a line of bytes and a pair. A value protocol writes no key and no tab."""

from __future__ import annotations

import json

from mrjob.errors import refuse_missing_names

__getattr__ = refuse_missing_names(__name__)


class _PairProtocol:
    def read(self, line: bytes) -> tuple[object, object]:
        key, tab, value = line.partition(b"\t")
        if not tab:
            raise ValueError("the line has no tab between a key and a value")
        return self._decode(key), self._decode(value)

    def write(self, key: object, value: object) -> bytes:
        return self._encode(key) + b"\t" + self._encode(value)


class _TextPairProtocol:
    """A line without a tab is a key with the value None."""

    def read(self, line: bytes) -> tuple[object, object]:
        key, tab, value = line.partition(b"\t")
        return self._decode(key), self._decode(value) if tab else None

    def write(self, key: object, value: object) -> bytes:
        return b"\t".join(self._encode(part) for part in (key, value) if part is not None)


class _ValueProtocol:
    def read(self, line: bytes) -> tuple[None, object]:
        return None, self._decode(line)

    def write(self, key: object, value: object) -> bytes:
        return self._encode(value)


class _Json:
    def _decode(self, data: bytes) -> object:
        return json.loads(data.decode())

    def _encode(self, value: object) -> bytes:
        return json.dumps(value).encode()


class _Text:
    def _decode(self, data: bytes) -> str:
        try:
            return data.decode()
        except UnicodeDecodeError:
            return data.decode("latin-1")

    def _encode(self, value: str) -> bytes:
        if not isinstance(value, str):
            raise TypeError(f"expected a string, but found a value of type {type(value).__name__}")
        return value.encode()


class _Bytes:
    def _decode(self, data: bytes) -> bytes:
        return data

    def _encode(self, value: bytes) -> bytes:
        return b"" + value


class _Repr:
    def _decode(self, data: bytes) -> object:
        import ast

        return ast.literal_eval(data.decode())

    def _encode(self, value: object) -> bytes:
        return repr(value).encode()


class _Pickle:
    """Escapes the pickled bytes, because they can contain tabs and line breaks."""

    def _decode(self, data: bytes) -> object:
        import pickle

        return pickle.loads(data.decode("unicode_escape").encode("latin-1"))

    def _encode(self, value: object) -> bytes:
        import pickle

        return pickle.dumps(value).decode("latin-1").encode("unicode_escape")


class JSONProtocol(_Json, _PairProtocol): ...
class JSONValueProtocol(_Json, _ValueProtocol): ...
class TextProtocol(_Text, _TextPairProtocol): ...
class TextValueProtocol(_Text, _ValueProtocol): ...
class BytesProtocol(_Bytes, _TextPairProtocol): ...
class BytesValueProtocol(_Bytes, _ValueProtocol): ...
class ReprProtocol(_Repr, _PairProtocol): ...
class ReprValueProtocol(_Repr, _ValueProtocol): ...
class PickleProtocol(_Pickle, _PairProtocol): ...
class PickleValueProtocol(_Pickle, _ValueProtocol): ...


RawProtocol, RawValueProtocol = TextProtocol, TextValueProtocol
StandardJSONProtocol, StandardJSONValueProtocol = JSONProtocol, JSONValueProtocol
