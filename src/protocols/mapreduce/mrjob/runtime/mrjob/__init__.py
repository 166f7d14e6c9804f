"""Clusterscope's own implementation of the part of mrjob that courses use."""

from __future__ import annotations

import sys
from importlib.machinery import ModuleSpec
from types import ModuleType

from mrjob.errors import refuse_missing_names

# The release of mrjob whose behavior this package follows.
__version__ = "0.7.4"


class MissingModuleImporter:
    """Comes last in the search for a module. A module of mrjob that this package lacks has only placeholders."""

    def find_spec(self, name: str, path: object = None, target: object = None) -> ModuleSpec | None:
        return ModuleSpec(name, self, is_package=True) if name.startswith("mrjob.") else None

    def create_module(self, spec: ModuleSpec) -> ModuleType:
        return ModuleType(spec.name)

    def exec_module(self, module: ModuleType) -> None:
        module.__getattr__ = refuse_missing_names(module.__name__)


sys.meta_path.append(MissingModuleImporter())
