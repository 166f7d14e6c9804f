"""Many notebooks call findspark.init() to locate Spark. Here there is nothing to locate."""

import os


def init(*_arguments: object, **_options: object) -> None:
    pass


def find() -> str:
    return os.path.dirname(os.path.abspath(__file__))
