from __future__ import annotations

import os

from mrjob.errors import refuse_missing_names

__getattr__ = refuse_missing_names(__name__)


def jobconf_from_env(name: str, default: str | None = None) -> str | None:
    """Hadoop passes each property as an environment variable, with _ for every other character than a letter or digit."""
    return os.environ.get("".join(letter if letter.isalnum() else "_" for letter in name), default)
