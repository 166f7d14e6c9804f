"""Clusterscope's own implementation of the part of mrjob that courses use."""

from __future__ import annotations

import sys

from mrjob.errors import unsupported


class MissingModuleFinder:
    """Comes last in the search for a module, and names the modules of mrjob that this package lacks."""

    @staticmethod
    def find_spec(name: str, path: object = None, target: object = None) -> None:
        if name.startswith("mrjob."):
            raise unsupported(f"the module {name}")


sys.meta_path.append(MissingModuleFinder)
